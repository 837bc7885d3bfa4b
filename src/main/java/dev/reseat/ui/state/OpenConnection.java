package dev.reseat.ui.state;

import dev.reseat.session.Connection;
import dev.reseat.session.Health;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A signed-in connection of any window, and how its cluster is doing.
///
/// @param seen the last reading; empty until there is one
/// @param paused true if the user has paused refreshing, so that the reading may be old
/// @param trouble why newer readings failed; empty if they didn't
/// @param show brings its window to the front
public record OpenConnection(
        Connection connection,
        Optional<Assessment> seen,
        boolean paused,
        Optional<VaultFailure> trouble,
        Runnable show) {
    /// Says in a few words what needs attention, the worst first.
    public BadgeText state() {
        if (trouble.isPresent()) {
            return new BadgeText(trouble.get().what(), Tone.DANGER, "");
        }
        if (seen.isEmpty()) {
            return new BadgeText(Messages.text("shell.reading"), Tone.NEUTRAL, "");
        }
        Health health = new Health(seen.get());
        List<Health.Concern> concerns = health.concerns();
        List<BadgeText> parts = new ArrayList<>(problems(health, concerns));
        if (parts.isEmpty()) {
            String mounts = Messages.text("shell.mounts", seen.get().reloadable());
            boolean well = !paused && concerns.isEmpty();
            parts.add(new BadgeText(mounts, well ? Tone.SUCCESS : Tone.NEUTRAL, ""));
        }
        Tone worst = parts.getFirst().tone();
        if (paused) {
            parts.addFirst(new BadgeText(Messages.text("live.paused"), Tone.NEUTRAL, ""));
        }
        return new BadgeText(
                parts.stream().map(BadgeText::word).collect(Collectors.joining(" · ")), worst, "");
    }

    private static List<BadgeText> problems(Health health, List<Health.Concern> concerns) {
        Assessment now = health.now();
        Part<List<Node>> nodes = now.snapshot().nodes();
        long unhealthy =
                Stream.concat(
                                health.nodesDown().stream(),
                                nodes.known().orElse(List.of()).stream()
                                        .filter(node -> NodeBadge.of(node).bad())
                                        .map(Node::name))
                        .distinct()
                        .count();
        long unregistered = concerns.contains(Health.Concern.NOT_IN_CATALOG) ? 1 : 0;
        if (now.downEverywhere() > 0) {
            return problem("shell.down", now.downEverywhere(), Tone.DANGER).stream().toList();
        }
        return Stream.of(
                        problem("shell.unsaved", now.unsaved(), Tone.DANGER),
                        problem("shell.failed", now.failed(), Tone.DANGER),
                        problem("shell.notInCatalog", unregistered, Tone.DANGER),
                        problem(
                                "shell.fileReplaced",
                                concerns.contains(Health.Concern.FILE_REPLACED) ? 1 : 0,
                                Tone.DANGER),
                        problem(
                                "shell.connectionCannotStart",
                                concerns.contains(Health.Concern.CONNECTION_CANNOT_START) ? 1 : 0,
                                Tone.DANGER),
                        problem("shell.nodes.unhealthy", unhealthy, Tone.DANGER),
                        problem("shell.due", now.due(), Tone.ATTENTION),
                        problem("shell.unknown", now.unanswered().size(), Tone.NEUTRAL))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<BadgeText> problem(String key, long count, Tone tone) {
        return count == 0
                ? Optional.empty()
                : Optional.of(new BadgeText(Messages.text(key, count), tone, ""));
    }
}
