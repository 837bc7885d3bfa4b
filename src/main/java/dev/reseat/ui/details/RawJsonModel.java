package dev.reseat.ui.details;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.RawJson;
import dev.reseat.vault.Topic;
import java.util.List;
import java.util.Optional;

/// The server's JSON about the shown item, read on request. FX thread only.
final class RawJsonModel extends BackgroundQuery<RawJsonModel.Told> {

    /// The server's answers.
    ///
    /// @param of the item; empty before the first request
    record Told(Optional<DetailsTarget> of, List<RawJson> answers, boolean going) {
        static final Told NOTHING = new Told(Optional.empty(), List.of(), false);
    }

    RawJsonModel(UiServices host) {
        super(host, Told.NOTHING);
    }

    void read(DetailsTarget of, List<Topic> topics, Optional<Connection> on) {
        if (on.isEmpty() || topics.isEmpty()) {
            return;
        }
        Told last = get();
        List<RawJson> before = last.of().equals(Optional.of(of)) ? last.answers() : List.of();
        ask(
                () ->
                        topics.stream()
                                .flatMap(t -> on.get().cluster().verbatim(t).stream())
                                .toList(),
                a -> new Told(Optional.of(of), a.first().orElse(before), a.going()));
    }
}
