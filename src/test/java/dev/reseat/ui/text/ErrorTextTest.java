package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
    private static final String FILLER = " This usually means one of several things.".repeat(8);

    @Test
    void aShortenedQuoteKeepsAKnownCauseWhereverItStands() {
        String cause = "Unrecognized remote plugin message: missing license file";
        String quote =
                ErrorText.shortened(
                        "failed to reload the plugin of this mount: 2 errors occurred: * "
                                + cause
                                + FILLER
                                + " Mode: -rwxr-xr-x");
        assertTrue(quote.startsWith("… " + cause) && quote.length() < 200, quote);
    }

    @Test
    void aSentenceAboutARememberedFailureKeepsItsBeginning() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 1), _ -> {});
        runs.sent(0)
                .answered(0, new Answer.Failed(500, "no license." + FILLER, List.of()))
                .closed();
        List<FailedReload> open = Ledger.of(runs.run()).open();
        FailedReloads known =
                new FailedReloads(open, List.of(), List.of(), List.of(), List.of(), "", "");
        String error = open.getFirst().words();

        String said = ErrorText.shortenedIn("docs v2.0.0 failed on bao-0: " + error, known);

        assertEquals("docs v2.0.0 failed on bao-0: " + ErrorText.shortened(error), said);
        assertTrue(said.length() < error.length(), said);
    }

    @Test
    void ofSeveralErrorsTheOneWithTheCauseIsQuotedWhole() {
        String cause =
                "error verifying checksum: open /opt/plugins/corp-sso_v0.9.2: no such file or directory";
        assertEquals(
                "… " + cause,
                ErrorText.shortened(
                        "failed to reload: 2 errors occurred: * %s * %s"
                                .formatted(cause, "incompatible API version ".repeat(5))));
        assertEquals(
                "failed: " + cause,
                ErrorText.shortened(
                        "failed: 2 errors occurred:\n\t* %1$s\n\t* %1$s\n\n".formatted(cause)));
    }

    @Test
    void unknownWordsKeepTheirEnd() {
        assertTrue(
                ErrorText.shortened(FILLER + " schema 2 is too new")
                        .endsWith("schema 2 is too new"));
    }
}
