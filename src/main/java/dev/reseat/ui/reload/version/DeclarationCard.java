package dev.reseat.ui.reload.version;

import dev.reseat.release.Declaration;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Tone;
import java.util.Optional;

/// Tells the user what the catalog has under a version that is to be declared. Pure.
record DeclarationCard(Declaration declaration) {
    /// Returns empty while the catalog lacks the version.
    Optional<Card> card() {
        return switch (declaration.state()) {
            case MISSING -> Optional.empty();
            case DECLARED -> said(Tone.SUCCESS);
            case LISTED -> said(Tone.NEUTRAL);
            case REGISTERED, OTHER_FILE -> said(Tone.DANGER);
        };
    }

    private Optional<Card> said(Tone tone) {
        return Optional.of(
                Card.framed("version-declared", tone, "")
                        .with(Line.plain(declaration.sentences())));
    }
}
