package dev.reseat.ui.plugins;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.PluginUsers.Users;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A row of the Plugins table: one row of the catalog.
///
/// @param trouble how many of its mounts are down or need a reload
/// @param reloadable the reloadable mounts of this type and name, of any version
/// @param used true if a mount or connection uses a version of it, or may do so
/// @param declared true if it comes from the server's configuration
public record PluginRow(
        Plugin plugin,
        Users users,
        MountTrouble trouble,
        List<MountPath> reloadable,
        boolean used,
        boolean pinned,
        boolean declared)
        implements Row {
    String version() {
        return plugin.build().version();
    }

    String kind() {
        return Messages.text(plugin.builtin() ? "plugins.builtin" : "plugins.external");
    }

    /// Counts the mounts or connections that run it. Null if there may be more.
    @Nullable Integer running() {
        return users.unknown().isEmpty() ? users.running().size() : null;
    }

    /// The number of mounts or connections as text; a dash if unknown.
    String mounts() {
        Integer running = running();
        String count =
                running == null
                        ? Messages.text("mounts.nothing")
                        : plugin.type() == PluginType.DATABASE
                                ? Messages.text("plugins.connections", running)
                                : String.valueOf(running);
        return trouble.badge(0).map(BadgeText::word).orElse(count);
    }

    /// The color of the number of mounts if some are in trouble.
    Optional<Tone> mountsTone() {
        return trouble.badge(0).map(BadgeText::tone);
    }

    Optional<BadgeText> kindBadge() {
        return Optional.of(
                declared
                        ? new BadgeText(
                                Messages.text("plugins.declared"),
                                Tone.NEUTRAL,
                                Messages.text("details.declarative"))
                        : new BadgeText(kind(), Tone.NEUTRAL, ""));
    }

    /// The badge for a deprecated or removed plugin.
    Optional<BadgeText> deprecationBadge() {
        return switch (plugin.deprecation()) {
            case "", "supported" -> Optional.empty();
            case "removed" -> Optional.of(new BadgeText("removed", Tone.DANGER, ""));
            default -> Optional.of(new BadgeText(plugin.deprecation(), Tone.ATTENTION, ""));
        };
    }

    Optional<BadgeText> pinBadge() {
        return pinned
                ? Optional.of(
                        new BadgeText(
                                Messages.text("plugins.pinned"),
                                Tone.NEUTRAL,
                                Messages.text("plugins.pinned.why")))
                : Optional.empty();
    }

    @Override
    public List<MountPath> selects() {
        return reloadable;
    }

    @Override
    public DetailsTarget target() {
        return new DetailsTarget.OfPlugin(plugin.type(), plugin.name());
    }

    @Override
    public String refusal() {
        boolean database = plugin.type() == PluginType.DATABASE;
        return Messages.text(
                database
                        ? "plugins.database.why"
                        : users.perhaps().isEmpty() ? "plugins.unused.why" : "plugins.unnamed.why");
    }

    @Override
    public Object identity() {
        return List.of(plugin.type(), plugin.name(), plugin.builtin(), version());
    }
}
