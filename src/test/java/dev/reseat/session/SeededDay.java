package dev.reseat.session;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.advice.Ledger;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.execute.CrashRecovery;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// A move on three fake nodes, with the trouble that a seed chooses. Each session is a new command.
final class SeededDay {

    private static final List<String> NODES = List.of("bao-0", "bao-1", "bao-2");

    enum Trouble {
        NONE,
        ANSWER_LOST,
        KILLED,
        STANDBY_STOPS,
        STANDBY_MISSES_VERSION,
        OLD_VERSION_LEAVES,
        NEW_VERSION_LEAVES,
        TOKEN_EXPIRES,
        WAS_DOWN
    }

    final FakeClock clock = new FakeClock();
    final LivingCluster cluster;
    final ServerTraits traits;
    final Trouble trouble;

    /// True if the administrator removes a cause when asked to.
    final boolean mends;

    final List<ReloadRun> runs = new ArrayList<>();
    final List<String> story = new ArrayList<>();
    final Random random;
    private final String standby;

    SeededDay(ServerTraits traits, int seed) {
        this.traits = traits;
        this.random = new Random(seed * 7919L + traits.label().hashCode());
        this.trouble = Trouble.values()[seed % Trouble.values().length];
        this.cluster =
                new LivingCluster(traits, 1 + random.nextInt(3), clock)
                        .listingEachNode()
                        .reporting();
        this.mends = random.nextBoolean();
        this.standby = NODES.get(1 + random.nextInt(2));
        Program program =
                List.of(Program.WORKS, Program.MISSING, Program.FAILS_TO_INITIALIZE)
                        .get(random.nextInt(3));
        List<String> where =
                List.of(NODES, NODES.subList(1, 3), List.of(standby)).get(random.nextInt(3));
        cluster.with(program, where.toArray(String[]::new));
        if (random.nextInt(4) > 0) {
            cluster.handOver();
        }
        boolean crashes = traits.standbysCanCrash() && random.nextInt(3) > 0;
        if (crashes) {
            cluster.crashStandbys();
        }
        story.add(
                "%s, seed %d: %s, %s on %s, crashes %s, mends %s"
                        .formatted(traits.label(), seed, trouble, program, where, crashes, mends));
    }

    /// Sends the administrator's own move, whatever its plan says.
    void begin() throws Exception {
        // The first request sets the version.
        int request = 2 + (traits.standbysCanCrash() ? random.nextInt(3) : 0);
        switch (trouble) {
            case NONE -> {}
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
        }
        Session session = session();
        Assessment now = session.read();
        ReloadTarget all =
                new ReloadTarget.OfMounts(
                        now.snapshot().mounts().stream().map(Mount::path).toList());
        Scope scope = Scope.usual(now, all, Plans.NEW.version(), List.of());
        ReloadChoice choice =
                new ReloadChoice(
                        all,
                        scope.field(),
                        Pace.CAREFUL,
                        scope.nodes(List.of(), now.snapshot()),
                        null);
        send(session.plan(Plans.moving(choice, Plans.NEW.version())), trouble == Trouble.KILLED);
    }

    ReloadRun send(ReloadPlan plan) throws Exception {
        return send(plan, false);
    }

    /// @param killed true to end the record where an answer is lost, as `kill -9` does
    private ReloadRun send(ReloadPlan plan, boolean killed) throws Exception {
        MemoryJournal journal = new MemoryJournal();
        RunExecution running =
                new Runner(cluster, journal, clock, clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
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
        story.add(run.verdict().orElseThrow().sentence());
        clock.set(Duration.ofMinutes(1));
        if (random.nextBoolean()) {
            cluster.away().forEach(cluster::unlist);
        }
        return run;
    }

    Session session() {
        return Session.open(
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                FakeRuns.willing().after(runs),
                clock::now,
                (_, _) -> Optional.empty());
    }

    /// Opens the page of the last run, and checks it again.
    CheckedRun page(Session session) {
        ReloadRun run = runs.getLast();
        List<FailedReload> open = Ledger.of(runs.toArray(ReloadRun[]::new)).open();
        for (ReloadEvent event : CheckAgain.of(run, open, cluster, clock, clock.threads())) {
            run = run.after(event);
        }
        return new CheckedRun(session.series(run), List.of(), session.read());
    }

    /// Does what is asked outside Reseat.
    ///
    /// @return false if that has changed nothing
    boolean byHand(List<ManualStep> steps) {
        boolean changed = false;
        for (ManualStep step : steps) {
            story.add("by hand: " + step.text());
            changed |= byHand(step);
        }
        clock.set(Duration.ofMinutes(1));
        return changed;
    }

    private boolean byHand(ManualStep step) {
        switch (step.kind()) {
            case SIGN_IN -> cluster.renewToken();
            case RESTART_SERVER -> {
                List<String> named = NODES.stream().filter(step.text()::contains).toList();
                named.forEach(cluster::bringBack);
                return !named.isEmpty();
            }
            case REMOVE_CAUSE, REMOVE_OBSTACLE -> {
                if (mends) {
                    cluster.with(Program.WORKS, NODES.toArray(String[]::new)).registerAll();
                }
                return mends && step.kind() == ManualStep.Kind.REMOVE_OBSTACLE;
            }
            default -> {
                return false;
            }
        }
        return true;
    }
}
