package dev.reseat.ui.board.content;

import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;

/// Identifies a plugin. Catalogs may contain the same name with two types.
public record PluginName(PluginType type, String name) {
    static PluginName of(Mount mount) {
        return new PluginName(mount.path().type(), mount.plugin());
    }

    public boolean database() {
        return type == PluginType.DATABASE;
    }

    static PluginName of(Plugin row) {
        return new PluginName(row.type(), row.name());
    }
}
