package dev.reseat.vault.snapshot;

import java.util.Locale;

public enum NodeRole {
    ACTIVE,
    STANDBY,
    PERFORMANCE_STANDBY,
    UNKNOWN;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
