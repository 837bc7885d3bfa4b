package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.ReleaseFolder;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds what rules out a rehearsal: nodes that Reseat can't see, catalog entries that it can't copy, and no build to begin with.
///
/// A rehearsal registers the program under another name, and the API refuses some
/// programs that a configuration may declare (observed with OpenBao 2.7.2).
public final class RehearsalLimits {
    /// The requests that try one build at one node and remove the temporary mount, rounded up.
    private static final int USES = 25;

    private RehearsalLimits() {}

    /// Says why nothing of a plan can be rehearsed on a server that could.
    static void check(ReloadPlan plan, Catalog catalog, Assessment now, CheckList found) {
        ClusterSnapshot snapshot = now.snapshot();
        List<Node> nodes = snapshot.nodes().known().orElse(List.of());
        List<PluginChange> changes = PluginChange.of(plan);
        if (!plan.traits().rehearsable() || changes.isEmpty()) {
            return;
        }
        Function<PluginChange, Optional<String>> uncopied = c -> why(c, catalog, plan.traits());
        Optional<String> ruledOut =
                unreadableNodes(plan.traits(), nodes).or(() -> ofAll(changes, uncopied));
        if (ruledOut.isPresent()) {
            found.note(Code.NO_REHEARSAL, sentence(ruledOut.get()));
        } else {
            ofAll(
                            changes,
                            c ->
                                    uncopied.apply(c)
                                            .or(() -> cannotBegin(c, plan))
                                            .or(() -> replaced(c, catalog, plan.traits())))
                    .or(() -> unlistedNodes(snapshot.nodes()))
                    .or(() -> failingFirstBuild(plan, now, _ -> List.of()))
                    .or(() -> limitedToken(plan, nodes, snapshot.token()))
                    .ifPresent(why -> found.note(Code.REHEARSAL_CANNOT_BEGIN, sentence(why)));
        }
    }

    /// Returns the first reason if every change has one.
    private static Optional<String> ofAll(
            List<PluginChange> changes, Function<PluginChange, Optional<String>> reason) {
        List<String> reasons = changes.stream().flatMap(c -> reason.apply(c).stream()).toList();
        return reasons.size() == changes.size()
                ? Optional.of(reasons.getFirst())
                : Optional.empty();
    }

    /// Turns one of the clauses here into a sentence.
    public static String sentence(String why) {
        return "You can’t rehearse this, because " + why + ".";
    }

    /// Returns why the temporary mount can't begin with the build that runs now, as a clause. It must where standbys run plugins.
    public static Optional<String> cannotBegin(PluginChange change, ReloadPlan plan) {
        if (!plan.traits().othersRunPlugins()) {
            return Optional.empty();
        }
        if (change.from().builtin()) {
            return Optional.of("the temporary mount would have to begin with a builtin");
        }
        if (!plan.traits().failed(change.from())) {
            return Optional.empty();
        }
        return plan.mounts().stream()
                .filter(m -> m.plugin().equals(change.plugin()) && change.from().equals(m.before()))
                .findFirst()
                .map(m -> m.path() + " is down on " + plan.nodes().getFirst().name());
    }

    /// Returns a clause if a temporary mount would begin with a build that is known to fail on a node.
    ///
    /// @param rehearsed finds the nodes on which the running build of a change has failed in a rehearsal
    public static Optional<String> failingFirstBuild(
            ReloadPlan plan, Assessment now, Function<PluginChange, List<PlannedNode>> rehearsed) {
        if (!plan.traits().othersRunPlugins()) {
            return Optional.empty();
        }
        for (PluginChange change : PluginChange.of(plan)) {
            List<String> nodes = new FirstBuild(change, now).failsOn(rehearsed.apply(change));
            if (!nodes.isEmpty() && cannotBegin(change, plan).isEmpty()) {
                return Optional.of(
                        "the temporary mount would begin with %s %s, which has failed on %s"
                                .formatted(
                                        change.plugin(),
                                        change.from().label(),
                                        Plurals.some(nodes)));
            }
        }
        return Optional.empty();
    }

    /// Returns why a token with limited uses can't try a build, as a clause.
    public static Optional<String> limitedToken(
            ReloadPlan plan, List<Node> nodes, Part<TokenFacts> token) {
        if (token.known().isEmpty() && plan.says(Code.TOKEN_USES_LIMITED)) {
            return Optional.of("Reseat couldn’t read how many uses your token has left");
        }
        int left = token.known().map(TokenFacts::usesLeft).orElse(0);
        if (left > 0 && plan.traits().othersRunPlugins() && nodes.size() > 1) {
            return Optional.of(
                    "it would also run on the standbys, which a token with limited uses can’t check");
        }
        return left > 0 && left < USES
                ? Optional.of("your token has too few uses left to remove the temporary mount")
                : Optional.empty();
    }

    private static Optional<String> replaced(
            PluginChange change, Catalog catalog, ServerTraits traits) {
        boolean registered =
                catalog.row(change.type(), change.plugin(), change.from().version())
                        .filter(row -> row.build().equals(change.from()))
                        .isPresent();
        return registered || !traits.othersRunPlugins()
                ? Optional.empty()
                : Optional.of(
                        "a rehearsal begins with the binary that runs now, and no catalog entry has its sha256");
    }

    /// Returns why a change can't be tried, as a clause. Empty if nothing that is known prevents it.
    private static Optional<String> why(PluginChange change, Catalog catalog, ServerTraits traits) {
        Stream<PluginBuild> copied =
                traits.othersRunPlugins()
                        ? Stream.of(change.to(), change.from())
                        : Stream.of(change.to());
        return copied.flatMap(build -> uncopied(change, build, catalog).stream()).findFirst();
    }

    /// Returns why the catalog entry of one build can't be copied, as a clause.
    public static Optional<String> uncopied(
            PluginChange change, PluginBuild build, Catalog catalog) {
        return catalog.row(change.type(), change.plugin(), build.version())
                .filter(row -> !row.builtin())
                .flatMap(row ->
                        why(
                                row.build(),
                                catalog.source(row).orElse(EntrySource.API),
                                catalog.launch(row).map(LaunchSettings::image).orElse(""),
                                ReleaseFolder.of(row, catalog)));
    }

    public static Optional<String> why(PluginBuild build, PluginProgram program) {
        return why(build, program.source(), program.image(), ReleaseFolder.in(program.command()));
    }

    private static Optional<String> why(
            PluginBuild build, EntrySource source, String image, Optional<ReleaseFolder> folder) {
        if (!image.isEmpty()) {
            return Optional.of(
                    build.label() + " runs in a container, which no copy of its entry can start");
        }
        if (source.downloaded()) {
            return Optional.of(
                    build.label()
                            + " is downloaded from an image, and the server lets no other entry use that file");
        }
        if (folder.isPresent()) {
            return Optional.of(
                    build.label()
                            + " is a signed release in a folder, which the server registers under no other name");
        }
        return build.withoutSum()
                ? Optional.of(build.label() + " has no sha256, which a copy of its entry needs")
                : Optional.empty();
    }

    /// Returns why the nodes on which a rehearsal would run are unknown, as a clause. Empty if their list is whole, or awaited.
    public static Optional<String> unlistedNodes(Part<List<Node>> nodes) {
        Optional<VaultFailure> why =
                switch (nodes) {
                    case Part.Partial<List<Node>> partial -> Optional.of(partial.why());
                    case Part.Unreadable<List<Node>> unread -> Optional.of(unread.why());
                    case Part.Known<List<Node>> _, Part.Awaited<List<Node>> _ -> Optional.empty();
                };
        return why.map(failure -> "the nodes can’t be listed (%s)".formatted(failure.brief()));
    }

    /// Returns why a rehearsal would start programs where Reseat can't see them, as a clause. Empty if it wouldn't.
    public static Optional<String> unreadableNodes(ServerTraits traits, List<Node> nodes) {
        boolean severalRunPlugins = traits.othersRunPlugins() && nodes.size() > 1;
        List<String> names = new ArrayList<>();
        for (Node node : nodes) {
            boolean runsPlugins = node.active() || traits.othersRunPlugins();
            boolean noRoute = node.unrouted() && !node.absent();
            boolean behindBalancer = node.way().mayBalance() && severalRunPlugins;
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
