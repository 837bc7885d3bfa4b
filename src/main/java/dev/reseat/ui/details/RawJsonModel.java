package dev.reseat.ui.details;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.answer.RawJson;
import java.util.List;
import java.util.Optional;

/// The server's JSON about the shown item, read on request. FX thread only.
final class RawJsonModel extends BackgroundQuery<RawJsonModel.Result> {

    /// The server's answers.
    ///
    /// @param of the item; empty before the first request
    record Result(Optional<DetailsTarget> of, List<RawJson> answers, boolean going) {
        static final Result NOTHING = new Result(Optional.empty(), List.of(), false);
    }

    RawJsonModel(UiServices services) {
        super(services, Result.NOTHING);
    }

    void read(DetailsTarget of, List<RawJsonTopic> topics, Optional<Connection> on) {
        if (on.isEmpty() || topics.isEmpty()) {
            return;
        }
        Result last = get();
        List<RawJson> before = last.of().equals(Optional.of(of)) ? last.answers() : List.of();
        ask(
                () -> topics.stream().flatMap(t -> on.get().cluster().rawJson(t).stream()).toList(),
                a -> new Result(Optional.of(of), a.first().orElse(before), a.going()));
    }
}
