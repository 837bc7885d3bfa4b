package dev.reseat.ui.board;

import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.RunCount;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.List;

/// The line below the board while the side panel is closed: progress and mounts that are down, then the verdict until the user closes it.
record StageCard(BoardState board, Runnable close, Runnable openResults) {
    Card of(RunView shown) {
        BadgeText now = shown.run().verdict().isPresent() ? verdict(shown) : progress(shown);
        List<Action> actions = new ArrayList<>();
        board.reloading().map(this::find).ifPresent(actions::add);
        String results = Messages.text("reload.evidence");
        actions.add(Action.link("board-stage-evidence", results, openResults));
        if (shown.over()) {
            actions.add(Action.plain("board-stage-done", Messages.text("reload.done"), close));
        }
        String text =
                now.word().isEmpty()
                        ? now.why()
                        : Messages.text("board.stage.why", now.word(), now.why());
        Tone tone = shown.harmed() ? Tone.DANGER : now.tone();
        return Card.banner("board-stage", tone, text).with(actions.toArray(Action[]::new));
    }

    private Action find(MountPath reloading) {
        String text = Messages.text("board.stage.find");
        return Action.link("board-stage-find", text, board::showReloading)
                .about(Messages.text("board.stage.find.why", reloading));
    }

    private static BadgeText verdict(RunView shown) {
        BadgeText verdict = shown.badge();
        String sentence = shown.headline() + ".";
        if (shown.reloaded() && shown.run().checkedAgain().isEmpty()) {
            return new BadgeText("", verdict.tone(), sentence);
        }
        // A later check may contradict the verdict, which is about the reload's end.
        return shown.run().checkedAgain().isPresent()
                ? new BadgeText("", Tone.NEUTRAL, sentence)
                : new BadgeText(verdict.word(), verdict.tone(), sentence);
    }

    private BadgeText progress(RunView shown) {
        String time = NodeFact.seconds(shown.elapsed(board.model().now()));
        String so = Messages.text("board.pair", RunCount.progress(shown.run()), time);
        int down = shown.damage().mounts().size();
        return new BadgeText(
                shown.run().plan().mounts().isEmpty() ? "" : CellStatus.RELOADING.word(),
                Tone.NEUTRAL,
                down == 0 ? so : Messages.text("board.stage.down", down, so));
    }
}
