package dev.reseat.release;

import dev.reseat.vault.Catalog;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.PluginBlock;
import java.util.Optional;

/// A new version of a plugin that the server's configuration declares. The user adds its block there, and Reseat waits. Pure.
///
/// @param sibling the highest declared version
public record Declaration(PluginBlock block, Plugin sibling, State state) {
    public enum State {
        /// The catalog lacks the version. Only now may its block be added.
        MISSING,
        DECLARED,
        /// It is in the catalog, but its source hasn't been read.
        LISTED,
        /// It was registered by a request, so its block would keep every node from becoming active.
        REGISTERED,
        OTHER_FILE
    }

    /// Returns empty if no version of the plugin is known to be declared.
    static Optional<Declaration> of(PluginBlock block, Catalog catalog) {
        return catalog.newestDeclared(block.type(), block.name())
                .map(sibling -> new Declaration(block, sibling, state(block, catalog)));
    }

    private static State state(PluginBlock block, Catalog catalog) {
        Optional<Plugin> row = catalog.row(block.type(), block.name(), block.build().version());
        if (row.isEmpty()) {
            return State.MISSING;
        }
        Optional<EntrySource> source = catalog.source(row.get());
        if (source.equals(Optional.of(EntrySource.API))) {
            return State.REGISTERED;
        }
        // From OpenBao 2.7, a block needs no checksum.
        String sum = row.get().build().sha256();
        if (!sum.isEmpty() && !sum.equals(block.build().sha256())) {
            return State.OTHER_FILE;
        }
        return source.isPresent() ? State.DECLARED : State.LISTED;
    }

    /// Returns true if mounts can move to the version now.
    public boolean usable() {
        return state == State.DECLARED || state == State.LISTED;
    }
}
