package dev.reseat.ui.window;

import dev.reseat.ui.state.SnapshotAge;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Texts of the status line.
///
/// @param updated when the shown data was read
/// @param snapshot the same, and how much it contains
/// @param trouble how many mounts are down, or else how many need a reload or may be down; empty if all are in order
/// @param mounts the filter that shows them
record StatusFacts(String updated, String snapshot, String trouble, MountFilter mounts) {
    static final StatusFacts NOTHING = new StatusFacts("", "", "", MountFilter.DUE);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    static StatusFacts of(Assessment assessment, ZoneId zone) {
        ClusterSnapshot snapshot = assessment.snapshot();
        SnapshotAge age = SnapshotAge.of(snapshot);
        List<String> parts = new ArrayList<>();
        parts.add(
                age.oldest()
                        .map(at -> Messages.text("shell.snapshot", TIME.format(at.atZone(zone))))
                        .orElse(Messages.text("shell.reading")));
        if (assessment.reloadable() > 0) {
            parts.add(Messages.text("shell.mounts", assessment.reloadable()));
        }
        awaited("part.auths", snapshot.auths(), snapshot.secrets()).ifPresent(parts::add);
        awaited("part.secrets", snapshot.secrets(), snapshot.auths()).ifPresent(parts::add);
        snapshot.nodes()
                .known()
                .ifPresent(n -> parts.add(Messages.text("shell.nodes", n.size(), 0, 0, 0)));
        age.connectionsBefore()
                .map(at -> Messages.text("board.connectionsAt", TIME.format(at.atZone(zone))))
                .ifPresent(parts::add);
        String text = String.join(" · ", parts);
        if (assessment.downEverywhere() > 0) {
            String down = down(assessment);
            String trouble =
                    assessment.down() == assessment.downEverywhere()
                            ? down
                            : Messages.text("shell.down.here", down, assessment.down());
            return new StatusFacts(parts.getFirst(), text, trouble, MountFilter.DOWN);
        }
        if (assessment.unsaved() > 0) {
            String unsaved = Messages.text("shell.unsaved", assessment.unsaved());
            return new StatusFacts(parts.getFirst(), text, unsaved, MountFilter.ALL);
        }
        if (assessment.failed() > 0) {
            String failed = Messages.text("shell.failed", assessment.failed());
            return new StatusFacts(parts.getFirst(), text, failed, MountFilter.FAILED);
        }
        int due = assessment.due();
        if (due == 0 && !assessment.unanswered().isEmpty()) {
            String unknown = Messages.text("shell.unknown", assessment.unanswered().size());
            return new StatusFacts(parts.getFirst(), text, unknown, MountFilter.UNKNOWN);
        }
        return new StatusFacts(
                parts.getFirst(),
                text,
                due == 0 ? "" : Messages.text("shell.due", due),
                MountFilter.DUE);
    }

    static String down(Assessment assessment) {
        int down = assessment.downEverywhere();
        return down == 0 ? "" : Messages.text("shell.down", down);
    }

    /// Says that one of the two mount tables is missing in the count, once the other one is there.
    private static Optional<String> awaited(String what, Part<?> part, Part<?> other) {
        return part instanceof Part.Awaited<?> && other.known().isPresent()
                ? Optional.of(Messages.text("shell.awaited", Messages.text(what)))
                : Optional.empty();
    }
}
