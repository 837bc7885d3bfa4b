package dev.reseat.reload.plan;

import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds what rules out a rehearsal: nodes that Reseat can't see, and catalog entries that it can't copy.
///
/// A rehearsal registers the program under another name, and the API refuses some
/// programs that a configuration may declare (observed with OpenBao 2.7.2).
public final class RehearsalLimits {
    private RehearsalLimits() {}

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
                                catalog.launch(row).map(LaunchSettings::image).orElse(""))
                                .stream())
                .findFirst();
    }

    public static Optional<String> why(PluginBuild build, PluginProgram program) {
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

    /// Returns why a rehearsal would start programs where Reseat can't see them, as a clause. Empty if it wouldn't.
    public static Optional<String> unreadableNodes(ServerTraits traits, List<Node> nodes) {
        boolean severalRunPlugins = traits.othersRunPlugins() && nodes.size() > 1;
        List<String> names = new ArrayList<>();
        for (Node node : nodes) {
            boolean runsPlugins = node.active() || traits.othersRunPlugins();
            boolean noRoute = node.unrouted() && !node.absent();
            boolean behindBalancer = node.way() == Node.Way.BALANCED && severalRunPlugins;
            if (runsPlugins && (noRoute || behindBalancer)) {
                names.add(node.name());
            }
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "it would also run on "
                                + Plurals.some(names)
                                + ", which Reseat can’t check from here");
    }
}
