package dev.reseat.ui.reload;

import dev.reseat.reload.NodeLogs;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.function.Consumer;

/// The switch for the nodes' logs, and the lines that the user should read. Pure.
final class LogCards {
    private static final int QUOTES = 3;

    /// Keeps the buttons below the quotes in sight. Results and reports have whole lines.
    private static final int LONGEST = 240;

    private LogCards() {}

    /// @param turn receives the new position of the switch
    static Card inPlan(ReloadPlan plan, boolean on, Consumer<Boolean> turn) {
        Card card = Card.section("plan-logs", Messages.text("logs.plan"));
        boolean reloads = plan.steps().stream().anyMatch(Step.Reload.class::isInstance);
        return reloads ? card.with(toggle("plan", Messages.text("logs.on"), on, turn)) : card;
    }

    /// Offers the logs beside a verdict that they could have verified.
    ///
    /// @param on the position of the switch now
    static Card afterRun(RunSituation now, boolean on, Consumer<Boolean> turn) {
        ReloadRun run = now.run();
        Card card = Card.section("run-logs-offer", "");
        boolean unverified =
                now.open()
                        && run.verdict().filter(Verdict::good).isPresent()
                        && run.cells().counts().done() > 0;
        if (!unverified
                || now.view().events().after(0).stream()
                        .anyMatch(e -> e instanceof ReloadEvent.Logged)
                || !run.logs().gaps().isEmpty()) {
            return card;
        }
        return card.with(toggle("run", Messages.text("logs.on.next"), on, turn));
    }

    private static Line toggle(String place, String whileOn, boolean on, Consumer<Boolean> turn) {
        return Line.muted(
                on ? whileOn + " " + Messages.text("logs.risk") : Messages.text("logs.off"),
                Action.link(
                        place + "-logs-switch",
                        Messages.text(on ? "logs.turnOff" : "logs.turnOn"),
                        () -> turn.accept(!on)));
    }

    /// Quotes warnings and errors. Names gaps only where a result lacks its proof or its cause.
    static Card said(ReloadRun run) {
        List<NodeLogs.Quote> quotes = run.logs().quotes();
        Card card = Card.section("run-logs", Messages.text("logs.title"));
        for (NodeLogs.Quote quote : quotes.stream().limit(QUOTES).toList()) {
            card =
                    card.with(
                            Line.plain(quote.who() + ":"),
                            new Line(Line.Mark.QUOTE, beginning(quote.text())));
        }
        if (quotes.size() > QUOTES) {
            card = card.with(Line.muted(Messages.text("logs.more", quotes.size() - QUOTES)));
        }
        boolean verified = run.verdict().filter(v -> v.word() == Verdict.Word.VERIFIED).isPresent();
        return verified ? card : card.with(Line.muted(String.join(" ", run.logs().gaps())));
    }

    private static String beginning(String text) {
        return text.codePointCount(0, text.length()) <= LONGEST
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LONGEST)) + "…";
    }
}
