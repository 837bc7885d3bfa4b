package dev.reseat.reload.rehearsal;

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
import dev.reseat.reload.rehearsal.StartText.Kind;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds out whether new builds of plugins start on every node, while the live mounts go on. Blocks.
public final class Rehearsal {
    private static final System.Logger LOG = System.getLogger(Rehearsal.class.getName());

    private final Cluster cluster;
    private final NodeAddress address;
    private final RunClock clock;
    private final TemporaryMounts mounts;
    private final Records records;
    private RehearsalResult result = RehearsalResult.NONE;

    /// Creates the record of a rehearsal.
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
        this.address = address;
        this.clock = new PacedClock(clock, cluster.pacing());
        this.mounts = mounts;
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

    /// Tries each new build of a plan on each node. The trial has no environment variables, because the catalog doesn't reveal them.
    ///
    /// @param hasVariables true if a build is known to have some; asked only about a build that didn't start
    /// @param publish receives the result so far after each change
    public RehearsalResult run(
            ReloadPlan plan,
            Predicate<PluginChange> hasVariables,
            Consumer<RehearsalResult> publish) {
        return run(plan, PluginChange.of(plan), Kind.REHEARSAL, hasVariables, publish);
    }

    /// Tries a build before its plan changes anything. Fails only for causes that the reload would meet too.
    public RehearsalResult tryFirst(ReloadPlan plan, Trial trial) {
        return trial.rehearses()
                ? run(plan, List.of(trial.change()), Kind.FIRST_TRIAL, _ -> true, _ -> {})
                : askStandbys(plan, trial);
    }

    private RehearsalResult run(
            ReloadPlan plan,
            List<PluginChange> changes,
            Kind kind,
            Predicate<PluginChange> hasVariables,
            Consumer<RehearsalResult> publish) {
        Part<List<Node>> read = cluster.readNodes();
        // A stopped standby keeps no trial from the only node that runs.
        List<Node> listed =
                whole(read).stream()
                        .filter(node -> kind == Kind.REHEARSAL || !node.absent())
                        .toList();
        Optional<String> obstacle =
                RehearsalLimits.unlistedNodes(read)
                        .or(() -> RehearsalLimits.unreadableNodes(cluster.traits(), listed));
        if (obstacle.isPresent()) {
            return result.leaving("Nothing was tried, because " + obstacle.get() + ".");
        }

        List<PlannedNode> nodes = nodes(listed);
        if (kind == Kind.FIRST_TRIAL && nodes.size() > 1) {
            return result.leaving("Nothing was tried, because a standby runs plugins by now.");
        }
        if (nodes.isEmpty()) {
            return result.leaving("Nothing was tried, because Reseat finds no active node.");
        }
        // Only standbys restart when a new mount doesn't start. The active node just refuses it.
        boolean alone = kind == Kind.FIRST_TRIAL || !cluster.traits().othersRunPlugins();
        for (PluginChange change : changes) {
            nodes.forEach(n -> result = result.with(new Finding(change, n, new Awaited())));
        }
        publish.accept(result);
        for (PluginChange change : changes) {
            BiConsumer<PlannedNode, Outcome> report =
                    (node, outcome) -> {
                        Outcome fair = allowForVariables(outcome, change, kind, hasVariables);
                        result = result.with(new Finding(change, node, fair));
                        publish.accept(result);
                    };
            BuildRehearsal trial =
                    new BuildRehearsal(
                            cluster, change, alone ? change.to() : change.from(), nodes, report);
            Optional<String> cannotBegin =
                    (alone ? Optional.<String>empty() : RehearsalLimits.cannotBegin(change, plan))
                            .or(() ->
                                    RehearsalLimits.limitedToken(
                                            plan, listed, cluster.readToken()));
            if (cannotBegin.isPresent()) {
                trial.endAll(cannotBegin.get());
            } else if (trial.prepare()) {
                tryOn(plan, change, trial, nodes, kind);
            }
        }
        publish.accept(result);
        return result;
    }

    /// A failed start says nothing about a build that needs environment variables, unless its file is at fault.
    private static Outcome allowForVariables(
            Outcome outcome, PluginChange change, Kind kind, Predicate<PluginChange> hasVariables) {
        if (outcome instanceof WouldFail(String words)
                && !(kind == Kind.REHEARSAL
                        ? StartText.aboutFile(words)
                        : StartText.faultOfFile(words))
                && hasVariables.test(change)) {
            return CannotTell.WITHOUT_VARIABLES;
        }
        return outcome;
    }

    private TemporaryMount mount(String name, PluginChange change, String firstVersion) {
        return new TemporaryMount(
                name,
                address,
                TemporaryMount.nameOf(cluster),
                cluster.namespace(),
                change.type(),
                firstVersion,
                change.to().version());
    }

    private void tryOn(
            ReloadPlan plan,
            PluginChange change,
            BuildRehearsal trial,
            List<PlannedNode> nodes,
            Kind kind) {
        TemporaryMount mount = mount(TemporaryMount.newName(), change, trial.firstVersion());
        try {
            mounts.add(mount);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "no note of a temporary mount", e);
            trial.endAll("Reseat can’t write down what it would have to remove");
            return;
        }
        try (RehearsalLog log = new RehearsalLog(records, clock, plan, change, mount, nodes)) {
            TemporaryMountRequests requests =
                    new TemporaryMountRequests(cluster, clock, mount, nodes, log::requested);
            String left;
            try {
                trial.run(mount, requests);
            } finally {
                left = remove(mount, requests);
            }
            requests.leftDown().forEach(trial::firstBuildFailed);
            List<Finding> trials =
                    result.findings().stream().filter(t -> t.change().equals(change)).toList();
            for (Finding t : trials) {
                log.tried(t.node(), t.outcome());
                result = result.with(new Finding(change, t.node(), t.outcome(), log.run()));
            }
            log.end(StartText.verdict(change, trials, cluster.traits(), kind, left));
        } catch (JournalException e) {
            mounts.remove(mount);
            LOG.log(System.Logger.Level.WARNING, "a rehearsal could not be recorded", e);
            trial.endAll("Reseat can’t record what it would change on the server");
        }
    }

    private RehearsalResult askStandbys(ReloadPlan plan, Trial trial) {
        PluginChange change = trial.change();
        TemporaryMount mount =
                mount(TemporaryMount.newQuestionName(), change, change.to().version());
        StandbyQuestion question = new StandbyQuestion(cluster, trial, mount);
        List<PlannedNode> standbys = question.findRedirecting();
        if (!standbys.isEmpty()) {
            try {
                mounts.add(mount);
                ask(plan, question, mount, standbys);
            } catch (IOException | JournalException e) {
                mounts.remove(mount);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a question to standbys could not be recorded",
                        e);
            }
        }
        return new RehearsalResult(question.findings(), result.left());
    }

    private void ask(
            ReloadPlan plan,
            StandbyQuestion question,
            TemporaryMount mount,
            List<PlannedNode> standbys)
            throws JournalException {
        List<PlannedNode> nodes = withActive(plan.nodes());
        PluginChange change = question.change();
        try (RehearsalLog log = new RehearsalLog(records, clock, plan, change, mount, nodes)) {
            Map<PlannedNode, Answer> answers = question.ask(standbys);
            answers.forEach((standby, answer) ->
                    log.requested(standby.asked(), question.request(), answer));
            if (answers.values().stream().anyMatch(StandbyQuestion::mayHaveSaved)) {
                removeSaved(mount, answers, log);
            } else {
                mounts.remove(mount);
            }
            question.findings().forEach(t -> log.tried(t.node(), t.outcome()));
            log.end(
                    StartText.verdict(
                            change,
                            question.findings(),
                            cluster.traits(),
                            Kind.FIRST_TRIAL,
                            result.left()));
        }
    }

    /// A record needs the active node, which a plan for some standbys lacks.
    private List<PlannedNode> withActive(List<PlannedNode> planned) {
        if (planned.stream().anyMatch(node -> node.role() == NodeRole.ACTIVE)) {
            return planned;
        }
        Stream<PlannedNode> active =
                whole(cluster.readNodes()).stream().filter(Node::active).map(PlannedNode::of);
        return Stream.concat(active, planned.stream()).toList();
    }

    /// Removes the mount that a question has made, usually because its standby has just become active.
    private void removeSaved(
            TemporaryMount mount, Map<PlannedNode, Answer> answers, RehearsalLog log) {
        List<PlannedNode> nodes = nodes(whole(cluster.readNodes()));
        if (nodes.stream().noneMatch(node -> node.role() == NodeRole.ACTIVE)) {
            result =
                    result.leaving(
                            "Reseat finds no active node, and will remove %s when it next connects."
                                    .formatted(mount.path()));
            return;
        }
        TemporaryMountRequests requests =
                new TemporaryMountRequests(cluster, clock, mount, nodes, log::requested);
        answers.forEach((standby, answer) -> {
            if (requests.savedOnlyAtStandby(answer)) {
                requests.unmountAt(standby);
            } else if (requests.madeBy(answer)) {
                requests.awaitStarted(nodes);
            }
        });
        if (answers.values().stream().anyMatch(Answer.Lost.class::isInstance)) {
            // That request may still make the mount, so the next connection looks again.
            requests.remove().ifPresent(left -> result = result.leaving(left));
        } else {
            remove(mount, requests);
        }
    }

    /// Returns why something is left, as a sentence. Empty if nothing is.
    private String remove(TemporaryMount mount, TemporaryMountRequests requests) {
        Optional<String> left = requests.remove();
        if (left.isEmpty()) {
            mounts.remove(mount);
        } else {
            result = result.leaving(left.get());
        }
        return left.orElse("");
    }

    /// Removes what earlier rehearsals left on this cluster, for example because Reseat crashed. The result says
    /// what is still there.
    public RehearsalResult removeLeftovers() {
        List<TemporaryMount> left =
                mounts.all().stream()
                        .filter(m -> m.isOn(address, cluster))
                        .filter(m -> m.namespace().equals(cluster.namespace()))
                        .toList();
        List<PlannedNode> nodes = left.isEmpty() ? List.of() : nodes(whole(cluster.readNodes()));
        if (!nodes.isEmpty()) {
            for (TemporaryMount mount : left) {
                TemporaryMountRequests requests =
                        new TemporaryMountRequests(cluster, clock, mount, nodes, (_, _, _) -> {});
                // Such a mount keeps its plugin until a failover has shown it to the active node.
                if (!requests.isOnlyOnStandby()) {
                    remove(mount, requests);
                }
            }
        }
        return result;
    }

    /// Empty if the whole list can't be read.
    private static List<Node> whole(Part<List<Node>> read) {
        return read instanceof Part.Known<List<Node>> k ? k.value() : List.of();
    }

    /// The nodes that run plugins. A standby passes changes on to an active node that has no route.
    private List<PlannedNode> nodes(List<Node> all) {
        return all.stream()
                .filter(n -> n.active() || cluster.traits().othersRunPlugins())
                .map(n ->
                        n.active() && n.unrouted()
                                ? n.routed(cluster.entry(), Node.Way.PASSED_ON)
                                : n)
                .map(PlannedNode::of)
                .toList();
    }
}
