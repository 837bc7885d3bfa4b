package dev.reseat.ui.text;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;

/// Word, color and reason for the state of a mount. No other class decides them.
public final class MountBadge {
    private MountBadge() {}

    /// Returns the badge of a state; empty if the mount is in order.
    public static Optional<BadgeText> of(MountState state) {
        return switch (state) {
            case MountState.InOrder _ -> Optional.empty();
            case MountState.NeedsReload s ->
                    badge(Messages.text("mounts.state.needsReload"), Tone.ATTENTION, s.why());
            case MountState.LastReloadFailed s ->
                    badge(
                            Messages.text("mounts.state.lastReloadFailed"),
                            Tone.DANGER_OUTLINE,
                            s.why());
            case MountState.NoCatalogRow s ->
                    badge(Messages.text("mounts.state.noCatalogRow"), Tone.DANGER, s.why());
            case MountState.ConnectionCannotStart s ->
                    badge(
                            Messages.text("mounts.state.connectionCannotStart"),
                            Tone.DANGER,
                            s.why());
            case MountState.Down s ->
                    badge(
                            Messages.text(
                                    "mounts.state.down",
                                    s.everywhere() ? 0 : s.nodes().size(),
                                    s.nodes().getFirst()),
                            Tone.DANGER,
                            s.why());
            case MountState.FileReplaced s ->
                    badge(Messages.text("mounts.state.fileReplaced"), Tone.DANGER, s.why());
            case MountState.CannotSave s ->
                    badge(Messages.text("mounts.state.cannotSave"), Tone.DANGER, s.why());
            case MountState.Differs s ->
                    badge(
                            Messages.text(
                                    "mounts.state.differs", s.nodes().size(), s.nodes().getFirst()),
                            Tone.ATTENTION,
                            s.why());
            case MountState.Doubted s ->
                    badge(Messages.text("mounts.state.unknown"), Tone.ATTENTION, s.why());
            case MountState.Unanswered s -> badge(unknownOn(s), Tone.NEUTRAL, s.sentence());
            case MountState.Unknown s ->
                    badge(Messages.text("mounts.state.unknown"), Tone.NEUTRAL, sentence(s.why()));
        };
    }

    /// Returns the badge of a database connection whose failure stands.
    public static BadgeText ofConnection(FailedReload failure) {
        String why =
                Messages.text(
                        "mounts.connection.failed",
                        failure.node().name(),
                        failure.when(),
                        failure.errorForUser());
        return of(new MountState.LastReloadFailed(why, true)).orElseThrow();
    }

    /// Returns the badge of a database connection that a reading has failed to open. Empty for any other.
    public static Optional<BadgeText> ofConnection(
            DatabaseConnection connection, ServerTraits server) {
        if (!connection.cannotStart(server)) {
            return Optional.empty();
        }
        return badge(
                ConnectionResult.State.CANNOT_START.shown(),
                Tone.DANGER,
                MountState.ConnectionCannotStart.of(List.of(connection.name())).why());
    }

    /// Counts the connections of an engine or a node whose failure stands. Empty if there are none.
    public static Optional<BadgeText> ofConnections(List<String> labels) {
        if (labels.isEmpty()) {
            return Optional.empty();
        }
        return badge(
                Messages.text("board.connections.failed", labels.size()),
                Tone.DANGER_OUTLINE,
                Messages.text("board.connections.failed.why", Plurals.some(labels)));
    }

    private static String unknownOn(MountState.Unanswered state) {
        if (state.everywhere()) {
            return Messages.text("mounts.state.unknown");
        }
        return Messages.text(
                "mounts.state.unknown.on", state.nodes().size(), state.nodes().getFirst());
    }

    /// Returns the state as a word, also if the mount is in order.
    public static String word(MountState state) {
        return of(state)
                .map(BadgeText::word)
                .orElseGet(() -> Messages.text("mounts.state.inOrder"));
    }

    /// Returns the state without the nodes that it is about.
    public static String kind(MountState state) {
        return switch (state) {
            case MountState.Down _ -> Messages.text("mounts.state.down", 0);
            case MountState.Differs _ -> Messages.text("mounts.state.differs", 0);
            case MountState.Unanswered _ -> Messages.text("mounts.state.unknown");
            default -> word(state);
        };
    }

    private static Optional<BadgeText> badge(String word, Tone tone, String why) {
        return Optional.of(new BadgeText(word, tone, LocalTimes.in(why)));
    }

    private static String sentence(String clause) {
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
    }
}
