package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.PastRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class LocalTimesTest {
    @Test
    void theTimeOfAFailureBecomesLocal() {
        FailedReload failure = ReloadResults.of(PastRun.partial().run()).failed().getFirst();
        assertEquals(
                "on 23 Nov 2026 at 06:02: no file",
                LocalTimes.in("on " + failure.when() + ": no file", ZoneOffset.ofHours(-8)));
    }

    @Test
    void whatOnlyLooksLikeATimeStays() {
        assertEquals("2026-13-45 at 99:00 UTC", LocalTimes.in("2026-13-45 at 99:00 UTC"));
    }
}
