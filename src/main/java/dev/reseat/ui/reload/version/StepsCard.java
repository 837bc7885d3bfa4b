package dev.reseat.ui.reload.version;

import dev.reseat.release.VersionSteps;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import java.util.List;

/// Shows the steps for a new version, each with its block or command. Pure.
///
/// @param copiable false if the dialog's own button copies the block
record StepsCard(List<VersionSteps.Step> steps, boolean copiable) {
    Card card() {
        Card card = Card.section("version-steps", "");
        for (VersionSteps.Step step : steps) {
            card =
                    card.with(
                            TextLine.step(step.text()),
                            new TextLine(TextLine.Mark.QUOTE, step.quote()));
            if (copiable && !step.quote().isEmpty()) {
                card = card.with(Action.copy("version-copy-command", step.quote()));
            }
        }
        return card;
    }
}
