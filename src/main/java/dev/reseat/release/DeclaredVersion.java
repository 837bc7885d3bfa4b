package dev.reseat.release;

import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBlock;
import java.util.Optional;

/// A new version of a plugin that the server's configuration declares. The user adds its block there, and Reseat waits. Pure.
///
/// @param sibling the highest declared version
public record DeclaredVersion(PluginBlock block, Plugin sibling, State state) {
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
    static Optional<DeclaredVersion> of(PluginBlock block, Catalog catalog) {
        return catalog.newestDeclared(block.type(), block.name())
                .map(sibling -> new DeclaredVersion(block, sibling, state(block, catalog)));
    }

    private static State state(PluginBlock block, Catalog catalog) {
        Optional<Plugin> row = catalog.row(block.type(), block.name(), block.build().version());
        if (row.isEmpty()) {
            return State.MISSING;
        }
        Optional<EntrySource> source = catalog.source(row.get());
        if (source.filter(s -> !s.declared()).isPresent()) {
            return State.REGISTERED;
        }
        // From OpenBao 2.7, a block needs no checksum.
        String sum = row.get().build().sha256();
        if (!sum.isEmpty() && !sum.equals(block.build().sha256())) {
            return State.OTHER_FILE;
        }
        return source.isPresent() ? State.DECLARED : State.LISTED;
    }

    /// Says what the catalog has under this version, and what follows from that.
    public String sentences() {
        return (switch (state) {
                    case MISSING -> "%s isn’t in the catalog yet.";
                    case DECLARED -> "%s is declared and in the catalog.";
                    case LISTED ->
                            "%s is in the catalog, but Reseat hasn’t read whether it’s declared. If somebody registered it through the API, don’t declare it too.";
                    case REGISTERED ->
                            "%s was registered through the API, so don’t declare it: no node would become active after a restart or step-down."
                                    + " If you’ve added its block, remove that block or the catalog entry now.";
                    case OTHER_FILE ->
                            "%s is in the catalog with another sha256. Check its block, or choose another version.";
                })
                .formatted(block.name() + " " + block.build().version());
    }

    /// Returns true if mounts can move to the version now.
    public boolean usable() {
        return state == State.DECLARED || state == State.LISTED;
    }
}
