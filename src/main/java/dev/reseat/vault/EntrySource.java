package dev.reseat.vault;

/// The way in which an external plugin got into the catalog. Only its single entry tells this, not the list.
public enum EntrySource {
    /// Registered by a request.
    API,
    /// Declared by a `plugin` block in the server's configuration, with a file of the plugin directory.
    DECLARED_FILE,
    /// Declared by a `plugin` block, with an image from which the server downloads the file.
    DECLARED_IMAGE;

    public boolean declared() {
        return this != API;
    }
}
