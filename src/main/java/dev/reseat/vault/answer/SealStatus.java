package dev.reseat.vault.answer;

/// Seal status of a node. Only an unsealed node serves requests.
public enum SealStatus {
    UNSEALED("unsealed"),
    SEALED("sealed"),
    NOT_INITIALISED("not initialized"),
    /// Reports itself as sealed too, but can't be unsealed (Vault from 1.19).
    REMOVED("removed from the cluster"),
    UNKNOWN("unknown");

    private final String label;

    SealStatus(String label) {
        this.label = label;
    }

    /// Returns true if the node is known to serve no requests.
    public boolean closed() {
        return this == SEALED || this == NOT_INITIALISED || this == REMOVED;
    }

    public String label() {
        return label;
    }
}
