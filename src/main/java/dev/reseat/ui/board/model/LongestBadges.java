package dev.reseat.ui.board.model;

import dev.reseat.reload.PlannedNode;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CellStatus;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.StatusCounts;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// The longest texts that cards may show in a reload. Reserving room for them keeps the cards in place until its end.
///
/// @param mount the longest badge of a mount
/// @param counted the longest badge of a node, a plugin or a group
record LongestBadges(RunOnBoard run, RunBadge mount, RunBadge counted) {
    static LongestBadges of(RunOnBoard run) {
        int mounts = run.view().run().plan().mounts().size();
        int nodes = run.view().run().nodes().size();
        String node =
                run.view().run().nodes().stream()
                        .map(PlannedNode::name)
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        Stream<String> single =
                Stream.concat(
                                Arrays.stream(CellStatus.values()).map(CellStatus::word),
                                Stream.of(Messages.text("reload.cell.same")))
                        .map(word -> Messages.text("board.stage.on", word, node));
        return new LongestBadges(
                run,
                longest(Stream.concat(nodes > 1 ? single : Stream.of(), counted(nodes)), ""),
                longest(counted(mounts), "99.9 s"));
    }

    private static Stream<String> counted(int all) {
        return Arrays.stream(CellStatus.values())
                .map(s ->
                        new StatusCounts()
                                .add(s, Math.max(1, all - 1))
                                .add(CellStatus.VERIFIED, all > 1 ? 1 : 0)
                                .words());
    }

    private static RunBadge longest(Stream<String> texts, String time) {
        String text = texts.max(Comparator.comparingInt(String::length)).orElse("");
        return new RunBadge(
                CellStatus.WAITING, new BadgeText(text, CellStatus.WAITING.tone(), ""), time);
    }

    /// Returns the longest badge of an element; empty if it isn't part of the reload.
    Optional<RunBadge> of(Element element) {
        return run.runBadge(element, Optional.empty())
                .map(_ -> element instanceof Element.OfMount ? mount : counted);
    }
}
