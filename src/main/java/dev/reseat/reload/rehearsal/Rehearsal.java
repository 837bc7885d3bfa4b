package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.execute.PacedClock;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Finds out whether new builds of plugins start on every node, while the live mounts go on. Blocks.
public final class Rehearsal {
    private static final System.Logger LOG = System.getLogger(Rehearsal.class.getName());

    private final Cluster cluster;
    private final RunClock clock;
    private final Leftovers leftovers;
    private final Records records;
    private RehearsalResult result = RehearsalResult.NONE;

    /// Creates the record of a rehearsal or a trial.
    @FunctionalInterface
    public interface Records {
        /// Writes down what is about to be created.
        ///
        /// @throws JournalException if it can't be written; nothing may be sent then
        Journal.RunLog begin(ReloadPlan plan) throws JournalException;
    }

    public Rehearsal(
            Cluster cluster,
            NodeAddress address,
            RunClock clock,
            TemporaryMounts mounts,
            Records records) {
        this.records = records;
        this.cluster = cluster;

        this.clock = new PacedClock(clock, cluster.pacing());
        this.leftovers = new Leftovers(cluster, address, clock, mounts);
    }

    /// Returns why a rehearsal could harm live mounts on such a server, as a sentence. Empty if it can't.
    public static Optional<String> objection(ServerTraits traits) {
        return traits.rehearsable()
                ? Optional.empty()
                : Optional.of(
                        "You can’t rehearse on %s, because it could interrupt live mounts."
                                .formatted(traits.label()));
    }

    /// Returns the harm that asking the standbys first can't rule out, as a sentence. Empty if no standby runs plugins.
    public static Optional<String> risk(ClusterSnapshot now) {
        if (!now.traits().othersRunPlugins()
                || now.nodes().known().orElse(List.of()).stream().allMatch(Node::active)) {
            return Optional.empty();
        }
        return Optional.of(
                "If the running build writes or fails while it initializes, a rehearsal can make a standby restart all its plugins. On PostgreSQL storage, it usually does so with any build.");
    }

    /// Tries each new build of a plan on each node. It has no environment variables, because the catalog doesn't reveal them.
    ///
    /// @param hasVariables true if a build is known to have some; asked only about a build that didn't start
    /// @param publish receives the result so far after each change
    public RehearsalResult run(
            ReloadPlan plan,
            Predicate<PluginChange> hasVariables,
            Consumer<RehearsalResult> publish) {
        Part<List<Node>> read = cluster.readNodes();
        List<Node> listed = Leftovers.whole(read);
        Optional<String> obstacle =
                RehearsalLimits.unlistedNodes(read)
                        .or(() -> RehearsalLimits.unreadableNodes(cluster.traits(), listed));
        if (obstacle.isPresent()) {
            return result.leaving("Nothing was tried, because " + obstacle.get() + ".");
        }

        List<PlannedNode> nodes = leftovers.runningPlugins(listed);
        if (nodes.isEmpty()) {
            return result.leaving("Nothing was tried, because Reseat finds no active node.");
        }

        // Only standbys restart when a new mount doesn't start. The active node just refuses it.
        boolean alone = !cluster.traits().othersRunPlugins();
        List<PluginChange> changes = PluginChange.of(plan);
        for (PluginChange change : changes) {
            nodes.forEach(n -> result = result.with(new Finding(change, n, new Awaited())));
        }
        publish.accept(result);
        for (PluginChange change : changes) {
            BiConsumer<PlannedNode, Outcome> report =
                    (node, outcome) -> {
                        Outcome fair = allowForVariables(outcome, change, hasVariables);
                        result = result.with(new Finding(change, node, fair));
                        publish.accept(result);
                    };
            BuildRehearsal build =
                    new BuildRehearsal(
                            cluster, change, alone ? change.to() : change.from(), nodes, report);
            Optional<String> cannotBegin =
                    RehearsalLimits.cannotBegin(change, plan)
                            .or(() ->
                                    RehearsalLimits.limitedToken(
                                            plan, listed, cluster.readToken()));
            if (cannotBegin.isPresent()) {
                build.endAll(cannotBegin.get());
            } else if (build.prepare()) {
                tryOn(plan, change, build, nodes);
            }
        }
        publish.accept(result);
        return result;
    }

    /// A failed start says nothing about a build that needs environment variables, unless its file is at fault.
    private static Outcome allowForVariables(
            Outcome outcome, PluginChange change, Predicate<PluginChange> hasVariables) {
        if (outcome instanceof WouldFail(String words)
                && !StartText.aboutFile(words)
                && hasVariables.test(change)) {
            return CannotTell.WITHOUT_VARIABLES;
        }
        return outcome;
    }

    private void tryOn(
            ReloadPlan plan, PluginChange change, BuildRehearsal build, List<PlannedNode> nodes) {
        TemporaryMount mount =
                leftovers.named(TemporaryName.REHEARSAL, change, build.firstVersion());
        try {
            leftovers.note(mount);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "no note of a temporary mount", e);
            build.endAll("Reseat can’t write down what it would have to remove");
            return;
        }
        try (RehearsalLog log = new RehearsalLog(records, clock, plan, change, mount, nodes)) {
            TemporaryMountRequests requests = leftovers.requests(mount, nodes, log::requested);
            Optional<String> left;
            try {
                build.run(mount, requests);
            } finally {
                left = leftovers.afterRemoval(mount, requests.remove());
                left.ifPresent(why -> result = result.leaving(why));
            }
            requests.leftDown().forEach(build::firstBuildFailed);
            List<Finding> findings =
                    result.findings().stream().filter(f -> f.change().equals(change)).toList();
            for (Finding f : findings) {
                log.tried(f.node(), f.outcome());
                result = result.with(new Finding(change, f.node(), f.outcome(), log.run()));
            }
            List<Check> checks = StartText.checks(change, findings, cluster.traits());
            log.end(StartText.verdict(findings, checks, left.orElse("")));
        } catch (JournalException e) {
            leftovers.forget(mount);
            LOG.log(System.Logger.Level.WARNING, "a rehearsal could not be recorded", e);
            build.endAll("Reseat can’t record what it would change on the server");
        }
    }
}
