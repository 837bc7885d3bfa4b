package dev.reseat.reload.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each event is one line, whatever happened.
class EventTextTest {
    @Test
    void aThousandMountsThatAreDownAreCounted() {
        DownMount down =
                new DownMount(
                        new MountLocation(Namespace.ROOT, new MountPath("docs/")),
                        "bao-1",
                        "backend is nil");
        ReloadEvent event =
                new ReloadEvent.Surveyed(
                        1,
                        Example.START,
                        1000,
                        Collections.nCopies(1000, down),
                        Collections.nCopies(1000, "bao-2: no answer"),
                        List.of(),
                        List.of());

        assertEquals(
                "1,000 probes of other mounts. Down: "
                        + "docs/ on bao-1, ".repeat(4)
                        + "docs/ on bao-1 and 995 more. "
                        + "bao-2: no answer, ".repeat(4)
                        + "bao-2: no answer and 995 more",
                EventText.of(event, ReloadRun.of(SimulatedRun.local(1))));
    }

    @Test
    void aSurveyWithoutAFindingSaysSo() {
        assertEquals(
                "1 probe of other mounts: none is down",
                EventText.of(
                        new ReloadEvent.Surveyed(
                                1, Example.START, 1, List.of(), List.of(), List.of(), List.of()),
                        ReloadRun.of(SimulatedRun.local(1))));
    }
}
