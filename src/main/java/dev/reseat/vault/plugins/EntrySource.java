package dev.reseat.vault.plugins;

/// The way in which an external plugin got into the catalog. Only its single entry tells this, not the list.
public enum EntrySource {
    /// Registered by a request.
    API,
    /// Registered by a request with `oci=true`, after OpenBao has downloaded the file from an image.
    REGISTERED_IMAGE,
    /// Declared by a `plugin` block in the server's configuration, with a file of the plugin directory.
    DECLARED_FILE,
    /// Declared by a `plugin` block, with an image from which the server downloads the file.
    DECLARED_IMAGE;

    public boolean declared() {
        return this == DECLARED_FILE || this == DECLARED_IMAGE;
    }

    /// Returns true if the server downloads the file, so that nobody copies it.
    public boolean downloaded() {
        return this == REGISTERED_IMAGE || this == DECLARED_IMAGE;
    }
}
