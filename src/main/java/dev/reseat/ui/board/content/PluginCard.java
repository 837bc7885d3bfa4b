package dev.reseat.ui.board.content;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;

/// A plugin on the board, with one card for all its versions.
///
/// @param badge the version that runs; cached, because formatting it would take a quarter of each frame
/// @param available names a higher version in the catalog; empty if there is none
/// @param flags notes about it, most urgent first
/// @param detail the line below the name, unless something is more urgent
/// @param mounts those that match the filter, by path
/// @param trouble how many of its mounts are down or need a reload
/// @param used true if it has cables
public record PluginCard(
        PluginName name,
        boolean external,
        BadgeText badge,
        String available,
        List<MountNote> flags,
        String detail,
        List<BoardMount> mounts,
        MountTrouble trouble,
        boolean used) {
    /// Returns true if any of its mounts has database connections. Such a plugin is placed near the database plugins.
    boolean engine() {
        return mounts.stream().anyMatch(m -> !m.connections().isEmpty());
    }

    public boolean database() {
        return name.database();
    }

    public List<MountPath> paths() {
        return BoardMount.paths(mounts);
    }
}
