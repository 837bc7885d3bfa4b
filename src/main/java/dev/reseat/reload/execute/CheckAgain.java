package dev.reseat.reload.execute;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.OlderOutages;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RunReporting;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.state.TestComparison;
import dev.reseat.text.Plurals;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and probes the mounts of a run once more, at each node. The verdict doesn't change. Sends nothing that changes the
/// server.
public final class CheckAgain {
    private final Cluster cluster;
    private final EventRecorder recorder;
    private final RunClock clock;

    /// The last reloads that failed, by mount.
    private final Map<MountLocation, List<FailedReload>> failed;

    /// The mounts that are down. A mount that was down before stays here until it answers.
    private final Map<DownMount.Key, DownMount> down = new ConcurrentHashMap<>();

    private final Queue<String> untold = new ConcurrentLinkedQueue<>();
    private final Queue<String> impaired = new ConcurrentLinkedQueue<>();

    /// Mounts whose probes had no result, by node and reason.
    private final Map<String, Set<String>> silent = new ConcurrentHashMap<>();

    private final Set<DownMount.Key> probed = ConcurrentHashMap.newKeySet();

    /// Number of probes with a result.
    private final AtomicInteger looked = new AtomicInteger();

    private CheckAgain(
            Cluster cluster, EventRecorder recorder, RunClock clock, List<FailedReload> failed) {
        this.failed =
                failed.stream()
                        .filter(f -> !f.unanswered() && !f.doubted() && !f.ofConnection())
                        .collect(Collectors.groupingBy(FailedReload::mount));
        this.cluster = cluster;
        this.recorder = recorder;
        this.clock = new PacedClock(clock, cluster.pacing());
    }

    /// Checks an ended run. Blocks.
    ///
    /// @param failed the last reloads that failed by the history, of this run or another
    /// @return the events to append to the run
    public static List<ReloadEvent> of(
            ReloadRun run,
            List<FailedReload> failed,
            Cluster cluster,
            RunClock clock,
            Executor threads) {
        InMemory log = new InMemory(new ArrayList<>());
        new CheckAgain(cluster, new EventRecorder(run, log, clock, _ -> {}), clock, failed)
                .perform(threads);
        return List.copyOf(log.events());
    }

    /// Reads only the reports of Vault Enterprise that an ended run still lacks. Blocks.
    ///
    /// @return the events to append; none if no further node has reported
    public static List<ReloadEvent> reports(ReloadRun run, Cluster cluster, RunClock clock) {
        InMemory log = new InMemory(new ArrayList<>());
        EventRecorder recorder = new EventRecorder(run, log, clock, _ -> {});
        new ReportWatcher(cluster, recorder, clock).readOpen(_ -> true);
        List<ReloadStatus> known = run.reports().all().stream().map(StepReports::status).toList();
        List<ReloadStatus> now =
                recorder.run().reports().all().stream().map(StepReports::status).toList();
        return now.equals(known) ? List.of() : List.copyOf(log.events());
    }

    private record InMemory(List<ReloadEvent> events) implements Journal.RunLog {
        @Override
        public void append(ReloadEvent event, boolean durable) {
            events.add(event);
        }

        @Override
        public void close() {}
    }

    void perform(Executor threads) {
        Damage.of(recorder.run()).places().stream()
                .map(p -> new DownMount(p.mount(), p.node(), p.words()))
                .forEach(d -> down.put(d.key(), d));
        List<RunReporting.ReportedError> known = recorder.run().reports().errors();
        new ReportWatcher(cluster, recorder, clock).readOpen(_ -> true);
        List<PlannedNode> nodes = nodes();
        Balancing balancing = new Balancing(recorder.run().plan().traits(), cluster.readNodes());
        List<Node> listed = balancing.nodes().known().orElse(List.of());
        new OutageCheck(cluster, recorder, clock).take(listed, () -> true);
        NodeRestarts restarts = new NodeRestarts(cluster, listed, clock::now);
        LagCheck lag = new LagCheck(cluster, recorder, clock, listed);
        List<Runnable> tasks = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            int column = i;
            PlannedNode node = nodes.get(i);
            if (node.unseen() != null) {
                tasks.add(() -> probeUnreadableNode(column, node, threads));
                continue;
            }
            Optional<PlannedNode> routed = routed(node, listed);
            if (routed.isPresent()) {
                tasks.add(() -> node(column, routed.get(), restarts, lag, threads));
            } else {
                untold.add(
                        node.name()
                                + ": Reseat can’t tell whether it still answers at "
                                + node.asked());
            }
        }
        others(listed)
                .forEach(other ->
                        tasks.add(() ->
                                probeOtherNode(other.named(balancing.answering(other)), threads)));
        addMissing(listed);
        String unlisted = recorder.run().plan().origin().unlisted();
        if (!unlisted.isEmpty()) {
            untold.add("other nodes: " + unlisted);
        }
        List<DownMount> otherMounts = recorder.run().otherMounts().down();
        if (!otherMounts.isEmpty() && !nodes.isEmpty()) {
            tasks.add(() -> probeOtherMounts(otherMounts, nodes.getFirst(), threads));
        }
        recorder.perform(threads, tasks);
        addReports(known);
        if (!down.isEmpty()) {
            probeRest(listed, threads);
        }
        if (activeOnly() && !nodes.isEmpty()) {
            // Another active node has started every mount by itself.
            down.values().removeIf(d -> !d.node().equals(nodes.getFirst().name()));
        }
        connections(
                nodes.stream()
                        .flatMap(
                                n -> n.unseen() == null ? routed(n, listed).stream() : Stream.of(n))
                        .toList());
        List<DownMount> found = down.values().stream().sorted(DownMount.BY_NODE).toList();
        silent.forEach((why, mounts) ->
                untold.add(
                        (mounts.size() == 1
                                        ? mounts.iterator().next()
                                        : Plurals.of(mounts.size(), "mount"))
                                + why));
        List<String> gaps = untold.stream().distinct().sorted().toList();
        List<String> faults = impaired.stream().distinct().sorted().toList();
        List<ReloadEvent.Setting> settings =
                new SettingsReader(new Readings(cluster, clock), recorder.run(), threads)
                        .read(listed)
                        .read();
        if (!settings.isEmpty()) {
            recorder.record(
                    (n, at) -> new ReloadEvent.Inspected(n, at, settings, unconfirmedSoFar()));
        }
        recorder.record(
                (n, at) -> new ReloadEvent.CheckedAgain(n, at, looked.get(), found, gaps, faults));
    }

    /// Names what no probe can show: the standbys that have followed the plan and are gone, and the loss of the quorum.
    private void addMissing(List<Node> listed) {
        for (PlannedNode follower : recorder.run().plan().followers()) {
            if (listed.stream().noneMatch(n -> follower.is(n) && !n.absent())) {
                untold.add(follower.name() + ": it gives no answer");
            }
        }
        if (recorder.run().outage().filter(ReloadEvent.Outage::leaderless).isPresent()) {
            untold.add("any write, because " + CellState.NO_ACTIVE_NODE);
        }
    }

    /// Probes all other external mounts, because what has taken one down may have hit more.
    private void probeRest(List<Node> listed, Executor threads) {
        Set<MountLocation> mounts = new TreeSet<>();
        cluster.readExternalMounts().rows().forEach(row -> mounts.add(row.mount()));
        down.keySet().forEach(key -> mounts.add(key.mount()));
        ReloadPlan plan = recorder.run().plan();
        OlderOutages older = new OlderOutages(plan, cluster.knownDown(plan.origin().madeAt()));
        List<Runnable> tasks = new ArrayList<>();
        for (Node node : listed) {
            if (node.failure().isEmpty()
                    && !node.seal().closed()
                    && (activeOnly() ? node.active() : node.way() == Node.Way.OWN)) {
                List<MountLocation> rest =
                        mounts.stream()
                                .filter(m -> !probed.contains(new DownMount.Key(m, node.name())))
                                .filter(m -> !recorder.run().otherMounts().wasDown(m, node.name()))
                                .filter(m -> !older.has(m, PlannedNode.of(node)))
                                .toList();
                tasks.add(() ->
                        new ProbeRound(cluster, clock, threads)
                                .each(
                                        rest,
                                        node.name(),
                                        untold,
                                        (at, mount) ->
                                                probeOtherMount(
                                                        at, mount, node.name(), node.asked())));
            }
        }
        recorder.perform(threads, tasks);
    }

    /// Names the reports that are missing, and the reported errors that stand.
    ///
    /// @param known the errors from before this check; only the memory knows whether they have ended
    private void addReports(List<RunReporting.ReportedError> known) {
        ReloadRun run = recorder.run();
        run.reports()
                .fewest()
                .filter(r -> !r.complete())
                .ifPresent(r -> untold.add("all nodes: " + r.summary()));
        for (RunReporting.ReportedError error : run.reports().errors()) {
            if (!known.contains(error)) {
                error.mounts()
                        .forEach(m -> impaired.add(m.path() + " failed on " + error.sender()));
            }
        }
        for (PlannedMount mount : run.plan().mounts()) {
            failed.getOrDefault(run.plan().locate(mount), List.of()).stream()
                    .filter(f ->
                            f.reported()
                                    && !f.endedBy(
                                            cluster.readMount(
                                                    run.nodes().getFirst().asked(), mount.path()),
                                            run.plan().traits()))
                    .forEach(f -> impaired.add(mount.path() + " failed on " + f.node().name()));
        }
    }

    private List<String> unconfirmedSoFar() {
        return recorder.run().inspected().map(ReloadEvent.Inspected::unconfirmed).orElse(List.of());
    }

    /// Finds a node's present route, because a forward can lead to another node by now. Empty if its old address may do so.
    public static Optional<PlannedNode> routed(PlannedNode node, List<Node> listed) {
        Optional<Node> now = listed.stream().filter(node::is).findFirst();
        if (now.isPresent() && (!node.unnamedStandby() || now.get().name().equals(node.name()))) {
            boolean kept = now.get().asked().equals(node.asked());
            return kept || (now.get().trouble() == null && now.get().way() == Node.Way.OWN)
                    ? Optional.of(
                            new PlannedNode(node.name(), now.get().asked(), node.role(), null))
                    : Optional.empty();
        }
        return node.unnamedStandby()
                        || listed.stream().anyMatch(n -> n.asked().equals(node.asked()))
                ? Optional.empty()
                : Optional.of(node);
    }

    private void connections(List<PlannedNode> nodes) {
        Set<Config> readAsDown = Set.of();
        if (!recorder.run().plan().changesSettings()) {
            readAsDown = new ConnectionWatcher(cluster, recorder, () -> true).again(nodes);
        } else if (!nodes.isEmpty()) {
            readAsDown =
                    new ConnectionMoveWatcher(new Readings(cluster, clock), recorder)
                            .again(nodes.getFirst());
        }
        List<String> mayHaveRecovered = new ArrayList<>();
        ConnectionResults results = ConnectionResults.of(recorder.run());
        results.untold().forEach(engine -> untold.add("connections of " + engine));
        for (ConnectionResults.AtNode at : results.all()) {
            ConnectionResult r = at.result();
            if (r.open()) {
                untold.add(r.connection().toString());
            } else {
                looked.incrementAndGet();
            }
            if (r.down() && readAsDown.contains(r.connection())) {
                impaired.add(r.connection() + " is down on " + at.node());
            } else if (r.down()) {
                impaired.add(r.connection() + " was down on " + at.node());
                mayHaveRecovered.add(r.connection().toString());
            }
        }
        if (!mayHaveRecovered.isEmpty()) {
            untold.add(
                    "whether %s recovered, because only the engine’s reload can tell"
                            .formatted(
                                    mayHaveRecovered.size() == 1
                                            ? mayHaveRecovered.getFirst() + " has"
                                            : Plurals.of(mayHaveRecovered.size(), "connection")
                                                    + " have"));
        }
    }

    /// Returns true if only the active node knows what is down, because standbys run no plugins.
    private boolean activeOnly() {
        return !recorder.run().plan().traits().othersRunPlugins();
    }

    /// The nodes to ask: where standbys run no plugins, the one that is active now. If another was active and left anything
    /// open, the cells are about this one from now on. Otherwise they keep what the verdict says.
    private List<PlannedNode> nodes() {
        ReloadRun run = recorder.run();
        if (!activeOnly()) {
            return run.nodes();
        }
        ActiveNodeTracker tracker = new ActiveNodeTracker(cluster, recorder, clock);
        Optional<Node> active = tracker.active();
        if (active.isEmpty()) {
            untold.add("any mount, because " + CellState.NO_ACTIVE_NODE);
            return List.of();
        }
        if (leftOpen(run) && !tracker.isShown(active.get())) {
            tracker.record(active);
        }
        return List.of(PlannedNode.of(active.get()));
    }

    private static boolean leftOpen(ReloadRun run) {
        Cells.Counts counts = run.cells().counts();
        return counts.unknown() + counts.down() > 0;
    }

    /// Checks what was reloaded at a node, and what was only set: the node may have started that by itself since. The plan's other
    /// mounts get only a probe, which leaves their cells as they are.
    private void node(
            int column, PlannedNode node, NodeRestarts restarts, LagCheck lag, Executor threads) {
        if (!lag.caughtUp(column, node.asked())) {
            untold.add(node.name() + ": it hasn’t shown that it has received the reload");
        }
        ReloadRun run = recorder.run();
        BitSet set = run.mountsSet(StepState::touched);
        set.or(run.mountsTouchedAt(column));
        Map<MountLocation, Integer> mounts = new LinkedHashMap<>();
        asked(run).forEach(m -> mounts.put(run.plan().locate(run.plan().mounts().get(m)), m));
        new ProbeRound(cluster, clock, threads)
                .each(
                        List.copyOf(mounts.keySet()),
                        node.name(),
                        untold,
                        (at, mount) -> {
                            int row = Objects.requireNonNull(mounts.get(mount));
                            return set.get(row)
                                    ? cell(run, new CellRef(row, column), node, restarts)
                                    : probeOtherMount(at, mount, node.name(), node.asked());
                        });
    }

    /// Returns all mounts of the plan, because the result speaks for all. A run that has reached none has none to check.
    private static List<Integer> asked(ReloadRun run) {
        return finds(run) ? run.plan().allMounts() : List.of();
    }

    /// The nodes without cells that have started the mounts too: the reload spread there, or they have returned or become active.
    private List<Node> others(List<Node> listed) {
        ReloadRun run = recorder.run();

        boolean reached = run.plan().reachesAll() || (!activeOnly() && run.takenOver().isPresent());
        // A node that takes over starts all mounts, also if the run has ended before that.
        boolean hadLead =
                !activeOnly() && run.nodes().stream().anyMatch(n -> n.role() == NodeRole.ACTIVE);
        return listed.stream()
                .filter(n -> reached || (hadLead && n.active()))
                .filter(n -> !ExpectedNodes.runsNoPlugins(run.plan().traits(), n))
                .filter(n -> !n.absent() && run.nodes().stream().noneMatch(p -> p.is(n)))
                .toList();
    }

    private void probeOtherNode(Node node, Executor threads) {
        ReloadPlan plan = recorder.run().plan();
        Optional<VaultFailure> failure = node.failure();
        if (failure.isPresent()) {
            untold.add(node.name() + ": " + failure.get().brief());
            return;
        }
        List<MountLocation> external =
                plan.mounts().stream().filter(PlannedMount::external).map(plan::locate).toList();
        new ProbeRound(cluster, clock, threads)
                .each(
                        external,
                        node.name(),
                        untold,
                        (there, mount) -> probe(there, mount, node.name(), node.asked()));
    }

    /// Probes a standby that reports. At other addresses it probes only the mounts that were down, because another node may answer.
    private void probeUnreadableNode(int column, PlannedNode node, Executor threads) {
        ReloadRun run = recorder.run();
        if (run.mountsTouchedAt(column).stream()
                        .anyMatch(
                                m -> run.reports().of(run.stepOf(new CellRef(m, column))).isEmpty())
                || !run.plan().reporting().applies()) {
            untold.add(node.listedName() + ": " + node.unseen());
        }
        List<Integer> planned =
                run.plan().probedStandbys().contains(column) ? asked(run) : List.of();
        List<MountLocation> mounts =
                Stream.concat(
                                down.keySet().stream()
                                        .filter(k -> k.node().equals(node.name()))
                                        .map(DownMount.Key::mount),
                                planned.stream()
                                        .map(m -> run.plan().locate(run.plan().mounts().get(m))))
                        .distinct()
                        .toList();
        new ProbeRound(cluster, clock, threads)
                .each(
                        mounts,
                        node.name(),
                        untold,
                        (there, mount) -> probe(there, mount, node.name(), node.asked()));
    }

    private Probe cell(ReloadRun run, CellRef place, PlannedNode node, NodeRestarts restarts) {
        PlannedMount mount = run.plan().mounts().get(place.mount());
        MountReading seen = cluster.readMount(node.asked(), mount.path());
        boolean open = open(run, place, seen);
        boolean another = seen instanceof MountReading.Own own && mount.isNot(own);
        if (open) {
            recorder.record(NodeReader.event(place, mount, seen, 0));
        }
        MountLocation here = run.plan().locate(mount);
        if (another || seen instanceof MountReading.NoMount) {
            forget(here, node.name());
            return new Probe.CannotTell(NodeReader.NO_MOUNT);
        }
        Probe probe =
                NodeReader.servesIfOnlyAwaitsRestart(
                        probe(cluster, here, node.name(), node.asked()), run, place, cluster);
        if (open) {
            recorder.record((n, at) -> new ReloadEvent.Probed(n, at, place, probe, 0));
        }
        if (!(probe instanceof Probe.Serves) || testFails(run, place, node, seen)) {
            // A test read that fails now is the same fault as the one in the history.
            return probe;
        }
        failed.getOrDefault(here, List.of()).stream()
                .filter(f -> !f.reported())
                .filter(f -> !f.node().alone() || f.node().is(node.name(), node.asked()))
                .filter(f ->
                        !f.endedBy(seen, run.plan().traits())
                                && !f.fadedBy(seen, probe, run.plan().traits())
                                && !restarts.since(f))
                .findFirst()
                .map(f -> f.suspected() ? " may have failed" : " failed")
                .ifPresent(did ->
                        impaired.add(mount.path() + did + " its last reload on " + node.name()));
        return probe;
    }

    /// Sends the test read of a mount that responds, if it has to work. Returns true if it fails by a fault of the mount.
    private boolean testFails(ReloadRun run, CellRef place, PlannedNode node, MountReading seen) {
        TestRead read = run.plan().mounts().get(place.mount()).testRead();
        TestComparison tests = run.cells().at(place).tests();
        if (read == null || !tests.required()) {
            return false;
        }
        TestResult result = cluster.test(node.asked(), read);
        boolean setAnew =
                seen instanceof MountReading.Own own && !own.isSetTo(plannedVersion(run, place));
        if (tests.unanswered() && run.touched(place) && !setAnew && !tests.blamesToken(result)) {
            recorder.record((n, at) -> new ReloadEvent.Tested(n, at, place, result, 0));
        }
        switch (result) {
            case TestResult.Works _ -> {}
            case TestResult.Fails f when tests.blamesToken(f) ->
                    untold.add(read + " on " + node.name() + ": " + f.words());
            case TestResult.Fails _ -> {
                impaired.add(read + " fails on " + node.name());
                return true;
            }
            case TestResult.Unclear u -> untold.add(read + " on " + node.name() + ": " + u.why());
        }
        return false;
    }

    /// Such a node saves through the active one, also if it has led before.
    private boolean isProbedStandby(String node) {
        ReloadPlan plan = recorder.run().plan();
        return recorder.run().takenOver().isEmpty()
                && plan.probedStandbys().stream()
                        .anyMatch(n -> plan.nodes().get(n).name().equals(node));
    }

    private void forget(MountLocation mount, String node) {
        down.remove(new DownMount.Key(mount, node));
    }

    /// Returns true if a cell can still be decided: it was unknown, or down and not set to another version since.
    private static boolean open(ReloadRun run, CellRef place, MountReading seen) {
        return switch (run.cells().at(place).state()) {
            case CellState.Unknown _ -> true;
            case CellState.Down _ ->
                    seen instanceof MountReading.Own own && own.isSetTo(plannedVersion(run, place));
            case CellState.Waiting _,
                    CellState.Reloading _,
                    CellState.Verified _,
                    CellState.Unverified _,
                    CellState.Failed _ ->
                    false;
        };
    }

    private static String plannedVersion(ReloadRun run, CellRef place) {
        ReloadPlan plan = run.plan();
        return plan.versionAt(
                plan.steps().get(run.stepOf(place)), plan.mounts().get(place.mount()));
    }

    /// Returns true if a run touched anything that can be checked again.
    public static boolean finds(ReloadRun run) {
        return !run.otherMounts().down().isEmpty()
                || !run.connectionChecks().isEmpty()
                || run.plan().steps().stream()
                        .anyMatch(s ->
                                !s.checked().isEmpty() && run.steps().get(s.number()).touched());
    }

    private Probe probe(Cluster at, MountLocation mount, String node, NodeAddress address) {
        probed.add(new DownMount.Key(mount, node));
        Probe probe = at.probe(address, mount.path());
        String name = mount.seenFrom(recorder.run().plan().origin().namespace());
        if (!(probe instanceof Probe.CannotTell)) {
            looked.incrementAndGet();
            forget(mount, node);
        }
        switch (probe) {
            case Probe.Serves _ -> {}
            case Probe.CannotSave _ when isProbedStandby(node) -> {}
            case Probe.CannotSave _ -> impaired.add(name + " can’t save on " + node);
            case Probe.Down d ->
                    down.put(new DownMount.Key(mount, node), new DownMount(mount, node, d.words()));
            case Probe.CannotTell c ->
                    silent.computeIfAbsent(
                                    " on " + node + ": " + c.why(),
                                    _ -> new ConcurrentSkipListSet<>())
                            .add(name);
        }
        return probe;
    }

    /// Mounts outside the plan, which can lie on nodes that the plan doesn't list.
    ///
    /// @param active asked for all of them where standbys run no plugins
    private void probeOtherMounts(List<DownMount> mounts, PlannedNode active, Executor threads) {
        Map<String, NodeAddress> addresses = new HashMap<>();
        if (!activeOnly()) {
            Balancing balancing =
                    new Balancing(recorder.run().plan().traits(), cluster.readNodes());
            balancing
                    .nodes()
                    .known()
                    .orElse(List.of())
                    .forEach(n -> addresses.put(balancing.answering(n), n.asked()));
        }
        Map<String, List<MountLocation>> byNode =
                mounts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        d -> activeOnly() ? active.name() : d.node(),
                                        Collectors.mapping(DownMount::mount, Collectors.toList())));
        byNode.forEach((node, there) -> {
            NodeAddress address = activeOnly() ? active.asked() : addresses.get(node);
            if (address == null) {
                untold.add(node + ": no longer listed");
                return;
            }
            new ProbeRound(cluster, clock, threads)
                    .each(
                            there,
                            node,
                            untold,
                            (at, mount) -> probeOtherMount(at, mount, node, address));
        });
    }

    private Probe probeOtherMount(
            Cluster at, MountLocation mount, String node, NodeAddress address) {
        Probe probe = probe(at, mount, node, address);
        if (probe instanceof Probe.CannotTell
                && at.readMount(address, mount.path()) instanceof MountReading.NoMount) {
            forget(mount, node);
        }
        return probe;
    }
}
