package dev.reseat.ui.board.content;

import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A mount on the board.
///
/// @param flags notes about it, most urgent first
/// @param badge null for a builtin plugin in order
/// @param connections the database connections below it, in order
/// @param hasFailedConnection true if the failure of one stands, even if the filter hides that one
/// @param name its path; from the root if all namespaces are shown
public record BoardMount(
        Assessed assessed,
        PluginName plugin,
        List<MountNote> flags,
        @Nullable BadgeText badge,
        List<BoardConnection> connections,
        boolean hasFailedConnection,
        String name) {
    /// @param full true to include the namespace in the name
    static BoardMount of(Assessed assessed, String newest, boolean full) {
        Mount m = assessed.mount();
        List<MountNote> notes = MountNote.of(assessed, newest);
        return new BoardMount(
                assessed,
                PluginName.of(m),
                notes,
                badge(assessed, MountNote.setTo(assessed, newest).map(MountNote::badge)),
                List.of(),
                false,
                full ? assessed.location().fullPath() : m.path().value());
    }

    /// Returns a copy with connections.
    ///
    /// @param unread explains which connections are unreadable; empty if all are readable
    BoardMount above(List<BoardConnection> below, Optional<MountNote> unread) {
        List<MountNote> all = Stream.concat(flags.stream(), unread.stream()).toList();
        List<String> failed =
                below.stream().filter(BoardConnection::failed).map(BoardConnection::name).toList();
        return new BoardMount(
                assessed, plugin, all, badge(failed), List.copyOf(below), !failed.isEmpty(), name);
    }

    /// Counts the connections that have failed, unless the engine has a graver problem of its own.
    private @Nullable BadgeText badge(List<String> failed) {
        if (badge != null && badge.tone() == Tone.DANGER) {
            return badge;
        }
        return MountBadge.ofConnections(failed).orElse(badge);
    }

    /// Returns the mount if it matches the filter, with all its connections. Otherwise returns it with only the matching
    /// connections, if there are any.
    Optional<BoardMount> matching(FilterWords words) {
        if (words.nothing() || words.in(searchText())) {
            return Optional.of(this);
        }
        List<BoardConnection> some = connections.stream().filter(c -> c.matches(words)).toList();
        return some.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new BoardMount(
                                assessed, plugin, flags, badge, some, hasFailedConnection, name));
    }

    private String searchText() {
        Mount m = assessed.mount();
        return Stream.concat(
                        Stream.of(name, m.plugin(), m.accessor(), m.description()),
                        Stream.concat(shownBadge().stream(), flags.stream().map(MountNote::badge))
                                .map(BadgeText::word))
                .collect(Collectors.joining("\n"));
    }

    /// Returns the badge with the running build and the state. A healthy mount shows its configured version if that isn't
    /// the highest, otherwise the build of an external plugin. An unknown state doesn't replace the build.
    private static @Nullable BadgeText badge(Assessed assessed, Optional<BadgeText> setTo) {
        PluginBuild running = assessed.mount().running();
        BadgeText build =
                running == null || running.blank() || running.builtin()
                        ? null
                        : new BadgeText(running.label(), Tone.NEUTRAL, "");
        Optional<BadgeText> state = MountBadge.of(assessed.state());
        return switch (assessed.state()) {
            case MountState.InOrder _ -> setTo.orElse(build);
            case MountState.Unknown _ -> build == null ? state.orElse(null) : build;
            case MountState.Down _,
                    MountState.LastReloadFailed _,
                    MountState.ConnectionCannotStart _ ->
                    state.orElse(null);
            case MountState _ when assessed.onlyConnectionLacksVersion() -> state.orElse(null);
            case MountState _ when running == null || running.blank() -> state.orElse(null);
            case MountState _ -> state.map(badge -> withBuild(running, badge)).orElse(null);
        };
    }

    private static BadgeText withBuild(PluginBuild running, BadgeText state) {
        String word = Messages.text("board.pair", running.label(), state.word());
        return new BadgeText(word, state.tone(), state.why());
    }

    public MountPath path() {
        return assessed.mount().path();
    }

    Object key() {
        return assessed.key();
    }

    /// Returns true if it can be selected for a reload. That needs its own namespace.
    public boolean selectable() {
        return !assessed.elsewhere();
    }

    /// Its namespace, if it can be reloaded only from there.
    Optional<OtherNamespace> elsewhere() {
        return selectable()
                ? Optional.empty()
                : Optional.of(new OtherNamespace(assessed.namespace(), Optional.of(path())));
    }

    /// Explains the notes about it, and how to get there if it is in another namespace.
    String why() {
        String how =
                selectable() ? "" : Messages.text("mounts.elsewhere", assessed.namespace().label());
        return (MountNote.sentences(flags) + "\n" + how).strip();
    }

    /// The plugins that its connections use, once for each connection.
    Stream<PluginName> asked() {
        return connections.stream().flatMap(c -> c.asksFor().stream());
    }

    static List<MountPath> paths(List<BoardMount> mounts) {
        return mounts.stream().filter(BoardMount::selectable).map(BoardMount::path).toList();
    }

    MountTrouble trouble() {
        return MountTrouble.of(assessed);
    }

    /// Returns true if F8 stops at the mount. It then needs a reload, is down, has failed, answers nowhere, can't start
    /// again or can't save.
    public boolean problem() {
        return assessed.needsReload()
                || assessed.down()
                || assessed.failed()
                || (assessed.state() instanceof MountState.Unanswered silent && silent.everywhere())
                || assessed.cannotStartAgain()
                || assessed.state() instanceof MountState.CannotSave;
    }

    /// Returns the state without nodes and build, or the build of a mount that is in order.
    String briefBadge() {
        if (hasFailedConnection && badge != null && badge.tone() != Tone.DANGER) {
            return CellStatus.FAILED.word();
        }
        PluginBuild running = assessed.mount().running();
        return assessed.state() instanceof MountState.InOrder && running != null
                ? running.label()
                : MountBadge.kind(assessed.state());
    }

    public Optional<BadgeText> shownBadge() {
        return Optional.ofNullable(badge);
    }
}
