package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.ErrorText;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.snapshot.FailedReloads;

/// The explanation of a mount's problem, with the server's error set apart as a quote. Pure.
///
/// @param error whole; empty if there is none
record MountAnswer(String before, String error, String after) {
    static MountAnswer of(Reasoning reasoning, FailedReloads failures) {
        String answer = reasoning.answer();
        String error = ErrorText.quotedIn(answer, failures).orElse("");
        if (error.isEmpty() || !reasoning.quote().isEmpty()) {
            return new MountAnswer(answer, reasoning.quote(), "");
        }
        int start = answer.indexOf(": " + error) + 2;
        return new MountAnswer(
                answer.substring(0, start).strip(),
                error,
                answer.substring(start + error.length()).strip());
    }

    /// Shortens the error to its cause, so that the next step stays in sight.
    TextLine[] lines() {
        return new TextLine[] {
            TextLine.plain(before),
            new TextLine(TextLine.Mark.QUOTE, ErrorText.shortened(error)),
            TextLine.plain(after)
        };
    }

    /// Quotes the whole error; empty unless [#lines()] leaves some of it out.
    TextLine wholeError() {
        return new TextLine(TextLine.Mark.QUOTE, ErrorText.isLong(error) ? error : "");
    }
}
