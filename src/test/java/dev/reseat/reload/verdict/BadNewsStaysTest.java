package dev.reseat.reload.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Session;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Less knowledge never cancels a failure. The seed is fixed, so each run of this test plays the same bad days.
class BadNewsStaysTest {
    private static final int DAYS = 120;
    private static final int STEPS = 3;
    private static final String[] NODES = {"bao-0", "bao-1", "bao-2"};

    /// A move sets the version of its first mount, and then reloads that.
    private static final int CANARY = 2;

    /// A cluster whose new version can't initialize, and an administrator who takes the recommended steps.
    private static final class Day {
        final FakeClock clock = new FakeClock();
        final LivingCluster cluster;
        final List<ReloadRun> runs = new ArrayList<>();
        MemoryJournal journal = new MemoryJournal();

        Day(ServerTraits traits, int mounts) {
            cluster =
                    new LivingCluster(traits, mounts, clock)
                            .with(Program.FAILS_TO_INITIALIZE, NODES);
        }

        Verdict run(ReloadPlan plan) throws Exception {
            return run(plan, _ -> {});
        }

        Verdict run(ReloadPlan plan, Consumer<ReloadRun> watcher) throws Exception {
            journal = new MemoryJournal();
            RunExecution running =
                    new Runner(cluster, journal, clock, clock.threads())
                            .start(plan, SecretValues.NONE, now -> watcher.accept(now.run()));
            running.awaitEnd();
            runs.add(running.progress().run());
            clock.set(Duration.ofMinutes(1));
            return runs.getLast().verdict().orElseThrow();
        }

        /// Stores the last run too.
        void store(StoredMemory stored, String what) throws JournalException {
            stored.add(runs.getLast(), journal.events());
            stored.assertAgreesWithAllRuns(cluster.snapshot(), what);
        }

        Session session() {
            Session session =
                    Session.open(
                            Example.connection(
                                    cluster,
                                    "prod",
                                    Environment.STAGING,
                                    Plans.CONNECTION.address()),
                            FakeRuns.willing()
                                    .remembering(Ledger.of(runs.toArray(ReloadRun[]::new))),
                            clock::now,
                            (_, _) -> Optional.empty());
            session.read();
            return session;
        }

        NextSteps next() {
            ReloadRun checked = runs.getLast();
            for (ReloadEvent event :
                    EndedRuns.checkAgain(checked, cluster, clock, clock.threads())) {
                checked = checked.after(event);
            }
            Session session = session();
            return session.nextSteps(
                    RunSeries.of(runs.subList(0, runs.size() - 1), checked), session.read());
        }

        ReloadPlan plan(FollowUp step) {
            return session().plan(ChoiceBuilder.of(step, Pace.CAREFUL));
        }

        ReloadPlan recommended(Kind kind) {
            NextSteps next = next();
            FollowUp step = next.recommended().orElseThrow(() -> new AssertionError(next)).step();
            assertEquals(kind, step.kind());
            return plan(step);
        }
    }

    private static List<String> paths(ReloadPlan plan) {
        return plan.mounts().stream().map(m -> m.path().value()).toList();
    }

    @Test
    void noFailoverLostAnswerOrRestartMakesAVerdictGreenOrSpreadsTheBuild(@TempDir Path folder)
            throws Exception {
        Random random = new Random(20_261_227);
        int steps = 0;
        for (int number = 0; number < DAYS; number++) {
            Day day =
                    new Day(
                            random.nextBoolean() ? Example.BAO_2_7 : Example.VAULT_1_20,
                            1 + random.nextInt(4));
            try (StoredMemory stored =
                    new StoredMemory(folder.resolve(number + ".db"), day.clock)) {
                steps += followTheAdvice(day, number, random, stored);
            }
        }
        assertTrue(steps > DAYS, steps + " steps");
    }

    /// Returns the number of steps taken.
    private static int followTheAdvice(Day day, int number, Random random, StoredMemory stored)
            throws Exception {
        ReloadPlan plan = day.cluster.move();
        for (int step = 0; ; step++) {
            boolean fails =
                    plan.mounts().stream()
                            .anyMatch(m -> m.expected().equals(Optional.of(Plans.NEW)));
            String what = "day %d after %s".formatted(number, day.cluster.requests());
            if (step > 0 && fails) {
                assertEquals(
                        List.of(), paths(plan).stream().filter(day.cluster::works).toList(), what);
                assertFalse(day.session().alarming(plan, true), what);
            }
            int reload = day.cluster.requests().size() + (step == 0 ? CANARY : 1);
            if (random.nextInt(3) == 0) {
                day.cluster.lose(reload);
            }
            day.cluster.after(reload, disturbance(random, day.cluster));
            Verdict verdict = day.run(plan);
            assertFalse(fails && verdict.confirmed(), what);
            day.store(stored, what);
            disturbance(random, day.cluster).run();
            Optional<NextSteps.Offer> next = day.next().recommended();
            if (next.isEmpty() || step == STEPS) {
                return step;
            }
            plan = day.plan(next.get().step());
        }
    }

    /// Advice seldom leads to a good run or repeats one. These administrators do anything, also twice.
    @Test
    void theStoredMemoryLosesNothingBySkippingGoodAndRepeatedRuns(@TempDir Path folder)
            throws Exception {
        Random random = new Random(20_261_229);
        int skipped = 0;
        for (int number = 0; number < DAYS / 3; number++) {
            Day day =
                    new Day(
                            any(random, Example.BAO_2_7, Example.VAULT_1_20, Example.ENTERPRISE),
                            1 + random.nextInt(3));
            if (random.nextInt(4) > 0) {
                day.cluster.reporting();
            }
            try (StoredMemory stored =
                    new StoredMemory(folder.resolve(number + ".db"), day.clock)) {
                List<ReloadChoice> chosen = new ArrayList<>();
                for (int run = 0; run < 8; run++) {
                    anyTrouble(random, day.cluster);
                    chosen.add(
                            run > 0 && random.nextBoolean()
                                    ? chosen.get(random.nextInt(run))
                                    : anyChoice(random, day.cluster.snapshot()));
                    ReloadPlan plan = day.session().plan(chosen.getLast());
                    if (plan.sendable()) {
                        day.run(plan);
                        day.store(stored, "day " + number);
                    }
                }
                skipped += stored.skipped();
            }
        }
        assertTrue(skipped > DAYS / 3, skipped + " runs skipped");
    }

    private static void anyTrouble(Random random, LivingCluster cluster) {
        cluster.with(Program.WORKS, NODES);
        int request = cluster.requests().size() + 1 + random.nextInt(2);
        switch (random.nextInt(10)) {
            case 0 -> cluster.with(any(random, Program.values()), NODES);
            case 1, 2 -> cluster.with(any(random, Program.values()), any(random, NODES));
            case 3 -> cluster.lose(request);
            case 4 -> cluster.refuse(request, RecordedCalls.REFUSED);
            case 5 -> cluster.after(request, disturbance(random, cluster));
            default -> {}
        }
    }

    private static ReloadChoice anyChoice(Random random, ClusterSnapshot now) {
        List<MountPath> paths = new ArrayList<>(now.mounts().stream().map(Mount::path).toList());
        Collections.shuffle(paths, random);
        ReloadTarget some =
                new ReloadTarget.OfMounts(paths.subList(0, 1 + random.nextInt(paths.size())));
        List<NodeAddress> nodes = Stream.of(NODES).map(Example::address).toList();
        Pace pace = any(random, Pace.values());
        ReloadChoice choice =
                switch (now.traits().offersGlobal() ? random.nextInt(4) : 0) {
                    case 0 -> new ReloadChoice(some, ReloadScope.LOCAL, pace);
                    case 1 ->
                            new ReloadChoice(
                                    some,
                                    ReloadScope.LOCAL,
                                    pace,
                                    nodes.subList(random.nextInt(nodes.size()), nodes.size()),
                                    null);
                    default -> new ReloadChoice(some, ReloadScope.GLOBAL, pace);
                };
        return any(
                random,
                choice,
                Plans.moving(choice, Plans.NEW.version()),
                Plans.moving(choice, Plans.OLD.version()));
    }

    @SafeVarargs
    private static <T> T any(Random random, T... options) {
        return options[random.nextInt(options.length)];
    }

    private static Runnable disturbance(Random random, LivingCluster cluster) {
        String node = NODES[random.nextInt(NODES.length)];
        return List.<Runnable>of(() -> {}, () -> cluster.lead(node), () -> cluster.bringBack(node))
                .get(random.nextInt(3));
    }

    private static Day failsBeforeAFailover(int mounts) throws Exception {
        Day day = new Day(Example.VAULT_1_20, mounts);
        day.cluster.after(CANARY, () -> day.cluster.lead("bao-1"));
        day.run(day.cluster.move());
        return day;
    }

    @Test
    void anErrorStaysInTheVerdictAndTheMemoryWhoeverLeadsAfterwards() throws Exception {
        Day day = failsBeforeAFailover(1);
        Verdict verdict = day.runs.getLast().verdict().orElseThrow();

        String cause = ((Answer.Failed) RecordedCalls.failed("docs-0/")).items().getFirst().cause();
        assertEquals("unconfirmed", verdict.shown());
        assertTrue(verdict.beside().contains("bao-0 answered: " + cause), verdict::toString);
        assertEquals(1, day.session().read().failed());
    }

    @Test
    void aRunOfAnEarlierReleaseKeepsItsCells() throws Exception {
        Day day = failsBeforeAFailover(1);
        List<ReloadEvent> events = new ArrayList<>(day.journal.events());
        ReloadEvent.Closed closed = (ReloadEvent.Closed) events.removeLast();
        events.add(new ReloadEvent.Closed(closed.number(), closed.at(), closed.verdict(), 11));

        assertEquals(
                new CellState.Verified(Plans.NEW),
                ReloadRun.of(day.runs.getLast().plan(), events).cells().at(0, 0).state());
    }

    @Test
    void afterALostAnswerThatMountIsRetriedAloneAndTheRestFollowsItsSuccess() throws Exception {
        Day day = new Day(Example.VAULT_1_20, 3);
        day.cluster.with(Program.WORKS, NODES).lose(CANARY);
        day.run(day.cluster.move());

        assertEquals(
                List.of(), day.next().recommended().orElseThrow().before(), "no cause is known");
        ReloadPlan retry = day.recommended(Kind.RETRY);
        assertEquals(List.of("docs-0/"), paths(retry));
        day.run(retry);
        assertEquals(List.of("docs-1/", "docs-2/"), paths(day.recommended(Kind.CONTINUE)));
    }

    @Test
    void afterASecondLostAnswerTheWayBackIsRecommended() throws Exception {
        Day day = new Day(Example.VAULT_1_20, 2);
        day.cluster.lose(CANARY).lose(CANARY + 1);
        day.run(day.cluster.move());
        day.run(day.recommended(Kind.RETRY));

        assertTrue(day.run(day.recommended(Kind.GO_BACK)).confirmed());
    }

    @Test
    void ifEveryAnswerIsLostTheAdviceEndsAfterTheRetryOfTheWayBack() throws Exception {
        Day day = new Day(Example.VAULT_1_20, 2);
        day.cluster.lose(CANARY).lose(CANARY + 1).lose(CANARY + 3).lose(CANARY + 4);
        day.run(day.cluster.move());
        for (Kind kind : List.of(Kind.RETRY, Kind.GO_BACK, Kind.RETRY)) {
            day.run(day.recommended(kind));
        }

        assertEquals(new Recommendation.Check(), day.next().best());
    }

    @Test
    void continuingAllTheSameBeginsWithTheMountThatFailedAndStopsThere() throws Exception {
        Day day = failsBeforeAFailover(2);

        ReloadPlan rest = day.plan(day.next().of(Kind.CONTINUE).getFirst().step());
        assertEquals(List.of("docs-0/", "docs-1/"), paths(rest));
        assertTrue(day.session().alarming(rest, false));
        day.run(rest);
        assertTrue(day.cluster.works("docs-1/"));
    }

    /// Vault can report a success for a plugin that then doesn't answer.
    @Test
    void aMountThatWasDownBeforeAFailoverIsNeitherGreenNorContinuedFrom() throws Exception {
        for (int mounts : List.of(1, 3)) {
            Day day = new Day(Example.VAULT_1_20, mounts);
            day.cluster.with(Program.HANGS, "bao-0");
            AtomicBoolean moved = new AtomicBoolean();

            Verdict verdict =
                    day.run(
                            day.cluster.move(),
                            run -> {
                                if (run.cells().counts().down() > 0 && !moved.getAndSet(true)) {
                                    day.cluster.lead("bao-1");
                                }
                            });

            assertTrue(day.runs.getLast().activeChanged());
            assertFalse(verdict.confirmed(), verdict::toString);
            assertEquals(1, day.session().read().failures().open().count());
            NextSteps next = day.next();
            assertEquals(
                    List.of("docs-0/"), paths(day.plan(next.of(Kind.RETRY).getFirst().step())));
            assertTrue(next.of(Kind.CONTINUE).stream().noneMatch(next::recommends));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMountThatWasDownOnlyAtTheSecondLeaderIsNotGreenAtTheThird(boolean lost) throws Exception {
        Day day = new Day(Example.VAULT_1_20, 1);
        day.cluster.with(Program.WORKS, "bao-0").with(Program.HANGS, "bao-1");
        day.cluster.after(CANARY, () -> day.cluster.lead("bao-1"));
        if (lost) {
            day.cluster.lose(CANARY);
        }

        Verdict verdict =
                day.run(
                        day.cluster.move(),
                        run -> {
                            if (run.cells().counts().down() > 0) {
                                day.cluster.lead("bao-2");
                            }
                        });

        assertEquals(lost ? "unknown" : "unconfirmed", verdict.shown());
        assertTrue(verdict.beside().contains("bao-1 answered: no answer"), verdict::toString);
        assertEquals(
                List.of("bao-1"),
                day.session()
                        .read()
                        .failures()
                        .open()
                        .filter(f -> !f.unanswered())
                        .map(f -> f.node().name())
                        .toList());
    }

    private static List<String> explicit(Day day, Kind kind) {
        CheckedRun first =
                new CheckedRun(RunSeries.of(day.runs.getFirst()), List.of(), day.session().read());
        return paths(day.session().plan(first.choices(kind, Pace.CAREFUL).getFirst()));
    }

    @ParameterizedTest
    @EnumSource(names = {"RETRY", "CONTINUE", "GO_BACK"})
    void continuingTheFirstRunStillBeginsWithItsCanaryAfterAnotherStep(Kind step) throws Exception {
        Day day = failsBeforeAFailover(2);

        day.run(day.plan(day.next().of(step).getFirst().step()));

        assertEquals(List.of("docs-0/", "docs-1/"), explicit(day, Kind.CONTINUE));
    }

    @Test
    void theFirstRunCanBeRetriedAgainAfterItsRetryHasFailed() throws Exception {
        Day day = new Day(Example.VAULT_1_20, 2);
        day.cluster.lose(CANARY);
        day.run(day.cluster.move());

        day.run(day.recommended(Kind.RETRY));

        assertEquals(List.of("docs-0/"), explicit(day, Kind.RETRY));
    }
}
