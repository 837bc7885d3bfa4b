package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.StartEvidence;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.SharedFiles;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Creates a plan from a choice and one snapshot. The same input gives the same plan, except for id and time.
public final class Planner {
    private final InstantSource clock;
    private final Function<MountPath, Optional<TestRead>> testReads;
    private final Function<ReloadPlan, StartEvidence> evidence;

    /// Name and address of the connection.
    ///
    /// @param name the user's name for it
    /// @param readOnly true if it sends no request that changes the server
    /// @param entry the address through which the cluster is read now
    /// @param tunnel null if the cluster is reached directly
    /// @param clusterId empty if unknown
    public record Destination(
            String name,
            NodeAddress address,
            boolean readOnly,
            NodeAddress entry,
            @Nullable Tunnel tunnel,
            String clusterId) {}

    /// @param testReads the reads that the user named for mounts
    /// @param evidence what is known about a plan beyond its snapshot
    public Planner(
            InstantSource clock,
            Function<MountPath, Optional<TestRead>> testReads,
            Function<ReloadPlan, StartEvidence> evidence) {
        this.clock = clock;
        this.testReads = testReads;
        this.evidence = evidence;
    }

    /// Creates the plan. Never fails: problems become checks or left-out mounts of the plan.
    public ReloadPlan plan(Assessment assessment, ReloadChoice wanted, Destination connection) {
        ClusterSnapshot snapshot = assessment.snapshot();
        ServerTraits traits = snapshot.traits();
        List<LeftOut> leftOut = new ArrayList<>();
        List<Assessed> chosen = chosen(assessment, wanted.target(), leftOut);
        if (wanted.target() instanceof ReloadTarget.OfPlugin named
                && hasNamesake(named, chosen, traits)) {
            List<Assessed> own =
                    chosen.stream().filter(a -> a.mount().path().type() == named.type()).toList();
            return plan(assessment, listing(wanted, own), connection);
        }
        ReloadChoice choice = withoutNeedlessVersion(wanted, chosen);
        List<PlannedMount> mounts = new ArrayList<>();
        List<PlannedNode> nodes =
                new ArrayList<>(ExpectedNodes.of(snapshot, choice, connection.entry()));
        NodeBuilds builds = new NodeBuilds(snapshot);

        MissedMoves moves = snapshot.external().missedMoves();
        Optional<Part<Catalog>> aimed = catalogAfterPinning(snapshot, choice, chosen);
        for (Assessed a : chosen) {
            NextStart next =
                    aimed.isEmpty()
                            ? a.next()
                            : NextStart.of(aimedAt(a.mount(), choice), aimed.get());
            String pinned = pin(snapshot, a.mount());
            Optional<String> why =
                    a.mount().overridesPin() && choice.pinning() != ReloadChoice.Pinning.KEEP
                            ? Optional.of("It overrides the pin of its plugin.")
                            : cannotBeReloaded(a.mount(), next, choice.target(), traits)
                                    .or(() -> unknownPath(a, moves, choice, nodes));
            if (why.isPresent()) {
                leftOut.add(new LeftOut(a.mount().path(), why.get()));
            } else {
                Mount m = a.mount();
                mounts.add(
                        planned(
                                m,
                                builds.at(nodes.getFirst(), m),
                                next,
                                pinned,
                                assessment.files()));
                if (choice.nodeByNode()) {
                    nodes.replaceAll(n -> builds.needsRestart(n, m, next) ? n.restarted() : n);
                }
            }
        }
        if (!choice.nodes().isEmpty() && mounts.stream().anyMatch(PlannedMount::changes)) {
            nodes.replaceAll(n -> ExpectedNodes.forChange(n, traits));
        }
        ConnectionPlanner databases = new ConnectionPlanner(assessment);
        List<PlannedConnection> connections = databases.connections(choice.target(), mounts);
        FailureChecks failures = new FailureChecks(assessment, choice, mounts, connections);
        List<MountPath> canaries = failures.canaries();
        Map<MountPath, Set<NodeAddress>> first =
                new DownOnStandbys(assessment).first(choice, mounts);
        boolean twoOrders = !first.isEmpty() && first.size() < mounts.size();
        if ((!canaries.isEmpty() || twoOrders) && canBeListed(choice, chosen, traits)) {
            // One request by name has no canary, and takes the nodes in one order.
            return plan(assessment, listing(wanted, chosen), connection);
        }
        Set<MountPath> unfinished = Set.of();
        if (traits.nodesTakeTurns() && choice.nodeByNode()) {
            nodes.sort(failures.failedStandbysFirst());
            unfinished = builds.unfinished(mounts, nodes);
        }
        Set<MountPath> lost = lost(assessment, chosen);
        StepSplitter.Cut cut =
                StepSplitter.cut(
                        mounts,
                        new StepSplitter.Order(canaries, unfinished, Set.of(), first, lost),
                        choice,
                        traits,
                        nodes,
                        snapshot.namespace());

        boolean changes = ReloadPlan.changesBuilds(mounts, cut.steps());
        boolean reachesOthers =
                choice.scope() == ReloadScope.GLOBAL
                        || (changes && traits.changeRestartsStandbys());
        ReloadPlan bare =
                new ReloadPlan(
                        RunId.fresh(),
                        new ReloadPlan.Origin(
                                clock.instant(),
                                connection.name(),
                                connection.address().value(),
                                snapshot.clusterName(),
                                snapshot.namespace(),
                                traits,
                                reachesOthers ? ExpectedNodes.unlisted(snapshot) : "",
                                snapshot.token().known().map(TokenFacts::displayName).orElse(""),
                                "",
                                connection.tunnel() instanceof Tunnel.Kubernetes pods ? pods : null,
                                connection.clusterId(),
                                connection.tunnel() instanceof Tunnel.Ssh ssh ? ssh.bastion() : "",
                                List.copyOf(snapshot.nodeAddresses()),
                                List.of()),
                        choice,
                        cut.mounts(),
                        nodes,
                        choice.target() instanceof ReloadTarget.Connections move
                                ? databases.steps(move, connections, nodes.getFirst().asked())
                                : cut.steps(),
                        leftOut,
                        List.of(),
                        List.of(),
                        connections,
                        new ReportChecks(snapshot, nodes).reporting(choice.scope()),
                        List.of(),
                        changes ? ExpectedNodes.followers(snapshot, nodes) : List.of());
        SharedProcesses processes = new SharedProcesses(assessment, bare);
        StrandedMounts stranded =
                new StrandedMounts(assessment, bare, processes, evidence.apply(bare));
        Set<MountPath> together = stranded.together(bare);
        if (!together.isEmpty()) {
            StepSplitter.Order order =
                    new StepSplitter.Order(canaries, unfinished, together, first, lost);
            cut = StepSplitter.cut(mounts, order, choice, traits, nodes, snapshot.namespace());
            bare = bare.divided(cut.mounts(), cut.steps());
        }
        ReloadPlan located = bare.ending(processes.with(assessment.failures()));
        List<Check> checks =
                connection.readOnly()
                        ? List.of(
                                new Check(
                                        Check.Level.STOP,
                                        Check.Code.READ_ONLY,
                                        "This connection is read-only."))
                        : new PlanChecks(
                                        assessment,
                                        located,
                                        clock.instant(),
                                        evidence.apply(located),
                                        failures,
                                        stranded)
                                .all();
        return located.with(located.origin(), checks);
    }

    /// Finds the mounts that are down on all nodes with a version that can't start. They have nothing to lose by an early setting, and
    /// a standby that restarts then brings them all back.
    private static Set<MountPath> lost(Assessment now, List<Assessed> chosen) {
        Map<NextStart, Boolean> gone = new HashMap<>();
        return chosen.stream()
                .filter(a -> a.state() instanceof MountState.Down down && down.everywhere())
                .filter(a ->
                        gone.computeIfAbsent(
                                a.next(),
                                next ->
                                        next instanceof NextStart.NoRow
                                                || now.files().doubt(next).isPresent()))
                .map(a -> a.mount().path())
                .collect(Collectors.toSet());
    }

    /// Returns true if a request by name would also reload a plugin of the other type, and a list can avoid that.
    private static boolean hasNamesake(
            ReloadTarget.OfPlugin named, List<Assessed> byName, ServerTraits traits) {
        return byName.stream().anyMatch(a -> a.mount().path().type() != named.type())
                && (named.type() != PluginType.AUTH || traits.authByPath());
    }

    private static boolean canBeListed(
            ReloadChoice choice, List<Assessed> chosen, ServerTraits traits) {
        return choice.target() instanceof ReloadTarget.OfPlugin
                && chosen.size() > 1
                && chosen.stream().allMatch(a -> reloads(a, traits));
    }

    private static ReloadChoice listing(ReloadChoice byName, List<Assessed> mounts) {
        return new ReloadChoice(
                new ReloadTarget.OfMounts(mounts.stream().map(a -> a.mount().path()).toList()),
                byName.scope(),
                byName.pace(),
                byName.nodes(),
                byName.version(),
                byName.byBatch(),
                byName.pinning(),
                byName.earlier(),
                byName.globalForSilence());
    }

    private PlannedMount planned(
            Mount mount,
            @Nullable PluginBuild running,
            NextStart next,
            String pinned,
            SharedFiles files) {
        Optional<Plugin> rival =
                next instanceof NextStart.Row(Plugin row, _)
                        ? files.rivals(row).stream().findFirst()
                        : Optional.empty();
        return new PlannedMount(
                mount.path(),
                mount.plugin(),
                running,
                mount.configuredVersion(),
                ExpectedBuild.of(running, next),
                mount.accessor(),
                pinned,
                mount.overridesPin(),
                testReads.apply(mount.path()).orElse(null),
                rival.map(Plugin::build).orElse(null));
    }

    private static Mount aimedAt(Mount mount, ReloadChoice choice) {
        return choice.version() == null ? mount : mount.setTo(choice.version());
    }

    /// The catalog with the pins that the plan sets. Empty if it changes no version.
    private static Optional<Part<Catalog>> catalogAfterPinning(
            ClusterSnapshot snapshot, ReloadChoice choice, List<Assessed> chosen) {
        if (!choice.changesVersions()) {
            return Optional.empty();
        }
        Map<Catalog.Pin, String> after = new LinkedHashMap<>();
        for (Assessed a : chosen) {
            String pinned = pin(snapshot, a.mount());
            after.put(
                    new Catalog.Pin(a.mount().path().type(), a.mount().plugin(), pinned),
                    choice.pinAfter(pinned));
        }
        return Optional.of(snapshot.catalog().map(c -> c.withPins(after)));
    }

    private static List<Assessed> chosen(
            Assessment assessment, ReloadTarget target, List<LeftOut> leftOut) {
        return switch (target) {
            case ReloadTarget.OfPlugin p ->
                    assessment.mounts().stream()
                            .filter(a -> a.mount().plugin().equals(p.name()))
                            .toList();
            case ReloadTarget.OfMounts m -> {
                List<Assessed> found = new ArrayList<>();
                for (MountPath path : new LinkedHashSet<>(m.mounts())) {
                    Optional<Assessed> mount = assessment.mount(path);
                    if (mount.isPresent()) {
                        found.add(mount.get());
                    } else {
                        leftOut.add(
                                new LeftOut(path, "This mount no longer exists or can’t be read."));
                    }
                }
                yield found;
            }
            case ReloadTarget.ActiveNode _,
                    ReloadTarget.Rehearsal _,
                    ReloadTarget.CatalogEntry _,
                    ReloadTarget.Connections _ ->
                    List.of();
        };
    }

    private static String pin(ClusterSnapshot snapshot, Mount mount) {
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.pin(mount))
                .map(Catalog.Pin::version)
                .orElse("");
    }

    /// Returns true if a plan for selected mounts includes a mount.
    public static boolean reloads(Assessed mount, ServerTraits traits) {
        ReloadTarget selected = new ReloadTarget.OfMounts(List.of(mount.mount().path()));
        return cannotBeReloaded(mount.mount(), mount.next(), selected, traits).isEmpty();
    }

    private static Optional<String> cannotBeReloaded(
            Mount mount, NextStart next, ReloadTarget target, ServerTraits traits) {
        if (mount.singleton()) {
            return Optional.of("System mount. It can’t be reloaded.");
        }
        if (target instanceof ReloadTarget.OfPlugin) {
            return Optional.empty();
        }
        // Both " foo/" and "foo/" can be mounts, and a list with the first reloads the second
        // (tested on OpenBao 2.6.1 and 2.7.2).
        if (Character.isWhitespace(mount.path().value().charAt(0))) {
            return Optional.of(
                    "Its path starts with a space, which the server ignores, so another mount would be"
                            + " reloaded. Reload by plugin instead.");
        }
        if (mount.path().isAuth() && !traits.authByPath()) {
            return Optional.of(
                    "This server reports success for auth mounts without reloading them. Reload by plugin instead.");
        }
        if (next instanceof NextStart.NoRow n) {
            return Optional.of(
                    n.missing() + " isn’t in the catalog, so a reload would take this mount down.");
        }
        return Optional.empty();
    }

    /// Leaves a mount out of a list if a node of the plan doesn't know its path.
    private static Optional<String> unknownPath(
            Assessed mount, MissedMoves moves, ReloadChoice choice, List<PlannedNode> nodes) {
        boolean reached =
                nodes.stream()
                        .map(PlannedNode::name)
                        .anyMatch(moves.of(mount.location())::contains);
        return reached && choice.target() instanceof ReloadTarget.OfMounts
                ? moves.sentence(mount.location())
                : Optional.empty();
    }

    /// Drops the version from a choice that moves nothing. Its mounts reach that version through `latest`, or only restart with it.
    private static ReloadChoice withoutNeedlessVersion(ReloadChoice choice, List<Assessed> chosen) {
        String version = choice.version();
        if (version == null || chosen.isEmpty()) {
            return choice;
        }
        boolean follow =
                chosen.stream().allMatch(a -> a.mount().followsLatest() && starts(a, version));
        boolean restart =
                choice.earlier().isEmpty()
                        && choice.pinning() == ReloadChoice.Pinning.KEEP
                        && chosen.stream()
                                .allMatch(a -> starts(a, version) && runsWell(a, version));
        return follow || restart ? choice.withoutVersion() : choice;
    }

    private static boolean starts(Assessed mount, String version) {
        return mount.next() instanceof NextStart.Row(var row, _)
                && row.build().version().equals(version);
    }

    /// A version that was registered again with another binary needs a reload, but no move.
    private static boolean runsWell(Assessed mount, String version) {
        PluginBuild running = mount.mount().running();
        return running != null
                && running.version().equals(version)
                && (mount.state() instanceof MountState.InOrder
                        || mount.state() instanceof MountState.NeedsReload);
    }
}
