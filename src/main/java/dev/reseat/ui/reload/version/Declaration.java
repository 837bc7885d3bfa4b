package dev.reseat.ui.reload.version;

import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.PluginBlock;
import java.util.Optional;

/// A new version of a plugin that the server's configuration declares. The user adds its block there, and Reseat waits. Pure.
///
/// @param sibling the highest declared version
record Declaration(PluginBlock block, Plugin sibling, State state) {
    enum State {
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
    boolean usable() {
        return state == State.DECLARED || state == State.LISTED;
    }

    Card card() {
        String version = block.build().version();
        return switch (state) {
            case MISSING -> steps(version);
            case DECLARED -> said(Tone.SUCCESS, "version.declare.found");
            case LISTED -> said(Tone.NEUTRAL, "version.declare.listed");
            case REGISTERED -> said(Tone.DANGER, "version.declare.registered");
            case OTHER_FILE -> said(Tone.DANGER, "version.declare.other");
        };
    }

    private Card said(Tone tone, String key) {
        return Card.framed("version-declared", tone, "")
                .with(Line.plain(Messages.text(key, block.build().version())));
    }

    private Card steps(String version) {
        String program = block.image().isEmpty() ? "version.declare.file" : "version.declare.image";
        return Card.section("version-declare", "")
                .with(
                        Line.step(Messages.text(program, block.file())),
                        Line.step(Messages.text("version.declare.add", sibling.build().version())),
                        new Line(Line.Mark.QUOTE, block.text()),
                        Line.step(Messages.text("version.declare.signal", version)));
    }
}
