package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// The content for an item that isn't in the snapshot: awaited, unreadable or gone.
///
/// @param sentence why, and what the user can do
record MissingItem(BadgeText badge, String title, String sentence) implements DetailsContent {
    static MissingItem of(DetailsTarget opened, ClusterSnapshot snapshot) {
        List<Part<?>> parts = where(opened, snapshot);
        if (parts.stream().anyMatch(p -> p instanceof Part.Awaited<?>)) {
            return absent("details.awaited.word", Messages.text("details.awaited"), "");
        }
        Optional<String> unreadable =
                parts.stream().flatMap(p -> unreadable(p).stream()).findFirst();
        if (unreadable.isPresent()) {
            return absent(
                    "mounts.state.unknown", Messages.text("details.unreadable"), unreadable.get());
        }
        return absent(
                "details.gone.word",
                Messages.text("details.gone"),
                switch (opened) {
                    case DetailsTarget.OfMount m ->
                            Messages.text(
                                    "details.gone.mount",
                                    m.path().value(),
                                    snapshot.namespace().label());
                    case DetailsTarget.OfPlugin p -> Messages.text("details.gone.plugin", p.name());
                    case DetailsTarget.OfNode n -> Messages.text("details.gone.node", n.name());
                });
    }

    private static MissingItem absent(String word, String title, String sentence) {
        return new MissingItem(
                new BadgeText(Messages.text(word), Tone.NEUTRAL, ""), title, sentence);
    }

    private static List<Part<?>> where(DetailsTarget opened, ClusterSnapshot snapshot) {
        return switch (opened) {
            case DetailsTarget.OfMount m ->
                    List.of(m.path().isAuth() ? snapshot.auths() : snapshot.secrets());
            case DetailsTarget.OfPlugin _ ->
                    List.of(snapshot.catalog(), snapshot.auths(), snapshot.secrets());
            case DetailsTarget.OfNode _ -> List.of(snapshot.nodes());
        };
    }

    @Override
    public List<Card> cards(Panel panel) {
        return List.of(
                Card.headline("details-absent", Tone.NEUTRAL, title)
                        .with(TextLine.muted(sentence)));
    }

    /// Explains why a part is unreadable or incomplete; empty if it is complete or awaited.
    static Optional<String> unreadable(Part<?> part) {
        return switch (part) {
            case Part.Unreadable<?> u -> Optional.of(u.why().what() + " " + u.why().advice());
            case Part.Partial<?> p -> Optional.of(p.why().what() + " " + p.why().advice());
            case Part.Known<?> _, Part.Awaited<?> _ -> Optional.empty();
        };
    }
}
