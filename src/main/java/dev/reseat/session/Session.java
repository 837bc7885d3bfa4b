package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.Adviser;
import dev.reseat.reload.adviser.ClusterAdvice;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.MoveAlong;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.ProgramFiles;
import dev.reseat.reload.adviser.StepPlanner;
import dev.reseat.reload.adviser.UnfinishedMove;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.ContinuedRuns;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.Repair;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.Planner;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.plan.StrandedMounts;
import dev.reseat.reload.plan.SuccessorChecks;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialFailure;
import dev.reseat.reload.rehearsal.TrialRule;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.wave.Wave;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One connection to one cluster, and the only way to change anything there. Every rule that makes a change safe is checked here,
/// whether the window, the command line or a test asks. Thread-safe. Methods that talk to a server block, and say so.
public final class Session {
    private final Connection connection;
    private final Shared shared;
    private final NameConfirmation nameConfirmation;
    private final StandingFailures failures;
    private final NodeListTrust nodeList;
    private final Registrations registrations;
    private final EndedWaysBack waysBack;
    private final PlanTrials trials;
    private volatile @Nullable Assessment newest;

    private final StepAnswers answers;

    /// The runs that the user has checked again, with that check. The journal of an ended run takes none.
    private final Map<RunId, ReloadRun> checked = new ConcurrentHashMap<>();

    private volatile boolean left;
    private volatile DueMounts due = new DueMounts(Set.of(), List.of());

    /// The mounts that this session has chosen because they are due.
    private record DueMounts(Set<MountPath> paths, List<HistoryCheck> historyChecks) {}

    /// The parts that outlast a connection.
    ///
    /// @param started the runs that may have begun and that the user hasn't left, oldest first
    /// @param opened a time before any connection was read
    private record Shared(
            Runs runs,
            InstantSource clock,
            TestReads testReads,
            KnownStarts starts,
            Queue<RunId> started,
            Instant opened) {}

    /// Finds the read that the user has named to test a mount.
    @FunctionalInterface
    public interface TestReads {
        Optional<TestRead> of(Connection on, MountPath mount);
    }

    private Session(Connection connection, Shared shared) {
        this.connection = connection;
        this.shared = shared;
        this.nameConfirmation = new NameConfirmation(shared.clock());
        this.failures =
                new StandingFailures(connection, shared.runs(), shared.clock(), shared.opened());
        this.nodeList = new NodeListTrust(connection.cluster(), shared.clock());
        this.registrations = new Registrations(connection, shared.runs());
        this.waysBack = new EndedWaysBack(connection, shared.runs());
        this.trials = new PlanTrials(connection, shared.runs());
        this.answers = new StepAnswers(shared.clock());
        shared.runs().connected(connection);
    }

    public static Session open(
            Connection connection, Runs runs, InstantSource clock, TestReads testReads) {
        return new Session(
                connection,
                new Shared(
                        runs,
                        clock,
                        testReads,
                        new KnownStarts(),
                        new ConcurrentLinkedQueue<>(),
                        clock.instant()));
    }

    /// Opens the same user's next connection. Keeps the knowledge about the nodes if the connection leads to the same place.
    public Session next(Connection other) {
        return new Session(other, shared);
    }

    public Connection connection() {
        return connection;
    }

    /// Leaves every run and begins no other, because the user has disconnected. See [Runs#leave].
    public void leave() {
        left = true;
        for (RunId run = shared.started().poll(); run != null; run = shared.started().poll()) {
            shared.runs().leave(run);
        }
    }

    /// Reads the whole cluster, and what the history knows about its mounts. Blocks.
    public Assessment read() {
        return read(_ -> {});
    }

    /// Reads like [#read()], for a caller that plans next. What [#awaitNodes] needs is asked meanwhile, and costs no round trip.
    public Assessment readForPlan() {
        CompletableFuture<Optional<ClusterSnapshot>> listed = new CompletableFuture<>();
        try (Wave wave = new Wave()) {
            wave.run(() -> listed.join().ifPresent(nodeList::learn));
            try {
                return read(part -> {
                    if (part.nodes().known().isPresent()
                            && !(part.raft() instanceof Part.Awaited<?>)) {
                        listed.complete(Optional.of(part));
                    }
                });
            } finally {
                listed.complete(Optional.empty());
            }
        }
    }

    private Assessment read(Consumer<ClusterSnapshot> partly) {
        Cluster cluster = connection.cluster();
        AtomicReference<ClusterSnapshot> last =
                new AtomicReference<>(
                        ClusterSnapshot.awaited(
                                cluster.traits(),
                                cluster.name(),
                                cluster.namespace(),
                                shared.clock().instant()));
        cluster.read(partly.andThen(last::set));
        shared.runs().readLateReports(connection, connection.site(last.get()));
        recall(last.get());
        Assessment now = Assessment.of(last.get()).with(failures.known());
        see(now);
        return now;
    }

    /// Reads until every external mount has been probed at every node, because one reading probes only some. Blocks.
    public Assessment probeAll() {
        return readUntilNone(now -> now.snapshot().external().unprobed());
    }

    /// Gives the mounts of a draft their probes. Their order depends on where they are down. Blocks.
    private Assessment probe(ReloadPlan draft) {
        if (unprobed(draft, newest()).isEmpty()) {
            return newest();
        }
        connection.cluster().probeFirst(locations(draft));
        return readUntilNone(now -> unprobed(draft, now).size());
    }

    /// Lists the mounts of a plan that wait for a probe which the plan depends on, once for each node.
    private static List<MountLocation> unprobed(ReloadPlan plan, Assessment now) {
        if (plan.traits().standbys() != ServerTraits.Standbys.ANSWER_FOR_THEMSELVES) {
            return List.of();
        }
        Set<MountLocation> mounts = locations(plan);
        return now.snapshot().external().rows().stream()
                .filter(row -> row.unprobed() && mounts.contains(row.mount()))
                .map(ExternalMounts.Row::mount)
                .toList();
    }

    private static Set<MountLocation> locations(ReloadPlan plan) {
        return plan.mounts().stream().map(plan::locate).collect(Collectors.toSet());
    }

    /// Gives up if a reading leaves as many open as the one before.
    private Assessment readUntilNone(ToLongFunction<Assessment> countOpen) {
        Assessment now = newest();
        long before = Long.MAX_VALUE;
        for (long open = countOpen.applyAsLong(now);
                open > 0 && open < before;
                open = countOpen.applyAsLong(now)) {
            before = open;
            now = read();
        }
        return now;
    }

    /// Finds the failed reloads that stand, for a caller that refreshes by itself. Blocks.
    public FailedReloads failures(ClusterSnapshot snapshot) {
        recall(snapshot);
        return failures.known();
    }

    private void recall(ClusterSnapshot snapshot) {
        failures.update(snapshot);
        shared.starts()
                .later()
                .ifPresent(later -> later.update(connection, snapshot, shared.runs()));
    }

    /// Takes the newest snapshot from a caller that refreshes by itself. Approvals are compared with it.
    public void see(Assessment now) {
        newest = now;
    }

    /// Returns the newest snapshot. Reads one if there is none.
    public Assessment newest() {
        Assessment now = newest;
        return now == null ? read() : now;
    }

    /// Chooses the mounts that need a reload. Nobody has named them, so their plan
    /// gets a history check if a failed run has left them due. Blocks.
    public List<MountPath> chooseDue() throws JournalException {
        Assessment now = newest().withoutHistory();
        List<MountPath> paths = DueReloads.mounts(now);
        List<HistoryCheck> checks = List.of();
        if (!paths.isEmpty()) {
            Ledger memory = shared.runs().memory(connection.site(now.snapshot()));
            checks =
                    memory.leftSet(DueReloads.due(now).toList(), now.snapshot()).stream()
                            .map(text -> new HistoryCheck(HistoryCheck.Code.LEFT_SET, text))
                            .toList();
        }
        due = new DueMounts(Set.copyOf(paths), checks);
        return paths;
    }

    /// Reads which variables a plugin was registered with, so that [#historyChecks] knows them for a draft. Blocks.
    public void recallVariables(Assessment now, PluginType type, String name) {
        registrations.recall(now, type, name);
    }

    /// Returns the risks that a plan doesn't contain. Asks nobody.
    public List<HistoryCheck> historyChecks(ReloadPlan plan) {
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry) {
            return registrations.historyCheck(plan).stream().toList();
        }
        DueMounts chosen = due;
        boolean ofDue = plan.mounts().stream().anyMatch(m -> chosen.paths().contains(m.path()));
        return Stream.concat(
                        ofDue ? chosen.historyChecks().stream() : Stream.empty(),
                        sumsToCompare(plan).or(() -> shared.starts().historyCheck(plan)).stream())
                .toList();
    }

    /// Returns the history check that the user accepts by saying that each node has the right file. Asks nobody.
    public Optional<HistoryCheck> sumsToCompare(ReloadPlan plan) {
        return Optional.ofNullable(newest)
                .filter(now -> TrialRule.needsComparedSums(now, plan))
                .map(_ ->
                        new HistoryCheck(
                                HistoryCheck.Code.REHEARSAL_UNCLEAR,
                                "This goes back to a shared file. A standby may join a running process, so no trial shows which build its file holds. Compare its sha256 on each node first."));
    }

    /// Returns the plan with the failures that its newest trial has found, for a user who goes on anyway. Empty if there are none.
    public Optional<ReloadPlan> despiteTrial(ReloadPlan plan) {
        return trials.despite(plan);
    }

    /// Lists those failures with the steps of their cures.
    public List<TrialFailure> trialFailures(ReloadPlan plan) {
        return trials.failures(plan);
    }

    /// Finds the file of a plugin in which that trial has found another build.
    public Optional<String> overwrittenFile(ReloadPlan plan, ReloadTarget.OfPlugin plugin) {
        return trials.overwrittenFile(plan, plugin);
    }

    /// Returns true if a newer plan is the reviewed one, which may have the failures of its trial.
    public boolean isReviewed(ReloadPlan newer, ReloadPlan reviewed) {
        return newer.doesTheSameAs(reviewed)
                || despiteTrial(newer).filter(reviewed::doesTheSameAs).isPresent();
    }

    /// Makes sure that the newest snapshot lists every node that runs, before a caller chooses nodes from it. After a failover,
    /// that takes a wait and another reading. Blocks.
    ///
    /// @param waiting receives sentences for the user before a wait
    /// @return empty unless the lead has moved meanwhile
    public Optional<Refusal> awaitNodes(Consumer<String> waiting) {
        Optional<String> active = newest().snapshot().active().map(Node::name);
        if (!awaitLead(waiting)) {
            return Optional.empty();
        }
        ClusterSnapshot now = readForPlan().snapshot();
        if (now.active().map(Node::name).equals(active) && nodeList.doubt(now).isEmpty()) {
            return Optional.empty();
        }
        return refusal(
                Refusal.Code.STOPPED,
                "Nothing was sent, because the active node has changed again. Try again once it stays.");
    }

    /// Waits like [#awaitNodes], for a caller that refreshes by itself. Blocks.
    ///
    /// @return true if the nodes have to be read again
    public boolean awaitLead(Consumer<String> waiting) {
        ClusterSnapshot now = newest().snapshot();
        nodeList.learn(now);
        Optional<String> doubt = nodeList.doubt(now);
        if (doubt.isPresent()) {
            waiting.accept(doubt.get());
            shared.runs().pause(nodeList.remaining(now));
            if (new RunningNodes(now).anyStandbyWithoutOwnAnswer()) {
                // The standbys' last answers would outlast the wait.
                connection.cluster().clearCaches();
            }
        }
        return doubt.isPresent();
    }

    /// Returns a draft that can't be sent, if its snapshot is one that [#awaitLead] waits to replace. Asks nobody.
    public ReloadPlan untilNodesSettle(ReloadPlan draft, Assessment now) {
        return nodeList.doubt(now.snapshot()).map(why -> unsettled(draft, why)).orElse(draft);
    }

    private static ReloadPlan unsettled(ReloadPlan plan, String why) {
        return stopped(plan, Check.Code.NODES_UNSETTLED, why);
    }

    /// The other checks are dropped, because they rest on what isn't known. They may call a node stopped that runs.
    private static ReloadPlan stopped(ReloadPlan plan, Check.Code code, String why) {
        return plan.with(plan.origin(), List.of(new Check(Check.Level.STOP, code, why)));
    }

    private boolean takesAllNodes(ReloadChoice choice) {
        return choice.nodeByNode()
                && choice.nodes()
                        .containsAll(Scope.NODE_BY_NODE.nodes(List.of(), newest().snapshot()));
    }

    /// Returns true if standbys would start the builds of a choice by themselves, so that its trial needs them all. Asks nobody.
    public boolean spreads(ReloadChoice choice) {
        return newest().snapshot().traits().changeRestartsStandbys()
                && draft(newest(), choice).spreads();
    }

    /// Plans with what the nodes answer now about the programs that they would start. A choice that takes all nodes, or spreads, waits as in
    /// [#awaitNodes]. Blocks.
    public ReloadPlan plan(ReloadChoice choice) {
        boolean takesAll = takesAllNodes(choice);
        if (takesAll || spreads(choice)) {
            Optional<Refusal> moved = awaitNodes(_ -> {});
            if (moved.isPresent() || (takesAll && !takesAllNodes(choice))) {
                String joined =
                        "The cluster lists more nodes now, which this plan would leave out. Plan again.";
                return unsettled(draft(newest(), choice), moved.map(Refusal::why).orElse(joined));
            }
        }
        boolean allProbed = newest().snapshot().external().unprobed() == 0;
        Assessment now = allProbed ? newest() : probe(draft(newest(), choice));
        // Another Reseat process may have recorded a failure since the snapshot.
        recall(now.snapshot());
        if (choice.target() instanceof ReloadTarget.CatalogEntry entry && !entry.removes()) {
            recallVariables(now, entry.type(), entry.name());
        }
        ReloadPlan draft = draft(now, choice);
        if (!unprobed(draft, now).isEmpty()) {
            return stopped(
                    draft,
                    Check.Code.MOUNTS_UNREAD,
                    "Reseat couldn’t probe the mounts at every node, so it can’t tell where they are down. Try again.");
        }
        return ask(draft, now).map(known -> draft(now, choice, known)).orElse(draft);
    }

    /// Plans with what is known already. Asks nobody.
    public ReloadPlan draft(Assessment now, ReloadChoice choice) {
        return draft(now, choice, shared.starts());
    }

    private ReloadPlan draft(Assessment now, ReloadChoice choice, KnownStarts known) {
        return draft(now, choice, known, connection.cluster().readOnly());
    }

    private ReloadPlan draft(
            Assessment now, ReloadChoice choice, KnownStarts known, boolean readOnly) {
        Planner planner =
                new Planner(
                        shared.clock(),
                        mount -> shared.testReads().of(connection, mount),
                        plan -> known.evidence(plan, failures.known()));
        ReloadPlan plan =
                planner.plan(
                        now.with(failures.known()),
                        choice,
                        new Planner.Destination(
                                connection.name(),
                                connection.address(),
                                readOnly,
                                connection.cluster().entry(),
                                connection.cluster().tunnel().orElse(null),
                                connection.identity().id()));
        return connection.unmarked().isEmpty()
                ? new TrialRule(now.with(failures.known()), withAgent(waysBack.noted(plan, now)))
                        .noted()
                : stopped(plan, Check.Code.MARKS_UNREAD, connection.unmarked());
    }

    private ReloadPlan withAgent(ReloadPlan plan) {
        if (!connection.cluster().behindAgent()
                || plan.steps().stream().noneMatch(s -> s.asked().sameAs(connection.address()))) {
            return plan;
        }
        Check repeats =
                new Check(
                        Check.Level.WARNING,
                        Check.Code.AGENT_MAY_REPEAT,
                        "An agent or proxy stands in between. It may repeat a request that fails, and hide the server’s error. Setting retry { num_retries = -1 } in its vault block prevents that.");
        return plan.with(
                plan.origin(), Stream.concat(plan.checks().stream(), Stream.of(repeats)).toList());
    }

    /// Asks the nodes of a draft for its programs. Changes nothing there. Blocks.
    ///
    /// @param again false to ask only once for each snapshot
    /// @return true if they were asked, so that another draft may differ
    public boolean askNodes(ReloadPlan draft, boolean again) {
        Assessment now = newest();
        return (again || shared.starts().outdated(draft, now)) && ask(draft, now).isPresent();
    }

    /// Finds out without a temporary mount if a file still needs the `chmod` that a rehearsal has asked for. That changes nothing, so
    /// it needs no name. Blocks.
    public void askAboutPermissions(ReloadPlan plan) {
        if (!plan.says(Check.Code.FILE_CHECKED_FIRST)
                || objectionToChange(Approval.of(plan), false).isPresent()) {
            return;
        }
        List<PluginChange> denied =
                findings(plan).stream()
                        .filter(Finding::needsChmod)
                        .map(Finding::change)
                        .distinct()
                        .toList();
        for (PluginChange change : denied) {
            if (trials.mayExecuteRunningBuild(plan, change)) {
                shared.starts().permitted(change);
            }
        }
    }

    /// Returns what is known after the answer. Empty if there is nothing to ask.
    private Optional<KnownStarts> ask(ReloadPlan draft, Assessment now) {
        if (!connection.reaches(draft)
                || (!draft.stepsDown() && PluginChange.startedBy(draft).isEmpty())) {
            return Optional.empty();
        }
        List<PluginChange> builds = PluginChange.neededFor(draft, now.snapshot());
        List<PlannedNode> nodes =
                draft.stepsDown() ? SuccessorChecks.toAsk(now.snapshot()) : draft.reached();
        if (builds.isEmpty() || nodes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                shared.starts()
                        .answered(draft, now, shared.runs().askNodes(connection, nodes, builds)));
    }

    /// Finds the move that also has the mounts which a plan would leave down. Asks nobody.
    public Optional<MoveAlong> along(Assessment read, ReloadPlan plan) {
        if (!plan.says(Check.Code.NEIGHBOR_CANNOT_START)) {
            return Optional.empty();
        }
        Assessment now = read.with(failures.known());
        return StrandedMounts.along(now, plan, shared.starts().evidence(plan, failures.known()))
                .flatMap(move -> MoveAlong.of(now, move, draft(now, move)));
    }

    /// Returns on which nodes the versions of a plan are known to start or to fail.
    public List<Finding> findings(ReloadPlan plan) {
        return shared.starts().findings(plan, failures.known());
    }

    /// Returns true if the plan has something to rehearse here, and the token may do it.
    public boolean mayRehearse(ReloadPlan plan) {
        return rehearsalAllowed(plan) && !plan.says(Check.Code.REHEARSAL_CANNOT_BEGIN);
    }

    /// Returns why a rehearsal that server and token allow would try nothing. A command that wants one has to accept that.
    public Optional<HistoryCheck> rehearsalCannotBegin(ReloadPlan plan) {
        if (!rehearsalAllowed(plan)) {
            return Optional.empty();
        }
        return plan.checks().stream()
                .filter(c -> c.code() == Check.Code.REHEARSAL_CANNOT_BEGIN)
                .findFirst()
                .map(c -> new HistoryCheck(HistoryCheck.Code.REHEARSAL_UNCLEAR, c.text()));
    }

    private boolean rehearsalAllowed(ReloadPlan plan) {
        List<PluginChange> changes = PluginChange.of(plan);
        return plan.sendable()
                && !changes.isEmpty()
                && Rehearsal.objection(plan.traits()).isEmpty()
                && !plan.says(Check.Code.NO_REHEARSAL)
                && Optional.ofNullable(newest)
                        .flatMap(now -> now.snapshot().rights().known())
                        .filter(r -> changes.stream().allMatch(c -> r.mayRehearse(c.type())))
                        .isPresent();
    }

    /// Returns true if an approval of this plan has to carry the connection's name. An earlier name never covers a known failure.
    public boolean needsName(ReloadPlan plan) {
        return needsNameToRehearse(plan) || (connection.production() && plan.alarming());
    }

    public boolean needsNameToRehearse(ReloadPlan plan) {
        return connection.production() && !nameConfirmation.includes(plan);
    }

    /// Refuses another name than the connection's also where none is needed, because the user has meant another cluster.
    ///
    /// @param given empty if the user gave none
    public Optional<Refusal> objectionToName(String given) {
        return given.isEmpty() || given.strip().equals(connection.name().strip())
                ? Optional.empty()
                : refusal(
                        Refusal.Code.NAME_MISSING,
                        "Nothing was sent, because this connection is %s, not %s."
                                .formatted(connection.name(), given));
    }

    /// Returns why an approval from before a rehearsal doesn't cover the plan after it. The rehearsal itself changes only checks.
    public static Optional<Refusal> objectionAfterRehearsal(ReloadPlan before, ReloadPlan after) {
        return after.steps().equals(before.steps()) && after.mounts().equals(before.mounts())
                ? Optional.empty()
                : refusal(
                        Refusal.Code.CHANGED,
                        "Nothing was reloaded, because the cluster has changed during the rehearsal.");
    }

    /// Returns why a rehearsal would be refused, as far as that is known without asking a server.
    public Optional<Refusal> objectionToRehearsal(Approval approval) {
        return objectionToChange(approval, needsNameToRehearse(approval.plan()));
    }

    private Optional<Refusal> objectionToChange(Approval approval, boolean needsName) {
        ReloadPlan plan = approval.plan();
        if (left) {
            return Optional.of(Refusal.ENDED);
        }
        if (connection.cluster().readOnly()) {
            return refusal(Refusal.Code.READ_ONLY, "This connection is read-only.");
        }
        if (!connection.unmarked().isEmpty()) {
            return refusal(Refusal.Code.FILE, connection.unmarked());
        }
        if (!connection.reaches(plan)) {
            return refusal(
                    Refusal.Code.OTHER_CLUSTER,
                    "Nothing was sent, because this plan is for %s. Make a new plan on this connection."
                            .formatted(Journal.Where.of(plan).place()));
        }
        if (shared.starts().rehearsing()) {
            return refusal(Refusal.Code.REHEARSAL_RUNS, "Wait for the rehearsal to finish.");
        }
        if (!plan.sendable()) {
            return refusal(Refusal.Code.STOPPED, stops(plan));
        }
        // A connection without a name is never approved, because an empty text would match it.
        String name = connection.name().strip();
        return needsName && (name.isEmpty() || !approval.name().strip().equals(name))
                ? refusal(
                        Refusal.Code.NAME_MISSING,
                        "This is a production connection. Confirm with its name, " + name + ".")
                : Optional.empty();
    }

    /// Returns why a plan would be refused, as far as that is known without asking a server.
    public Optional<Refusal> objection(Approval approval) {
        List<String> open =
                Stream.concat(
                                Approval.risks(approval.plan()).stream()
                                        .filter(c -> !approval.accepted().contains(c.code()))
                                        .map(Check::text),
                                historyChecks(approval.plan()).stream()
                                        .filter(d -> !approval.historyChecks().contains(d.code()))
                                        .map(HistoryCheck::text))
                        .toList();
        return objectionToChange(approval, needsName(approval.plan()))
                .or(() ->
                        open.isEmpty()
                                ? Optional.empty()
                                : refusal(Refusal.Code.RISK_NOT_ACCEPTED, String.join(" ", open)));
    }

    private static Optional<Refusal> refusal(Refusal.Code code, String why) {
        return Optional.of(new Refusal(code, why));
    }

    private static String stops(ReloadPlan plan) {
        return Stream.concat(
                        plan.checks().stream()
                                .filter(c -> c.level() == Check.Level.STOP)
                                .map(Check::text),
                        plan.leftOut().stream().map(l -> l.path() + ": " + l.why()))
                .collect(Collectors.joining(" "));
    }

    /// Carries out an approved plan, for a caller that needn't know when a trial begins.
    public StartResult apply(
            Approval approval,
            SecretValues secrets,
            Consumer<Progress> publish,
            BooleanSupplier stillWanted) {
        return apply(approval, secrets, publish, () -> true, stillWanted);
    }

    /// Carries out an approved plan. First plans its choice again with what the nodes answer now, and sends only what the approval
    /// covers. Then tries the builds that [TrialRule] names. Blocks until the run has begun.
    ///
    /// @param secrets the values that the plan's requests need and no plan contains
    /// @param publish receives each change: one call per event, in order, possibly before this returns
    /// @param mayTry asked before each trial, which nothing may interrupt
    /// @param stillWanted asked once, right before the run begins, because a silent node delays the checks by seconds
    public StartResult apply(
            Approval approval,
            SecretValues secrets,
            Consumer<Progress> publish,
            BooleanSupplier mayTry,
            BooleanSupplier stillWanted) {
        Optional<Refusal> early =
                approval.reviewed() ? objection(approval) : objectionToRehearsal(approval);
        if (early.isPresent()) {
            return early.get();
        }

        ReloadPlan now = plan(approval.plan().choice());
        if (approval.reviewed() && !isReviewed(now, approval.plan())) {
            return new Refusal(
                    Refusal.Code.CHANGED,
                    "The cluster has changed since you reviewed the plan. Review the new one.");
        }
        ReloadPlan plan = approval.reviewed() ? approval.plan() : now;
        if (now.announcesTrial()) {
            Optional<Refusal> untried = objection(approval.on(plan));
            if (untried.isPresent()) {
                return untried.get();
            }
            List<Trial> wanted = new TrialRule(newest().with(failures.known()), now).trials();
            switch (trials.make(approval.on(plan), wanted, mayTry)) {
                case PlanTrials.Refused(var refusal) -> {
                    return refusal;
                }
                case PlanTrials.Passed(var tried) -> plan = tried;
            }
        }
        switch (registrations.recheck(approval.on(plan), secrets)) {
            case Registrations.Recheck.Refused(var refusal) -> {
                return refusal;
            }
            case Registrations.Recheck.Same(var instead) -> plan = plan(instead);
            case Registrations.Recheck.AsPlanned _ -> {}
        }
        List<EarlierRun> continued = continuedBy(plan);
        // Before the last check, so that a disconnect is either seen by it or finds the run.
        shared.started().add(plan.id());
        Optional<Refusal> late = objection(approval.on(plan));
        if (late.isPresent()) {
            return late.get();
        }
        if (!stillWanted.getAsBoolean()) {
            return Refusal.WITHDRAWN;
        }
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry) {
            nameConfirmation.prepare(plan);
        } else {
            nameConfirmation.end();
        }
        trials.forget();
        ReloadPlan toRun = approval.on(plan).toRun().continuing(continued);
        return shared.runs().start(connection, toRun, secrets, publish);
    }

    private List<EarlierRun> continuedBy(ReloadPlan plan) {
        try {
            // The memory ends after a day, but a user who follows an older run has just checked it.
            Stream<ReloadRun> older =
                    checked.values().stream()
                            .filter(run ->
                                    run.plan()
                                                    .origin()
                                                    .namespace()
                                                    .equals(plan.origin().namespace())
                                            && run.plan()
                                                    .origin()
                                                    .site()
                                                    .isSameCluster(plan.origin().site()))
                            .map(this::series)
                            .filter(series -> overtaking(series).isEmpty())
                            .flatMap(series -> series.runs().stream());
            Set<RunId> seen = new HashSet<>();
            return ContinuedRuns.of(
                    plan,
                    Stream.concat(older, shared.runs().before(plan).stream())
                            .filter(run -> seen.add(run.plan().id()))
                            .sorted(Comparator.comparing(run -> run.plan().origin().madeAt()))
                            .toList());
        } catch (JournalException _) {
            // The plan says that the history can't be read.
            return List.of();
        }
    }

    /// Tries the new versions of an approved plan on every node, without touching its mounts. Later plans have the result. Blocks.
    ///
    /// @param publish receives the rehearsal after each change, and last when it has ended
    /// @return empty unless nothing was sent
    public Optional<Refusal> rehearse(Approval approval, Consumer<RehearsedVersions> publish) {
        ReloadPlan plan = approval.plan();
        Optional<Refusal> refusal =
                objectionToRehearsal(approval)
                        .or(() ->
                                Rehearsal.objection(plan.traits())
                                        .or(() -> failingFirstBuild(plan))
                                        .map(why -> new Refusal(Refusal.Code.STOPPED, why)));
        if (refusal.isPresent()) {
            return refusal;
        }
        KnownStarts starts = shared.starts();
        Optional<List<Finding>> before =
                starts.begin(plan, failures.known(), shared.clock().instant());
        if (before.isEmpty()) {
            return refusal(Refusal.Code.REHEARSAL_RUNS, "Wait for the rehearsal to finish.");
        }
        nameConfirmation.prepare(plan);
        RehearsalResult end = RehearsalResult.NONE;
        try {
            end =
                    shared.runs()
                            .rehearse(
                                    connection,
                                    plan.noted(approval.ticket()),
                                    now -> publish.accept(starts.show(now, true)));
        } finally {
            RehearsalResult kept = end.keeping(before.get());
            LaterStarts later =
                    new LaterStarts(
                            kept.findings(),
                            plan.origin().site(),
                            shared.clock().instant(),
                            newest().snapshot());
            publish.accept(starts.end(kept, later));
        }
        return Optional.empty();
    }

    /// Reads the history again, because a failure may be newer than the plan.
    private Optional<String> failingFirstBuild(ReloadPlan plan) {
        Assessment now = newest();
        return RehearsalLimits.failingFirstBuild(
                        plan,
                        now.with(failures(now.snapshot())),
                        change -> shared.starts().failedFirst(plan, change))
                .map(RehearsalLimits::sentence);
    }

    /// Finds the earlier runs that an ended one repairs, continues or undoes. Blocks.
    public RunSeries series(ReloadRun run) {
        try {
            return RunSeries.of(shared.runs().before(run.plan()), run);
        } catch (JournalException _) {
            // Each plan says that the history can't be read.
            return RunSeries.of(run);
        }
    }

    /// Finds the newest run that has changed the mounts or connections of a series since. Blocks.
    public Optional<ReloadRun> overtaking(RunSeries series) {
        try {
            return shared.runs().overtaking(series);
        } catch (JournalException _) {
            // Each plan says that the history can't be read.
            return Optional.empty();
        }
    }

    /// Returns true if the next steps of a run may be taken here.
    ///
    /// @param addressNamed true if the user has just named the address. A forgotten variable could lead to a restored copy that
    ///     Reseat can't tell from its source.
    public boolean mayFollow(ReloadPlan plan, boolean addressNamed) {
        return connection.reaches(plan)
                || (addressNamed && connection.reachesOtherNode(plan, newest().snapshot()));
    }

    /// Finds the ID of a run whose failure a plan would repair, because it starts the same build on the same mount.
    public Optional<String> repairedRun(ReloadPlan repair) {
        Assessment now = newest();
        return repair.mounts().stream()
                .flatMap(m ->
                        now.failuresOf(repair.locate(m)).stream()
                                .filter(f -> f.tried(ReloadPlan.starts(repair.choice(), m))))
                .map(FailedReload::run)
                .findFirst();
    }

    /// Lists what can follow a series whose mounts are known as they are now. Plans each step, and sends nothing. Blocks.
    public NextSteps nextSteps(RunSeries series, Assessment read) {
        // The window's snapshot may be older than the end of the run.
        Assessment now = read.with(failures(read.snapshot()));
        // After a good run, the way back isn't worth a question to each node at each refresh.
        StepPlanner planner =
                stepPlanner(now, !series.isOneGoodRun(), connection.cluster().readOnly());
        return Adviser.advise(
                now, series, new JournaledPast(this, shared.runs(), now, true), planner);
    }

    /// Lists the steps for all that needs attention or is unfinished in this namespace, for a command. Sends nothing. Blocks.
    ///
    /// @param addressNamed as in [#mayFollow], for the commands that take these steps
    public List<MountAdvice> advice(Assessment now, boolean addressNamed) {
        // Each question would take one of a limited token's uses.
        boolean mayAsk = !now.snapshot().limitedToken();
        return adviser(now, addressNamed, mayAsk)
                .all(tokenRefused().isEmpty() ? new Health(now).nodesDown() : List.of());
    }

    /// Lists the steps for some mounts. Asks no server, but reads the history, and knows what the page of a run has asked. Blocks.
    public List<MountAdvice> advice(Assessment now, List<MountPath> mounts) {
        return adviser(now, true, false).about(mounts);
    }

    /// Lists the moves of this namespace that are unfinished. Asks no server, but reads the history. Blocks.
    public List<UnfinishedMove> unfinished(Assessment now) {
        return adviser(now, true, false).unfinished();
    }

    /// Plans as if this connection could change the cluster, because `status` never can.
    private ClusterAdvice adviser(Assessment now, boolean addressNamed, boolean mayAsk) {
        return new ClusterAdvice(
                now,
                new JournaledPast(this, shared.runs(), now, addressNamed),
                broken -> stepPlanner(now, broken && mayAsk, false));
    }

    private StepPlanner stepPlanner(Assessment now, boolean asks, boolean readOnly) {
        return new StepPlanner() {
            @Override
            public ReloadPlan plan(FollowUp step) {
                ReloadChoice choice = ChoiceBuilder.of(step, ChoiceBuilder.USUAL_PACE, now);
                ReloadPlan draft = draft(now, choice, known(choice), readOnly);
                Optional<KnownStarts> answered = asks ? ask(draft, now) : Optional.empty();
                answered.ifPresent(starts -> answers.keep(choice, starts));
                return answered.map(starts -> draft(now, choice, starts, readOnly)).orElse(draft);
            }

            @Override
            public boolean needsComparedSums(ReloadPlan plan) {
                return TrialRule.needsComparedSums(now, plan);
            }

            @Override
            public ProgramFiles files(ReloadRun after, ReloadPlan repair) {
                List<Finding> findings = known(repair.choice()).findings(repair, failures.known());
                return answers.files(after, repair, findings);
            }

            private KnownStarts known(ReloadChoice choice) {
                return answers.about(choice).orElse(shared.starts());
            }
        };
    }

    /// Returns why the server doesn't accept the token any more, if the newest reading has shown that.
    public Optional<VaultFailure> tokenRefused() {
        return Optional.ofNullable(newest)
                .flatMap(now -> now.snapshot().mountsUnreadable())
                .filter(VaultFailure.TokenRefused.class::isInstance);
    }

    /// Returns true if a plan advises against itself, because a build that it starts is known to fail or has failed lately. For a
    /// recommended step that is no news, unless a node can't start the build, or a mount that works would get it. Asks nobody.
    ///
    /// @param recommended true if the plan is the recommended step after a run, as it was offered
    public boolean alarming(ReloadPlan plan, boolean recommended) {
        Assessment now = newest;
        if (!recommended || now == null || plan.fails()) {
            return plan.alarming();
        }
        return plan.alarming()
                && Repair.spreadBy(plan, now.with(failures.known()), _ -> false).isPresent();
    }

    /// Returns the sentence that the user reads before confirming a rehearsal. Empty if none is needed.
    public Optional<String> rehearsalRisk() {
        return Optional.ofNullable(newest).map(Assessment::snapshot).flatMap(Rehearsal::risk);
    }

    /// Checks an ended run again. Changes nothing. Blocks.
    ///
    /// @return the events to append; none if the run was on another cluster
    public List<ReloadEvent> checkAgain(ReloadRun run) {
        if (!mayFollow(run.plan(), true)) {
            return List.of();
        }
        List<ReloadEvent> check = shared.runs().checkAgain(connection, run);
        ReloadRun after = run;
        for (ReloadEvent event : check) {
            after = after.after(event);
        }
        checked.put(run.plan().id(), after);
        return check;
    }

    /// Returns a run of the history with its newest check in this session, so that the details know what its page does.
    ReloadRun withCheck(ReloadRun run) {
        return checked.getOrDefault(run.plan().id(), run);
    }
}
