package dev.reseat.ui.reload.run;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.FirstError;
import dev.reseat.reload.state.NodeLogs;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.FailedChange;
import dev.reseat.reload.verdict.SharedCause;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.ErrorText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Probe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Quotes what servers, plugins and logs have said about a run: the cause in sight, and everything under *Details*. Pure.
final class RunQuotes {
    private static final int MOST = 6;

    private final ReloadRun run;
    private final boolean hangs;
    private final List<String> messages;
    private final Optional<String> cause;

    RunQuotes(
            RunView view,
            RunFailures trouble,
            ConnectionResults results,
            Optional<FailedChange> failure) {
        this.run = view.run();
        this.hangs = trouble.hangs();
        List<String> others =
                Stream.of(
                                results.down().stream().map(d -> d.result().words()),
                                failure.map(FailedChange::error).stream(),
                                rehearsed(view))
                        .flatMap(words -> words)
                        .filter(w -> !w.isBlank() && !PluginErrorGuide.inferred(w))
                        .toList();
        messages = Stream.concat(trouble.messages().stream(), others.stream()).distinct().toList();
        cause =
                firstError(trouble.causes())
                        .or(() ->
                                Stream.concat(trouble.causes().stream(), others.stream())
                                        .findFirst())
                        .or(trouble::loggedCause);
    }

    /// Finds the cause that quotes the first failure. The others may only be its consequences.
    private Optional<String> firstError(List<String> causes) {
        return FirstError.of(run).flatMap(first -> causes.stream().filter(first::isIn).findFirst());
    }

    private static Stream<String> rehearsed(RunView view) {
        return view.run().plan().rehearses()
                ? view.events().all().stream()
                        .map(e ->
                                e instanceof ReloadEvent.Tried(_, _, _, Probe.Down d)
                                        ? d.words()
                                        : "")
                : Stream.empty();
    }

    /// Quotes the cause: the server's answer, or else a logged error. Then says who else has it.
    ///
    /// @param inferred stands before a message that only follows from the failure; may be empty
    /// @param said the sentences above, which can have the quote already
    TextLine[] cause(String inferred, List<String> said) {
        // a mount that hangs has said nothing
        String quote =
                cause.or(() -> messages.stream().findFirst())
                        .filter(words -> !hangs && said.stream().noneMatch(s -> s.contains(words)))
                        .orElse("");
        Stream<TextLine> own =
                Stream.of(
                        TextLine.plain(cause.isEmpty() || hangs ? inferred : ""),
                        new TextLine(TextLine.Mark.QUOTE, ErrorText.shortened(quote)));
        return Stream.concat(
                        own,
                        SharedCause.afterVerdict(run, List.of(quote)).stream().map(TextLine::plain))
                .toArray(TextLine[]::new);
    }

    List<Card> details() {
        Card said = Card.section("run-messages", Messages.text("run.messages"));
        for (String words : messages.stream().limit(MOST).toList()) {
            said = said.with(new TextLine(TextLine.Mark.QUOTE, words));
        }
        List<NodeLogs.Quote> quotes = run.logs().quotes();
        Card logs = Card.section("run-logs", Messages.text("logs.title"));
        for (NodeLogs.Quote quote : quotes.stream().limit(MOST).toList()) {
            logs =
                    logs.with(
                            TextLine.plain(quote.who() + ":"),
                            new TextLine(TextLine.Mark.QUOTE, quote.text()));
        }
        return List.of(said.with(more(messages)), logs.with(more(quotes)));
    }

    private static TextLine more(List<?> all) {
        return TextLine.muted(
                all.size() > MOST ? Messages.text("logs.more", all.size() - MOST) : "");
    }
}
