package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.snapshot.Assessment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/// Finds the blue button on the page of a run, and presses it.
///
/// @param step what it plans; empty if it checks again, or if no button is blue
/// @param text all that the page says about the next steps
public record PageButtons(Optional<FollowUp> step, boolean checks, String text) {

    public static PageButtons of(ReloadRun run, Assessment now, NextSteps next) {
        List<FollowUp> planned = new ArrayList<>();
        AtomicBoolean checks = new AtomicBoolean();
        RunActions actions =
                new RunActions(
                        planned::add,
                        () -> checks.set(true),
                        _ -> {},
                        _ -> {},
                        _ -> Optional.empty());
        RunSituation page =
                new RunSituation(
                        RunView.of(new Progress(run, ""), List.of()),
                        false,
                        true,
                        true,
                        false,
                        Optional.of(now),
                        next,
                        List.of());
        List<Card> cards = new NextStepCards(page, actions).cards();
        List<Action> blue =
                cards.stream()
                        .flatMap(card -> card.lines().stream())
                        .flatMap(line -> line.actions().stream())
                        .filter(action -> action.kind() == Action.Kind.RECOMMENDED)
                        .toList();
        assertTrue(blue.size() <= 1, blue::toString);
        blue.forEach(action -> action.run().run());
        return new PageButtons(
                planned.stream().findFirst(),
                checks.get(),
                cards.stream().map(Card::text).collect(Collectors.joining(" ")).replace('\n', ' '));
    }
}
