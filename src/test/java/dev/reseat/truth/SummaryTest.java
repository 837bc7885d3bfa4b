package dev.reseat.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SummaryTest {
    private static final Judgement RIGHT = new Judgement(List.of(), Set.of());
    private static final Judgement LATE = new Judgement(List.of(), Set.of(Limit.LATE_FAILOVER));

    private final Summary summary = new Summary();

    @Test
    void aLimitIsCountedByNameAndNotAsRight() {
        summary.runs().add(1, RIGHT, "");
        summary.runs().add(2, LATE, "");

        assertEquals(
                List.of(
                        "2 runs: 1 right, 0 wrong, 1 not judged",
                        "  1: the lead moved after Reseat's last look, seeds [2]"),
                summary.runs().lines());
        assertTrue(summary.passes());
    }

    @Test
    void aDisagreementFailsAlsoBesideALimit() {
        summary.runs().add(1, RIGHT, "");
        summary.runs()
                .add(2, new Judgement(List.of("harm: the quorum is lost"), LATE.limits()), "");

        assertFalse(summary.passes());
    }

    @Test
    void nothingPassesWithoutAJudgedRun() {
        summary.runs().add(1, LATE, "");

        assertFalse(summary.passes());
    }
}
