package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RunQuotesTest {
    private static final String FILLER = " This usually means one of several things.".repeat(8);

    @Test
    void aShortenedQuoteKeepsAKnownCauseWhereverItStands() {
        String cause = "Unrecognized remote plugin message: missing license file";
        String quote =
                RunQuotes.shortened(
                        "failed to reload the plugin of this mount: 2 errors occurred: * "
                                + cause
                                + FILLER
                                + " Mode: -rwxr-xr-x");
        assertTrue(quote.startsWith("… " + cause) && quote.length() < 200, quote);
    }

    @Test
    void ofSeveralErrorsTheOneWithTheCauseIsQuotedWhole() {
        String cause =
                "error verifying checksum: open /opt/plugins/corp-sso_v0.9.2: no such file or directory";
        assertEquals(
                "… " + cause,
                RunQuotes.shortened(
                        "failed to reload: 2 errors occurred: * %1$s * %1$s".formatted(cause)));
    }

    @Test
    void unknownWordsKeepTheirEnd() {
        assertTrue(
                RunQuotes.shortened(FILLER + " schema 2 is too new")
                        .endsWith("schema 2 is too new"));
    }
}
