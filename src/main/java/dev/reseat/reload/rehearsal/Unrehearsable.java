package dev.reseat.reload.rehearsal;

import dev.reseat.vault.Catalog;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.Launch;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.PluginProgram;
import dev.reseat.vault.ServerTraits;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds catalog entries that a rehearsal can't copy. It registers the program under another name, and the API refuses some
/// programs that a configuration may declare (observed with OpenBao 2.7.2).
public final class Unrehearsable {
    private Unrehearsable() {}

    /// Returns why a change can't be tried, as a clause. Empty if nothing that is known prevents it.
    public static Optional<String> why(PluginChange change, Catalog catalog, ServerTraits traits) {
        Stream<PluginBuild> copied =
                traits.othersRunPlugins()
                        ? Stream.of(change.to(), change.from())
                        : Stream.of(change.to());
        return copied.flatMap(build ->
                        catalog.row(change.type(), change.plugin(), build.version()).stream())
                .filter(row -> !row.builtin())
                .flatMap(row ->
                        why(
                                row.build(),
                                catalog.source(row).orElse(EntrySource.API),
                                catalog.launch(row).map(Launch::image).orElse(""))
                                .stream())
                .findFirst();
    }

    static Optional<String> why(PluginBuild build, PluginProgram program) {
        return why(build, program.source(), program.image());
    }

    private static Optional<String> why(PluginBuild build, EntrySource source, String image) {
        if (!image.isEmpty()) {
            return Optional.of(
                    build.label() + " runs in a container, which a rehearsal can’t start");
        }
        if (source.downloaded()) {
            return Optional.of(
                    build.label()
                            + " is downloaded from an image, and the server lets no other entry use that file");
        }
        return build.withoutSum()
                ? Optional.of(
                        build.label() + " has no sha256, which a rehearsal needs to register it")
                : Optional.empty();
    }
}
