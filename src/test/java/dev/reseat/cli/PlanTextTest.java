package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.cli.Output.StyledText;
import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTextTest {
    @Test
    void onlyTheRisksOfThisPlanAreWarningsAndTheyComeBeforeTheNotes() {
        List<Check> checks =
                List.of(
                        new Check(Level.STOP, Code.NO_MOUNTS, "None."),
                        new Check(Level.WARNING, Code.MIXED_SERVER_VERSIONS, "Mixed."),
                        new Check(Level.WARNING, Code.NO_WAY_BACK, "No way back."),
                        new Check(Level.NOTE, Code.NEEDS_FILE, "Needs it."),
                        new Check(Level.PASS, Code.MAY_RELOAD, "May."));

        assertEquals(
                List.of(
                        new StyledText(Tone.BAD, "  stop     None. [NO_MOUNTS]"),
                        new StyledText(Tone.WARNING, "  warning  No way back. [NO_WAY_BACK]"),
                        new StyledText(Tone.WARNING, "  warning  Needs it. [NEEDS_FILE]"),
                        new StyledText(Tone.PLAIN, "  note     Mixed. [MIXED_SERVER_VERSIONS]"),
                        new StyledText(Tone.PLAIN, "  pass     May. [MAY_RELOAD]")),
                PlanText.lines(checks));
    }
}
