package dev.reseat.reload;

import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An immutable plan as the user reviewed it: requests in order, affected mounts, and left-out mounts with the reason.
/// Running it never changes it.
///
/// @param mounts the rows of the run's cells
/// @param nodes the columns of the run's cells; if they take turns, in their usual order
/// @param steps the requests, in order
/// @param leftOut selected mounts that are not reloaded
/// @param interrupted mounts outside the plan that may share a process with a planned one, and then restart with it
/// @param checks what the user should read first
/// @param connections the database connections that it closes, as far as they could be listed
/// @param processes those that it ends, and that several mounts may share; empty in plans of earlier releases
/// @param followers the standbys that have no cells, but start its new builds by themselves; empty in plans of earlier releases
public record ReloadPlan(
        RunId id,
        Origin origin,
        ReloadChoice choice,
        List<PlannedMount> mounts,
        List<PlannedNode> nodes,
        List<Step> steps,
        List<LeftOut> leftOut,
        List<MountLocation> interrupted,
        List<Check> checks,
        List<PlannedConnection> connections,
        Reporting reporting,
        List<SharedProcess> processes,
        List<PlannedNode> followers) {
    /// The connection from which a plan was made, and the server's traits at that time.
    ///
    /// @param connection the user's name for the connection
    /// @param address the address connected to, without secrets
    /// @param cluster the name that the cluster has given itself; may be empty
    /// @param unlisted why the reload may reach nodes that the plan doesn't list; empty if it lists all
    /// @param by the server's name for the owner of the token; may be empty
    /// @param note what the user wrote for the report, such as a ticket; may be empty
    /// @param kubernetes null unless the cluster is reached through Kubernetes
    /// @param clusterId the server's `cluster_id`; empty if unknown, and in plans of earlier releases
    /// @param bastion the SSH host through which the cluster is reached; empty for none, and in plans of earlier releases
    /// @param nodeAddresses those at which its nodes reach each other; empty if unknown, and in plans of earlier releases
    /// @param continues set when the run starts; empty in plans of earlier releases
    public record Origin(
            Instant madeAt,
            String connection,
            String address,
            String cluster,
            Namespace namespace,
            ServerTraits traits,
            String unlisted,
            String by,
            String note,
            Tunnel.@Nullable Kubernetes kubernetes,
            String clusterId,
            String bastion,
            List<String> nodeAddresses,
            List<EarlierRun> continues) {
        public Site site() {
            String place = kubernetes == null ? "" : kubernetes.place();
            return new Site(clusterId, cluster, address, place, Set.copyOf(nodeAddresses));
        }
    }

    public ReloadPlan {
        mounts = List.copyOf(mounts);
        nodes = List.copyOf(nodes);
        steps = List.copyOf(steps);
        leftOut = List.copyOf(leftOut);
        interrupted = List.copyOf(interrupted);
        checks = List.copyOf(checks);
        connections = List.copyOf(connections);
        processes = List.copyOf(processes);
        followers = List.copyOf(followers);
    }

    /// Creates a plan on which no node reports.
    public ReloadPlan(
            RunId id,
            Origin origin,
            ReloadChoice choice,
            List<PlannedMount> mounts,
            List<PlannedNode> nodes,
            List<Step> steps,
            List<LeftOut> leftOut,
            List<MountLocation> interrupted,
            List<Check> checks,
            List<PlannedConnection> connections) {
        this(
                id,
                origin,
                choice,
                mounts,
                nodes,
                steps,
                leftOut,
                interrupted,
                checks,
                connections,
                Reporting.NONE,
                List.of(),
                List.of());
    }

    /// Creates a plan that closes no database connection.
    public ReloadPlan(
            RunId id,
            Origin origin,
            ReloadChoice choice,
            List<PlannedMount> mounts,
            List<PlannedNode> nodes,
            List<Step> steps,
            List<LeftOut> leftOut,
            List<MountLocation> interrupted,
            List<Check> checks) {
        this(id, origin, choice, mounts, nodes, steps, leftOut, interrupted, checks, List.of());
    }

    public ReloadPlan noted(String note) {
        return noted(note, origin.continues());
    }

    public ReloadPlan continuing(List<EarlierRun> runs) {
        return noted(origin.note(), runs);
    }

    private ReloadPlan noted(String note, List<EarlierRun> continues) {
        Origin o = origin;
        Origin noted =
                new Origin(
                        o.madeAt(),
                        o.connection(),
                        o.address(),
                        o.cluster(),
                        o.namespace(),
                        o.traits(),
                        o.unlisted(),
                        o.by(),
                        note.strip(),
                        o.kubernetes(),
                        o.clusterId(),
                        o.bastion(),
                        o.nodeAddresses(),
                        continues);
        return with(noted, checks);
    }

    public ReloadPlan with(Origin newOrigin, List<Check> newChecks) {
        return new ReloadPlan(
                id,
                newOrigin,
                choice,
                mounts,
                nodes,
                steps,
                leftOut,
                interrupted,
                newChecks,
                connections,
                reporting,
                processes,
                followers);
    }

    /// Returns a copy with the same mounts in other requests.
    public ReloadPlan divided(List<PlannedMount> ordered, List<Step> requests) {
        return new ReloadPlan(
                id,
                origin,
                choice,
                ordered,
                nodes,
                requests,
                leftOut,
                interrupted,
                checks,
                connections,
                reporting,
                processes,
                followers);
    }

    /// Returns a copy that ends these processes, and so interrupts their other mounts.
    public ReloadPlan ending(List<SharedProcess> shared) {
        return new ReloadPlan(
                id,
                origin,
                choice,
                mounts,
                nodes,
                steps,
                leftOut,
                shared.stream().flatMap(p -> p.others().stream()).distinct().sorted().toList(),
                checks,
                connections,
                reporting,
                shared,
                followers);
    }

    /// Returns a copy that goes on if reports are missing.
    public ReloadPlan acceptingMissingReports() {
        return new ReloadPlan(
                id,
                origin,
                choice,
                mounts,
                nodes,
                steps,
                leftOut,
                interrupted,
                checks,
                connections,
                new Reporting(reporting.mode(), reporting.raftIds(), false),
                processes,
                followers);
    }

    /// Returns a copy that goes on if mounts don't come back from the restart of its standbys.
    public ReloadPlan acceptingRestartDamage() {
        if (!spreadsToStandbys() || acceptsRestartDamage()) {
            return this;
        }
        Check accepted =
                new Check(
                        Check.Level.NOTE,
                        "You have accepted that mounts may stay down on the standbys after their restart.",
                        true,
                        null,
                        "",
                        Check.Code.STANDBY_MAY_RESTART,
                        List.of());
        return with(origin, Stream.concat(checks.stream(), Stream.of(accepted)).toList());
    }

    /// Returns true if it is sent only with that override.
    public boolean acceptsRestartDamage() {
        return checks.stream()
                .anyMatch(c -> c.fails() && c.code() == Check.Code.STANDBY_MAY_RESTART);
    }

    /// The indexes of the standbys that are probed after their reports. Only a standby that Reseat has reached has this role.
    public List<Integer> probedStandbys() {
        if (!reporting.applies() || says(Check.Code.TOKEN_USES_LIMITED)) {
            return List.of();
        }
        return IntStream.range(0, nodes.size())
                .filter(n -> nodes.get(n).role() == NodeRole.PERFORMANCE_STANDBY)
                .boxed()
                .toList();
    }

    /// Returns true if a step goes to a probed standby, which passes it on. A probe there says nothing about the active node.
    public boolean goesThroughProbedStandby(Step step) {
        return probedStandbys().stream().anyMatch(n -> nodes.get(n).asked().equals(step.asked()));
    }

    public ServerTraits traits() {
        return origin.traits();
    }

    /// The plugins of its mounts, each once.
    public List<String> plugins() {
        return mounts.stream().map(PlannedMount::plugin).distinct().toList();
    }

    /// Returns true if it reloads nothing, but makes another node active.
    public boolean stepsDown() {
        return choice.target() instanceof ReloadTarget.ActiveNode;
    }

    /// Returns true if the plan or its checks differ with the plugins that database connections use.
    public boolean dependsOnConnections() {
        return switch (choice.target()) {
            case ReloadTarget.ActiveNode _, ReloadTarget.Connections _ -> true;
            case ReloadTarget.CatalogEntry entry -> entry.type() == PluginType.DATABASE;
            case ReloadTarget.OfPlugin _, ReloadTarget.OfMounts _, ReloadTarget.Rehearsal _ ->
                    mounts.stream().anyMatch(m -> m.plugin().equals(Databases.ENGINE));
        };
    }

    /// Returns true if it reloads no mounts, but changes the catalog or database connections.
    public boolean changesSettings() {
        return switch (choice.target()) {
            case ReloadTarget.CatalogEntry _, ReloadTarget.Connections _ -> true;
            case ReloadTarget.OfMounts _,
                    ReloadTarget.OfPlugin _,
                    ReloadTarget.ActiveNode _,
                    ReloadTarget.Rehearsal _ ->
                    false;
        };
    }

    /// Returns true if its results are about the active node, whichever that is, because standbys run no plugins.
    public boolean followsActive() {
        return switch (choice.target()) {
            case ReloadTarget.OfMounts _, ReloadTarget.OfPlugin _, ReloadTarget.Rehearsal _ ->
                    !traits().othersRunPlugins();
            case ReloadTarget.ActiveNode _,
                    ReloadTarget.CatalogEntry _,
                    ReloadTarget.Connections _ ->
                    false;
        };
    }

    /// Returns true if it reloads nothing, but tries a new version at a temporary mount. Such a plan has no steps.
    public boolean rehearses() {
        return choice.target() instanceof ReloadTarget.Rehearsal;
    }

    /// Returns true if every node of the cluster carries out its requests.
    public boolean everywhere() {
        return choice.scope() == ReloadScope.GLOBAL
                && traits().othersRunPlugins()
                && traits().globalScope() == ServerTraits.GlobalScope.EVERY_NODE;
    }

    /// Returns true if it takes all running nodes one after the other, in place of a global reload. Any other list of nodes is
    /// a repair.
    public boolean walksAllNodes() {
        return choice.nodeByNode() && says(Check.Code.RELOADS_ALL_NODES);
    }

    /// Returns true if it reloads every running node, globally or node by node.
    public boolean clusterWide() {
        return everywhere() || walksAllNodes();
    }

    /// Returns true if it reloads chosen nodes, and may leave others as they are.
    public boolean atChosenNodes() {
        return !choice.nodes().isEmpty() && !walksAllNodes();
    }

    /// Returns true if a standby that can't start one of its plugins restarts all others too.
    public boolean mayRestartStandbys() {
        return spreads() || (everywhere() && traits().hazards().failureRestartsNode());
    }

    /// Returns true if its new builds start on standbys that get no request, whatever its scope.
    public boolean spreads() {
        return !followers.isEmpty()
                || (traits().changeRestartsStandbys() && changesBuilds(mounts, steps));
    }

    /// Returns true if the parts of a plan give a mount another version or build.
    public static boolean changesBuilds(List<PlannedMount> mounts, List<Step> steps) {
        return mounts.stream().anyMatch(PlannedMount::changes)
                || steps.stream().anyMatch(Step.SetVersion.class::isInstance);
    }

    /// Lists the nodes that start its builds: its own, and then the followers.
    public List<PlannedNode> reached() {
        return Stream.concat(nodes.stream(), followers.stream()).toList();
    }

    /// Returns true if it spreads, and standbys run plugins that it may reach.
    public boolean spreadsToStandbys() {
        return spreads()
                && traits().othersRunPlugins()
                && (!origin.unlisted().isEmpty()
                        || reached().stream().anyMatch(n -> n.role() != NodeRole.ACTIVE));
    }

    /// Returns true if a build that doesn't start on a standby lets a write crash that node.
    public boolean canCrashStandbys() {
        return traits().reloadCanCrashStandby() || spreadsToStandbys();
    }

    /// Returns true if two plans have the same requests and messages. Ignores their IDs and when they were made.
    public boolean doesTheSameAs(ReloadPlan other) {
        return choice.equals(other.choice)
                && mounts.equals(other.mounts)
                && nodes.equals(other.nodes)
                && followers.equals(other.followers)
                && steps.equals(other.steps)
                && leftOut.equals(other.leftOut)
                && interrupted.equals(other.interrupted)
                && checks.equals(other.checks)
                && connections.equals(other.connections);
    }

    /// Returns true if it has something to do, and no check stops it.
    public boolean sendable() {
        return (!steps.isEmpty() || keepsEntry())
                && checks.stream().noneMatch(c -> c.level() == Check.Level.STOP);
    }

    /// Returns true for a registration of what the catalog has already. It has no step, and its run is only recorded.
    public boolean keepsEntry() {
        return choice.target() instanceof ReloadTarget.CatalogEntry entry && entry.unchanged();
    }

    /// Returns true if something that it starts or restarts is known to fail, so that the user has to override this.
    public boolean fails() {
        return checks.stream().anyMatch(Check::fails);
    }

    /// The checks that tell of earlier failures of the versions that it starts.
    public List<Check> failedBefore() {
        return checks.stream().filter(c -> c.code() == Check.Code.FAILED_BEFORE).toList();
    }

    /// Returns true if a version that it starts is known to fail, or has failed lately.
    public boolean alarming() {
        return checks.stream().anyMatch(Check::alarming);
    }

    /// The checks that name nodes which the reload reaches and Reseat can't see. The user has to accept them.
    public List<Check> unseenNodeChecks() {
        return checks.stream().filter(c -> c.code() == Check.Code.UNSEEN_NODES).toList();
    }

    public boolean announcesTrial() {
        return checks.stream().anyMatch(Check::announcesTrial);
    }

    public boolean says(Check.Code code) {
        return checks.stream().anyMatch(c -> c.code() == code);
    }

    /// The checks that still hold after a good reload.
    public List<Check> lasting() {
        return checks.stream().filter(Check::lasts).toList();
    }

    /// Returns true if its requests restart plugins on all nodes, whether the user asked for that or not.
    public boolean reachesAll() {
        return traits().othersRunPlugins()
                && (spreads()
                        || walksAllNodes()
                        || (choice.scope() == ReloadScope.GLOBAL && traits().offersGlobal()));
    }

    /// Returns true if a test read has to work again on a node. A way back must reach all its mounts, whatever makes a read fail.
    public boolean needsAgain(TestRead read, PlannedNode node) {
        EarlierRun run = lastToLose(read).orElse(null);
        if (run == null || choice.goesBack()) {
            return false;
        }
        // A standby that has become active answers by itself.
        boolean forwards =
                node.role() != NodeRole.ACTIVE
                        && run.excuses(read, node, EarlierRun.Excuse.FORWARDED);
        return !forwards && !run.excuses(read, node, EarlierRun.Excuse.FAILED);
    }

    /// Returns true if an earlier run has asked the user for a test read, because its token was denied it on this node.
    public boolean askedByHand(TestRead read, PlannedNode node) {
        return lastToLose(read)
                .filter(run -> run.excuses(read, node, EarlierRun.Excuse.DENIED))
                .isPresent();
    }

    private Optional<EarlierRun> lastToLose(TestRead read) {
        return origin.continues().reversed().stream()
                .filter(run -> run.lostReads().contains(read))
                .findFirst();
    }

    /// Returns true if an earlier reload has caused the denial of a test read.
    public boolean deniedByReload(TestRead read) {
        return origin.continues().stream().anyMatch(run -> run.deniedReads().contains(read));
    }

    /// The indexes of all mounts.
    public List<Integer> allMounts() {
        return IntStream.range(0, mounts.size()).boxed().toList();
    }

    /// Adds the plan's namespace to the path of one of its mounts.
    public MountLocation locate(PlannedMount mount) {
        return new MountLocation(origin.namespace(), mount.path());
    }

    /// The version that a mount must be set to when a step begins.
    public String versionAt(Step step, PlannedMount mount) {
        String set = choice.version();
        return set != null && step instanceof Step.Reload && !choice.changesPin(mount.pinned())
                ? set
                : mount.configuredVersion();
    }

    /// The version that a mount's plugin must be pinned to when a step begins; empty for none.
    public String pinAt(Step step, PlannedMount mount) {
        return step instanceof Step.Reload ? choice.pinAfter(mount.pinned()) : mount.pinned();
    }

    /// The version that a mount starts next, before the plan changes anything.
    public static String startsBefore(PlannedMount mount) {
        return mount.pinned().isEmpty() || mount.overridesPin()
                ? mount.configuredVersion()
                : mount.pinned();
    }

    /// The version that a mount starts next, once the plan has set it.
    public String startsAfter(PlannedMount mount) {
        return startsAfter(choice, mount);
    }

    private static String startsAfter(ReloadChoice choice, PlannedMount mount) {
        if (choice.changesPin(mount.pinned())) {
            String pin = choice.pinAfter(mount.pinned());
            return pin.isEmpty() ? mount.configuredVersion() : pin;
        }
        return Objects.requireNonNullElse(choice.version(), startsBefore(mount));
    }

    /// The build that a choice starts on a mount. It has no sha256 if the catalog doesn't tell.
    public static PluginBuild starts(ReloadChoice choice, PlannedMount mount) {
        return switch (mount.expectation()) {
            case ExpectedBuild.Changes(var to) -> to;
            case ExpectedBuild.SameBinary(var same) -> same;
            case ExpectedBuild.Builtin(var builtin) -> builtin;
            case ExpectedBuild.Unknown _ -> new PluginBuild(startsAfter(choice, mount), "");
        };
    }

    /// Index of the node that gets the step's request; -1 if that node has no column.
    public int askedNode(Step step) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).asked().equals(step.asked())) {
                return i;
            }
        }
        return -1;
    }
}
