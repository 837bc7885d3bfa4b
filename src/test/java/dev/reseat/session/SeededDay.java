package dev.reseat.session;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.execute.CrashRecovery;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A move on three fake nodes, with the trouble that a seed chooses. Each session is a new command.
final class SeededDay {

    static final List<String> NODES = List.of("bao-0", "bao-1", "bao-2");

    enum Trouble {
        NONE,
        ANSWER_LOST,
        KILLED,
        STANDBY_STOPS,
        STANDBY_MISSES_VERSION,
        OLD_VERSION_LEAVES,
        NEW_VERSION_LEAVES,
        TOKEN_EXPIRES,
        WAS_DOWN,
        /// The user stops the move after its first mount.
        USER_STOPS,
        /// The user removes the cause of a failure, and restarts the nodes in place of the recommended step.
        RESTARTED_BY_HAND,
        LEADER_DIES,
        /// The new version runs well, and can't start any more at a later reload.
        STOPS_WORKING,
        /// An earlier move has left a mount down, and the move of the others is killed.
        KILLED_AFTER_ANOTHER_MOVE,
        /// Database connections are moved, and no mounts.
        CONNECTIONS,
        /// The new version has run, failed for one mount, and was given up. Later another mount fails on a standby.
        SECOND_INCIDENT,
        /// A new image has the new version under the old file name, and that migrates the data of each mount.
        MIGRATING_IMAGE,
        /// The nodes have restarted without the file of a version that has yet to migrate. Now the file is there.
        MIGRATION_AFTER_OUTAGE
    }

    final FakeClock clock = new FakeClock();
    final LivingCluster cluster;
    final ServerTraits traits;
    final Trouble trouble;
    final String name;

    /// True if the administrator removes a cause when asked to.
    boolean mends;

    final List<ReloadRun> runs = new ArrayList<>();
    final List<String> story = new ArrayList<>();
    final Random random;

    /// True once the administrator has paused the clients that write.
    boolean paused;

    boolean askedToMend;

    /// True once a cause is removed.
    boolean mended;

    private final String standby;
    private final Program program;
    private final String[] failing;
    private final List<Journal.Stored> stored = new ArrayList<>();
    private volatile Runnable stop = () -> {};

    SeededDay(ServerTraits traits, int seed) {
        this.traits = traits;
        this.name = traits.label() + ", seed " + seed;
        this.random = new Random(seed * 7919L + traits.label().hashCode());
        this.trouble = Trouble.values()[seed % Trouble.values().length];

        // The second incident needs a repair that fails too, on a standby that stays up.
        boolean second = trouble == Trouble.SECOND_INCIDENT;
        this.mends = random.nextBoolean() && !second;
        this.standby = NODES.get(1 + random.nextInt(2));
        this.program =
                List.of(Program.WORKS, Program.MISSING, Program.FAILS_TO_INITIALIZE)
                        .get(random.nextInt(3));
        List<String> where =
                List.of(NODES, NODES.subList(1, 3), List.of(standby)).get(random.nextInt(3));
        this.failing = where.toArray(String[]::new);
        this.cluster =
                new LivingCluster(traits, mounts(), clock)
                        .listingEachNode()
                        .datingNodes()
                        .reporting();
        if (second) {
            cluster.tellingCauses();
        }
        if (!List.of(
                        Trouble.USER_STOPS,
                        Trouble.LEADER_DIES,
                        Trouble.STOPS_WORKING,
                        Trouble.SECOND_INCIDENT,
                        Trouble.MIGRATING_IMAGE,
                        Trouble.MIGRATION_AFTER_OUTAGE)
                .contains(trouble)) {
            cluster.with(program, failing);
        }
        if (random.nextInt(4) > 0) {
            cluster.handOver();
        }
        if (random.nextInt(4) > 0) {
            cluster.showPrograms();
        }
        boolean crashes = traits.newBuildCanCrashStandby() && random.nextInt(3) > 0 && !second;
        if (crashes) {
            cluster.crashStandbys();
            cluster.clientsWrite(true);
        }
        story.add(
                "%s: %s, %s on %s, crashes %s, mends %s"
                        .formatted(name, trouble, program, where, crashes, mends));
    }

    private int mounts() {
        return switch (trouble) {
            case USER_STOPS,
                    RESTARTED_BY_HAND,
                    LEADER_DIES,
                    KILLED_AFTER_ANOTHER_MOVE,
                    MIGRATING_IMAGE ->
                    3;
            case SECOND_INCIDENT -> 2;
            // Neighbors whose file is missing would have to move along.
            case STOPS_WORKING -> program == Program.MISSING ? 1 : 3;
            default -> 1 + random.nextInt(3);
        };
    }

    /// Sends the administrator's own move, whatever its plan says.
    void begin() throws Exception {
        // The first request sets the version.
        int request = 2 + (traits.nodesTakeTurns() ? random.nextInt(3) : 0);
        int firstMount = traits.nodesTakeTurns() ? 4 : 2;
        List<MountPath> mounts = cluster.snapshot().mounts().stream().map(Mount::path).toList();
        switch (trouble) {
            case NONE, RESTARTED_BY_HAND -> {}
            case ANSWER_LOST, KILLED -> cluster.lose(request);
            case STANDBY_STOPS -> cluster.after(2, () -> cluster.stop(standby));
            case STANDBY_MISSES_VERSION -> {
                if (traits.standbys() == Standbys.ANSWER_FOR_THEMSELVES) {
                    cluster.after(
                            1, () -> cluster.missVersion(standby, "docs-0/", Plans.OLD.version()));
                }
            }
            case OLD_VERSION_LEAVES -> cluster.after(request, () -> cluster.unregister(Plans.OLD));
            case NEW_VERSION_LEAVES -> cluster.after(request, () -> cluster.unregister(Plans.NEW));
            case TOKEN_EXPIRES -> cluster.after(request, cluster::endToken);
            case WAS_DOWN ->
                    cluster.loseOldProgram(
                            (random.nextBoolean() ? NODES : List.of(standby))
                                    .toArray(String[]::new));
            case USER_STOPS -> cluster.after(firstMount, () -> stop.run());
            case LEADER_DIES -> cluster.after(request, cluster::killLeader);
            case STOPS_WORKING -> {
                send(plan(mounts, Plans.NEW.version()));
                cluster.with(program, NODES.toArray(String[]::new));
                send(plan(mounts.subList(0, 1), null));
                return;
            }
            case KILLED_AFTER_ANOTHER_MOVE -> {
                send(plan(mounts.subList(0, 1), Plans.NEW.version()));
                mounts = mounts.subList(1, mounts.size());
                cluster.lose(cluster.requests().size() + 2);
            }
            case SECOND_INCIDENT -> {
                send(plan(mounts, Plans.NEW.version()));
                cluster.fail(Plans.NEW, "docs-0/", NODES.toArray(String[]::new));
                send(plan(mounts.subList(0, 1), null));
                cluster.fail(Plans.NEW, "docs-1/", NODES.toArray(String[]::new));
                send(plan(mounts, Plans.OLD.version()));
                cluster.fail(
                        Plans.OLD,
                        "docs-1/",
                        traits.othersRunPlugins() ? standby : NODES.getFirst());
                send(plan(mounts.subList(1, 2), null));
                return;
            }
            case MIGRATING_IMAGE -> {
                send(plan(mounts, null));
                cluster.with(Program.MIGRATES, NODES.toArray(String[]::new)).putFile(Plans.NEW);
                NODES.forEach(cluster::bringBack);
                return;
            }
            case MIGRATION_AFTER_OUTAGE -> {
                send(plan(mounts, null));
                mounts.forEach(mount -> cluster.tune(mount.value(), Plans.NEW.version()));
                cluster.with(Program.MISSING, NODES.toArray(String[]::new));
                NODES.forEach(cluster::bringBack);
                cluster.with(Program.MIGRATES, NODES.toArray(String[]::new));
                return;
            }
            case CONNECTIONS -> {
                cluster.addConnections("ledger", "payroll");
                List<Connections.Config> all =
                        Stream.of("ledger", "payroll")
                                .map(name -> new Connections.Config(LivingCluster.ENGINE, name))
                                .toList();
                send(
                        session()
                                .plan(
                                        ChoiceBuilder.of(
                                                new Connections("pg", Plans.NEW.version(), all))));
                return;
            }
        }
        send(
                plan(mounts, Plans.NEW.version()),
                trouble == Trouble.KILLED || trouble == Trouble.KILLED_AFTER_ANOTHER_MOVE);
        if (trouble == Trouble.RESTARTED_BY_HAND) {
            cluster.with(Program.WORKS, failing);
            Stream.of(failing).forEach(cluster::bringBack);
            clock.set(Duration.ofMinutes(1));
        }
    }

    /// Plans a reload in the usual scope.
    ReloadPlan plan(List<MountPath> mounts, @Nullable String version) {
        Session session = session();
        Assessment now = session.read();
        ReloadTarget target = new ReloadTarget.OfMounts(mounts);
        Scope scope = Scope.usual(now, target, version, List.of());
        ReloadChoice choice =
                new ReloadChoice(
                        target,
                        scope.field(),
                        Pace.CAREFUL,
                        scope.nodes(List.of(), now.snapshot()),
                        null);
        return session.plan(version == null ? choice : Plans.moving(choice, version));
    }

    ReloadRun send(ReloadPlan plan) throws Exception {
        return send(plan, false);
    }

    /// @param killed true to end the record where an answer is lost, as `kill -9` does
    private ReloadRun send(ReloadPlan plan, boolean killed) throws Exception {
        MemoryJournal journal = new MemoryJournal();
        CompletableFuture<RunExecution> started = new CompletableFuture<>();
        stop = () -> started.join().stopAfterThisStep();
        RunExecution running =
                new Runner(cluster, journal, clock, clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
        started.complete(running);
        running.awaitEnd();
        ReloadRun run = running.progress().run();
        if (killed) {
            List<ReloadEvent> written =
                    journal.events().stream()
                            .takeWhile(e ->
                                    !(e instanceof ReloadEvent.Answered a
                                            && a.answer() instanceof Answer.Lost))
                            .toList();
            try (CrashRecovery recovery =
                    CrashRecovery.ofAll(
                                    new MemoryJournal().leftBehind(plan, written), clock, _ -> {})
                            .getFirst()) {
                run = recovery.progress().run();
            }
        }
        runs.add(run);
        if (!killed) {
            stored.addFirst(new Journal.Stored(plan, journal.events()));
        }
        story.add(run.verdict().orElseThrow().sentence());
        clock.set(Duration.ofMinutes(1));
        if (random.nextBoolean()) {
            cluster.away().forEach(cluster::unlist);
        }
        return run;
    }

    Session session() {
        return session(FakeRuns.willing());
    }

    Session session(FakeRuns fake) {
        FakePast history = new FakePast();
        stored.forEach(history::whole);
        return Session.open(
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                fake.after(runs).searching(history).asking(clock),
                clock::now,
                (_, _) -> Optional.empty());
    }

    /// Does what is asked outside Reseat.
    ///
    /// @return false if that has changed nothing
    boolean byHand(List<ManualStep> steps) throws Exception {
        boolean changed = false;
        List<Object> before = state();
        for (ManualStep step : steps) {
            story.add("by hand: " + step.text());
            changed |= byHand(step);
        }
        clock.set(Duration.ofMinutes(1));
        // Whoever leaves the cause in place can't expect more of another restart.
        boolean inVain =
                !mends
                        && steps.stream()
                                .anyMatch(step -> step.kind() == ManualStep.Kind.REMOVE_CAUSE)
                        && state().equals(before);
        return changed && !inVain;
    }

    private List<Object> state() {
        return List.of(
                cluster.away(),
                cluster.readExternalMounts(),
                cluster.broken(),
                cluster.readToken().known().isPresent(),
                paused);
    }

    /// A migration is no fault, so it stays.
    void mend() {
        if (trouble != Trouble.MIGRATING_IMAGE && trouble != Trouble.MIGRATION_AFTER_OUTAGE) {
            cluster.with(Program.WORKS, NODES.toArray(String[]::new));
        }
        cluster.registerAll();
        cluster.failNoMore();
        mended = true;
    }

    private boolean byHand(ManualStep step) throws Exception {
        switch (step.kind()) {
            case SIGN_IN -> cluster.renewToken();
            case RESTART_SERVER -> {
                List<String> named = step.nodes();
                named.forEach(cluster::bringBack);
                if (named.stream().anyMatch(cluster.away()::contains)) {
                    cluster.clientsWrite(false);
                    named.forEach(cluster::bringBack);
                    cluster.clientsWrite(true);
                }
                return !named.isEmpty();
            }
            case RELOAD_ALL_NODES -> {
                ClusterSnapshot now = session().read().snapshot();
                List<NodeAddress> nodes = Scope.NODE_BY_NODE.nodes(List.of(), now);
                send(
                        session()
                                .plan(
                                        new ReloadChoice(
                                                new ReloadTarget.OfMounts(
                                                        now.mounts().stream()
                                                                .map(Mount::path)
                                                                .toList()),
                                                ReloadScope.LOCAL,
                                                Pace.CAREFUL,
                                                nodes,
                                                null)));
            }
            case PAUSE_WRITES -> {
                boolean news = !paused;
                paused = true;
                return news;
            }
            case REACH_NODES -> {
                return cluster.elect();
            }
            case REMOVE_CAUSE, REMOVE_OBSTACLE -> {
                askedToMend = true;
                boolean news = mends && !mended;
                if (mends) {
                    mend();
                }
                return news;
            }
            default -> {
                return false;
            }
        }
        return true;
    }
}
