package dev.reseat.vault.plugins;

import java.util.Locale;

public enum PluginType {
    AUTH,
    SECRET,
    DATABASE;

    /// The server's spelling: `auth`, `secret`, `database`.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
