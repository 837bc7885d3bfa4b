package dev.reseat.ui.board.content;

import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The texts for a plugin's card, based on its catalog rows.
///
/// @param rows newest first
/// @param external true if the plugin has its own binary
/// @param pin the version that every mount starts next, if one is pinned
/// @param catalog the source of the rows; decides whether a missing row is an error
public record PluginVersions(
        List<Plugin> rows, boolean external, Optional<String> pin, Part<Catalog> catalog) {
    /// Returns the highest external version; empty if there is none.
    static String newest(List<Plugin> rows) {
        return rows.stream()
                .filter(r -> !r.builtin())
                .map(r -> r.build().version())
                .findFirst()
                .orElse("");
    }

    /// Returns true if its catalog entries aren't known.
    private boolean unread() {
        return rows.isEmpty() && catalog.known().isEmpty();
    }

    /// Returns the badge with the version that runs. If none does, or the catalog has a warning, the catalog decides.
    BadgeText badge(List<PluginBuild> running) {
        BadgeText listed = badge();
        List<String> labels = running.stream().map(PluginBuild::label).distinct().toList();
        if (labels.isEmpty() || (!unread() && (rows.isEmpty() || !external))) {
            return listed;
        }
        String word =
                labels.size() == 1
                        ? labels.getFirst()
                        : Messages.text("board.versions", labels.size());
        return new BadgeText(word, listed.tone(), listed.why());
    }

    /// Returns `v0.25.0 available` if the pinned or else the highest version is above one that runs. Otherwise empty.
    String available(List<PluginBuild> running) {
        String offered = pin.orElseGet(() -> newest(rows));
        boolean higher =
                !offered.isEmpty()
                        && running.stream()
                                .anyMatch(b ->
                                        Versions.LOWEST_FIRST.compare(b.version(), offered) < 0);
        return higher ? Messages.text("board.available", offered) : "";
    }

    BadgeText badge() {
        if (unread()) {
            return new BadgeText(
                    Messages.text("mounts.state.unknown"),
                    Tone.NEUTRAL,
                    Messages.text("board.noCatalog.why"));
        }
        if (rows.isEmpty() && external) {
            return missing().badge();
        }
        if (!external) {
            return deprecated()
                    .map(MountNote::badge)
                    .orElse(new BadgeText(Messages.text("plugins.builtin"), Tone.NEUTRAL, ""));
        }
        String version = pin.orElseGet(() -> rows.getFirst().build().version());
        return new BadgeText(new PluginBuild(version, "").label(), Tone.NEUTRAL, "");
    }

    /// The line below the name of an unused plugin: all versions if there are several, otherwise the hash. Empty if the badge says enough.
    String detail() {
        List<PluginBuild> builds =
                rows.stream().filter(r -> !r.builtin()).map(Plugin::build).toList();
        if (builds.size() > 1) {
            return builds.stream().map(PluginBuild::label).collect(Collectors.joining(", "));
        }
        if (builds.size() == 1) {
            return builds.getFirst().withoutSum()
                    ? Messages.text("board.noSha256")
                    : Messages.text("board.sha256", builds.getFirst().shortSha());
        }
        return "";
    }

    List<MountNote> flags() {
        List<MountNote> flags = new ArrayList<>(0);
        if (rows.isEmpty() && external && catalog.known().isPresent()) {
            flags.add(missing());
        }
        if (pin.isPresent()) {
            flags.add(
                    MountNote.of(Glyph.PIN, Tone.NEUTRAL, "plugins.pinned", "plugins.pinned.why"));
        }
        if (rows.stream().anyMatch(r -> !r.builtin() && r.build().version().isEmpty())) {
            boolean hides = rows.stream().anyMatch(Plugin::builtin);
            flags.add(MountNote.unversioned(hides ? "board.flag.hides.why" : "board.flag.row.why"));
        }
        if (!external) {
            deprecated().ifPresent(flags::add);
        }
        return List.copyOf(flags);
    }

    private static MountNote missing() {
        return MountNote.of(
                Glyph.BROKEN, Tone.DANGER, "mounts.state.noCatalogRow", "board.noRow.why");
    }

    private Optional<MountNote> deprecated() {
        return rows.stream().findFirst().flatMap(r -> MountNote.deprecated(r.deprecation()));
    }
}
