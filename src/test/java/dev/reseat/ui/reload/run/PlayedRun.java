package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Session;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A run that the real runner has sent to three fake nodes.
///
/// @param before the cluster when the run was planned
/// @param states the run after each event
/// @param after the cluster as it is read after the verdict, with the failures that the history has then
/// @param requests how many were sent, with the resets that check connections
record PlayedRun(
        Assessment before,
        List<ReloadRun> states,
        Assessment after,
        int requests,
        LivingCluster cluster,
        FakeClock clock) {
    static final String CONNECTION = "main";
    static final String OTHER_CONNECTION = "reports";

    enum Target {
        MOVE,
        MOVE_NODE_BY_NODE,
        SAME_BINARY,
        PLUGIN,
        ENGINE,
        ENGINE_NODE_BY_NODE,
        ENGINE_AND_MOUNTS,
        CONNECTIONS,
        /// With a pin, on a server that has pins.
        PINNED_CONNECTIONS,
        REGISTRATION,
        REMOVAL,
        STEP_DOWN
    }

    enum Outcome {
        GOOD,
        NO_FILE_ON_ACTIVE,
        NO_FILE_ON_STANDBY,
        FAILS_TO_INITIALIZE,
        GIVES_NO_SIGN,
        CONNECTIONS_HIDDEN,
        FAILED,
        REFUSED,
        LOST,
        STOPPED,
        FAILOVER;

        /// Returns true if it befalls one request, and not the whole run.
        boolean ofRequest() {
            return compareTo(FAILED) >= 0;
        }
    }

    ReloadRun ended() {
        return states.getLast();
    }

    /// Returns the events of the run.
    List<ReloadEvent> events() {
        return states.stream().flatMap(run -> run.newest().stream()).distinct().toList();
    }

    /// Clicks *Check again* on a state of this run, and returns the new events.
    List<ReloadEvent> check(ReloadRun run) {
        return EndedRuns.checkAgain(run, cluster, clock, clock.threads());
    }

    /// Removes the cause, and starts the plugins of each node again.
    void mend() {
        cluster.with(Program.WORKS, "bao-0", "bao-1", "bao-2");
        Stream.of("bao-0", "bao-1", "bao-2").forEach(cluster::bringBack);
    }

    /// Takes every external mount down on each node.
    void breakDown() {
        cluster.loseOldProgram("bao-0", "bao-1", "bao-2");
    }

    /// @param request the one that the outcome befalls, from 1
    static PlayedRun of(ServerTraits traits, Target target, Outcome outcome, int request)
            throws Exception {
        FakeClock clock = new FakeClock();
        LivingCluster cluster = cluster(traits, target, clock);
        Session session = session(cluster, clock, List.of());
        Assessment before = session.read();
        ReloadPlan plan = session.draft(before, choice(target, traits, before));

        assertTrue(plan.sendable(), plan.checks()::toString);

        CompletableFuture<RunExecution> running = new CompletableFuture<>();
        if (target == Target.REGISTRATION) {
            cluster.after(1, () -> cluster.register(Plans.NEW));
        } else if (target == Target.REMOVAL) {
            cluster.after(1, () -> cluster.unregister(Plans.NEW));
        }
        switch (outcome) {
            case GOOD -> {}
            case NO_FILE_ON_ACTIVE -> cluster.with(Program.MISSING, "bao-0");
            case NO_FILE_ON_STANDBY -> cluster.with(Program.MISSING, "bao-1").showPrograms();
            case FAILS_TO_INITIALIZE -> cluster.with(Program.FAILS_TO_INITIALIZE, "bao-0");
            case GIVES_NO_SIGN -> cluster.with(Program.GIVES_NO_SIGN, "bao-0");
            case CONNECTIONS_HIDDEN -> cluster.hideConnections();
            case FAILED -> cluster.refuse(request, new Answer.Failed(500, "it broke", List.of()));
            case REFUSED -> cluster.refuse(request, RecordedCalls.REFUSED);
            case LOST -> cluster.lose(request);
            case STOPPED -> cluster.after(request, () -> running.join().stopAfterThisStep());
            case FAILOVER -> cluster.after(request, () -> cluster.lead("bao-2"));
        }
        List<ReloadRun> states = new ArrayList<>();
        running.complete(
                new Runner(cluster, new MemoryJournal(), clock, clock.threads())
                        .start(plan, SecretValues.NONE, p -> states.add(p.run())));
        running.join().awaitEnd();

        clock.set(Duration.ofMinutes(1));
        Assessment after = session(cluster, clock, List.of(states.getLast())).read();
        return new PlayedRun(
                before,
                List.copyOf(states),
                dated(after, clock.now()),
                cluster.requests().size(),
                cluster,
                clock);
    }

    /// The fake gives every list of mounts the same time, at which the window would take it for older than the run.
    private static Assessment dated(Assessment read, Instant at) {
        ClusterSnapshot s = read.snapshot();
        ClusterSnapshot later =
                s.withSecrets(new Part.Known<>(s.secrets().known().orElseThrow(), at))
                        .withAuths(new Part.Known<>(s.auths().known().orElseThrow(), at));
        return Assessment.of(later).with(read.failures());
    }

    private static LivingCluster cluster(ServerTraits traits, Target target, FakeClock clock) {
        LivingCluster cluster = new LivingCluster(traits, 2, clock).listingEachNode().datingNodes();
        cluster.handOver();
        switch (target) {
            case ENGINE, ENGINE_NODE_BY_NODE, ENGINE_AND_MOUNTS -> {
                cluster.addConnection(CONNECTION, Plans.NEW);
                cluster.addConnection(OTHER_CONNECTION, Plans.OLD);
            }
            case CONNECTIONS -> {
                cluster.addConnection(CONNECTION, Plans.OLD);
                cluster.addConnection(OTHER_CONNECTION, Plans.OLD);
            }
            case PINNED_CONNECTIONS -> cluster.addConnections(CONNECTION, OTHER_CONNECTION);
            case REGISTRATION -> cluster.unregister(Plans.NEW);
            // The next active node starts these, and may fail to.
            case STEP_DOWN, PLUGIN ->
                    Stream.of("docs-0/", "docs-1/")
                            .forEach(m -> cluster.tune(m, Plans.NEW.version()));
            case REMOVAL -> cluster.showSources();
            case MOVE, MOVE_NODE_BY_NODE, SAME_BINARY -> {}
        }
        return traits.equals(Example.ENTERPRISE)
                ? cluster.reporting().withPerformanceStandbys()
                : cluster;
    }

    private static Session session(
            LivingCluster cluster, FakeClock clock, List<ReloadRun> history) {
        return Session.open(
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                FakeRuns.willing().after(history).asking(clock),
                clock::now,
                (_, _) -> Optional.empty());
    }

    private static ReloadChoice choice(Target target, ServerTraits traits, Assessment now) {
        ReloadScope scope = traits.offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        ReloadTarget all =
                new ReloadTarget.OfMounts(
                        now.snapshot().mounts().stream().map(Mount::path).toList());
        ReloadTarget engine = new ReloadTarget.OfMounts(List.of(LivingCluster.ENGINE));
        List<NodeAddress> nodes =
                Example.threeNodes().stream()
                        .filter(n -> n.active() || traits.nodesTakeTurns())
                        .map(Node::asked)
                        .toList();
        String version = Plans.NEW.version();
        return switch (target) {
            case MOVE -> Plans.moving(new ReloadChoice(all, scope, Pace.CAREFUL), version);
            case MOVE_NODE_BY_NODE ->
                    new ReloadChoice(
                            all,
                            ReloadScope.LOCAL,
                            Pace.CAREFUL,
                            nodes,
                            version,
                            true,
                            ReloadChoice.Pinning.KEEP);
            case SAME_BINARY, ENGINE_AND_MOUNTS -> new ReloadChoice(all, scope, Pace.CAREFUL);
            case PLUGIN ->
                    new ReloadChoice(
                            new ReloadTarget.OfPlugin(PluginType.SECRET, "docs"),
                            scope,
                            Pace.TOGETHER);
            case ENGINE -> new ReloadChoice(engine, scope, Pace.CAREFUL);
            case ENGINE_NODE_BY_NODE ->
                    new ReloadChoice(engine, ReloadScope.LOCAL, Pace.CAREFUL, nodes, null);
            case CONNECTIONS, PINNED_CONNECTIONS ->
                    ChoiceBuilder.of(
                            new ReloadTarget.Connections(
                                    "pg",
                                    version,
                                    Stream.of(CONNECTION, OTHER_CONNECTION)
                                            .map(name ->
                                                    new ReloadTarget.Connections.Config(
                                                            LivingCluster.ENGINE, name))
                                            .toList()));
            case REGISTRATION ->
                    ChoiceBuilder.of(
                            new ReloadTarget.CatalogEntry(
                                    PluginType.SECRET,
                                    "docs",
                                    Plans.NEW,
                                    false,
                                    "docs",
                                    0,
                                    List.of(),
                                    ""));
            case REMOVAL ->
                    ChoiceBuilder.of(
                            ReloadTarget.CatalogEntry.removed(
                                    PluginType.SECRET, "docs", Plans.NEW));
            case STEP_DOWN -> ChoiceBuilder.of(new ReloadTarget.ActiveNode());
        };
    }
}
