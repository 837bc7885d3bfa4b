package dev.reseat.ui.board.content;

import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The database connections of a namespace.
///
/// @param below by engine: those of external plugins first, unreadable ones last
/// @param unread explains which connections of an engine are unreadable
record BoardConnections(
        Part<Databases> part,
        Map<MountPath, List<BoardConnection>> below,
        Map<MountPath, MountNote> unread) {
    static BoardConnections of(Assessment now, CatalogRows catalog) {
        Part<Databases> part = now.snapshot().databases();
        Comparator<BoardConnection> order =
                Comparator.comparing((BoardConnection c) -> c.asksFor().isEmpty())
                        .thenComparing(c -> c.asksFor().filter(catalog::external).isEmpty())
                        .thenComparing(c -> c.connection().plugin())
                        .thenComparing(BoardConnection::name);
        return new BoardConnections(
                part,
                part.known().map(Databases::connections).orElse(List.of()).stream()
                        .map(c -> new BoardConnection(c, now.failureOf(c), now.snapshot().traits()))
                        .sorted(order)
                        .collect(Collectors.groupingBy(c -> c.connection().engine())),
                part.known().map(Databases::closed).orElse(List.of()).stream()
                        .collect(
                                Collectors.toMap(
                                        Databases.Closed::engine,
                                        BoardConnections::flag,
                                        (first, _) -> first)));
    }

    BoardMount above(BoardMount mount) {
        List<BoardConnection> own = below.getOrDefault(mount.path(), List.of());
        Optional<MountNote> flag = Optional.ofNullable(unread.get(mount.path()));
        return own.isEmpty() && flag.isEmpty() ? mount : mount.above(own, flag);
    }

    private static MountNote flag(Databases.Closed closed) {
        String why =
                Messages.text(
                        "board.flag.connections.why", closed.why().brief(), closed.why().advice());
        return new MountNote(
                Glyph.UNKNOWN,
                new BadgeText(Messages.text("board.flag.connections"), Tone.NEUTRAL, why.strip()));
    }

    /// Returns the line below the name of a database plugin.
    ///
    /// @param otherwise the text if it has no known connections
    String detail(PluginName plugin, String otherwise) {
        long count =
                below.values().stream()
                        .flatMap(List::stream)
                        .filter(c -> c.asksFor().filter(plugin::equals).isPresent())
                        .count();
        if (count == 0) {
            return otherwise;
        }
        boolean whole = part instanceof Part.Known<Databases>(Databases d, _) && whole(d);
        return Messages.text(whole ? "plugins.connections" : "board.connections.some", count);
    }

    /// Returns the versions of a database plugin that its connections run.
    List<PluginBuild> running(PluginName plugin, Optional<String> pin) {
        return below.values().stream()
                .flatMap(List::stream)
                .filter(c -> c.asksFor().filter(plugin::equals).isPresent())
                .map(BoardConnection::connection)
                .map(c -> c.runs(pin))
                .filter(version -> !version.isEmpty())
                .map(version -> new PluginBuild(version, ""))
                .toList();
    }

    private static boolean whole(Databases databases) {
        return !databases.cut()
                && databases.closed().isEmpty()
                && databases.connections().stream().allMatch(DatabaseConnection::read);
    }
}
