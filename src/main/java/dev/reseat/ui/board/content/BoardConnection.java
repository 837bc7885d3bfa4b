package dev.reseat.ui.board.content;

import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;

/// A database connection on the board, below its engine.
///
/// @param failure its failure, while that stands
public record BoardConnection(
        DatabaseConnection connection, Optional<FailedReload> failure, ServerTraits server) {
    public record Key(MountPath engine, String name) {}

    boolean failed() {
        return failure.isPresent();
    }

    boolean matches(FilterWords words) {
        return words.in(
                String.join("\n", connection.label(), connection.plugin(), connection.version()));
    }

    public String name() {
        return connection.name();
    }

    /// The database plugin that it uses; empty if only its name is readable.
    public Optional<PluginName> asksFor() {
        return connection.read()
                ? Optional.of(new PluginName(PluginType.DATABASE, connection.plugin()))
                : Optional.empty();
    }

    /// Its failure, or else the running or the configured version, if there is one.
    Optional<BadgeText> badge() {
        return failure.map(MountBadge::ofConnection)
                .or(() -> MountBadge.ofConnection(connection, server))
                .or(this::version);
    }

    private Optional<BadgeText> version() {
        if (!connection.read()) {
            return badge("board.connection.unread", "board.connection.unread.why");
        }
        String running = connection.running();
        if (running != null) {
            String version = new PluginBuild(running, "").label();
            return Optional.of(new BadgeText(version, Tone.NEUTRAL, ""));
        }
        return connection.version().isEmpty()
                ? Optional.empty()
                : badge("board.asksFor", "board.connection.asks.why");
    }

    private Optional<BadgeText> badge(String word, String why) {
        return Optional.of(
                new BadgeText(
                        Messages.text(word, connection.version()),
                        Tone.NEUTRAL,
                        Messages.text(why)));
    }

    List<MountNote> flags() {
        return connection.read()
                ? List.of()
                : version().map(m -> new MountNote(Glyph.UNKNOWN, m)).stream().toList();
    }

    Key key() {
        return new Key(connection.engine(), name());
    }

    /// Explains its badge and how to reload it.
    String why() {
        String reason = badge().map(BadgeText::why).orElse("");
        return (reason + "\n" + Messages.text("mounts.connection", connection.engine())).strip();
    }
}
