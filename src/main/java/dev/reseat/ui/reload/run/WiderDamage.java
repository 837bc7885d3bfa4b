package dev.reseat.ui.reload.run;

import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.snapshot.Assessment;
import java.time.Instant;
import java.util.Optional;

/// Heads a run's page with the header's count if that is higher, because a run leaves out the mounts that were down before it. Pure.
final class WiderDamage {
    private WiderDamage() {}

    static Optional<Card> headline(RunSituation now) {
        int own = now.view().damage().mounts().size();
        if (own == 0 || !now.open() || !now.known() || now.run().outage().isPresent()) {
            return Optional.empty();
        }
        Instant end = now.run().endedAt().orElseThrow();
        return now.cluster()
                .filter(read ->
                        read.snapshot().everywhere().whenRead().filter(end::isBefore).isPresent())
                .map(Assessment::downEverywhere)
                .filter(all -> all > own)
                .map(all ->
                        Card.headline(
                                        "reload-verdict",
                                        Tone.DANGER,
                                        Messages.text("run.wider", all))
                                .with(TextLine.muted(Messages.text("run.wider.own", own))));
    }
}
