package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.text.Messages;
import java.util.function.Consumer;

/// The switch for the nodes' logs. Pure.
public final class LogCards {
    private LogCards() {}

    /// Offers the logs beside a verdict that they could have verified.
    ///
    /// @param on the position of the switch now
    public static Card afterRun(RunSituation now, boolean on, Consumer<Boolean> turn) {
        ReloadRun run = now.run();
        Card card = Card.section("run-logs-offer", "");
        boolean unverified =
                now.open()
                        && run.verdict().filter(Verdict::good).isPresent()
                        && run.cells().counts().unverified() > 0;
        if (!unverified
                || now.view().events().after(0).stream()
                        .anyMatch(e -> e instanceof ReloadEvent.Logged)
                || !run.logs().gaps().isEmpty()) {
            return card;
        }
        return card.with(toggle("run", Messages.text("logs.on.next"), on, turn));
    }

    private static TextLine toggle(
            String place, String whileOn, boolean on, Consumer<Boolean> turn) {
        return TextLine.muted(
                on ? whileOn + " " + Messages.text("logs.risk") : Messages.text("logs.off"),
                Action.link(
                        place + "-logs-switch",
                        Messages.text(on ? "logs.turnOff" : "logs.turnOn"),
                        () -> turn.accept(!on)));
    }
}
