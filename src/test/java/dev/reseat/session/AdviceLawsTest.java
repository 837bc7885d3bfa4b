package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Stop;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.SeededDay.Trouble;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Plays seeded bad days on each kind of server, with an administrator who does what is recommended: on the run's page or by
/// `status`, as the seed says. Each test is one law of the adviser.
class AdviceLawsTest {

    private static final int STEPS = 12;
    private static final int DAYS = Integer.getInteger("laws.days", 27);

    private enum Law {
        SENDABLE,
        ENDS,
        HAS_STEP,
        NO_SPREAD,
        BLAME
    }

    private static final Map<Law, List<String>> BROKEN = new EnumMap<>(Law.class);
    private static final Map<Law, Integer> TESTED = new EnumMap<>(Law.class);

    @BeforeAll
    static void play() throws Exception {
        for (ServerTraits traits :
                List.of(
                        Example.BAO_2_7,
                        Example.BAO_2_7_1,
                        Example.VAULT_1_20,
                        Example.VAULT_1_15,
                        Example.ENTERPRISE)) {
            // Most of what can go wrong needs standbys that crash.
            int days = traits.standbysCanCrash() ? 5 * DAYS : DAYS;
            for (int seed = 0; seed < days; seed++) {
                SeededDay day = new SeededDay(traits, seed);
                day.begin();
                int step = 0;
                while (step < STEPS && takeStep(day)) {
                    step++;
                }
                require(Law.ENDS, step < STEPS, "the advice goes on", day);
            }
        }
    }

    private static void require(Law law, boolean holds, String otherwise, SeededDay day) {
        TESTED.merge(law, 1, Integer::sum);
        if (!holds) {
            BROKEN.computeIfAbsent(law, _ -> new ArrayList<>())
                    .add(otherwise + "\n  " + String.join("\n  ", day.story));
        }
    }

    /// Returns false once nothing is left that this administrator does.
    private static boolean takeStep(SeededDay day) throws Exception {
        Session session = day.session();
        CheckedRun checked = day.page(session);
        NextSteps page = checked.next(session);
        List<MountAdvice> status = session.advice(checked.now(), true);
        checkBlame(day, session, page);
        status.forEach(advice -> checkBlame(day, session, advice.steps()));
        checkPlaces(day, session, checked.now(), page, status);

        boolean byStatus =
                !status.isEmpty()
                        && (day.random.nextBoolean()
                                || page.best() instanceof Recommendation.Nothing);
        NextSteps next = byStatus ? status.getFirst().steps() : page;
        day.story.add((byStatus ? "status: " : "page: ") + describe(next) + " " + next.notes());
        if (next.recommended().isEmpty()) {
            return day.byHand(next.beforeCheck());
        }
        Offer offer = next.recommended().get();
        ReloadChoice choice = ChoiceBuilder.of(offer.step(), Pace.CAREFUL);
        if (byStatus
                && status.getFirst().series().isPresent()
                && List.of(Kind.RETRY, Kind.CONTINUE, Kind.GO_BACK).contains(offer.kind())) {
            require(
                    Law.SENDABLE,
                    checked.choices(offer.kind(), Pace.CAREFUL).contains(choice),
                    "the run lacks the step of status",
                    day);
        }
        day.byHand(offer.before());
        return send(day, offer, day.session().plan(choice));
    }

    private static boolean send(SeededDay day, Offer offer, ReloadPlan plan) throws Exception {
        require(
                Law.SENDABLE,
                plan.sendable() && !plan.fails(),
                "its plan stops: " + plan.checks(),
                day);
        if (!plan.sendable() || plan.fails()) {
            return false;
        }
        List<String> failed = day.cluster.failedReloads();
        Set<String> working = day.cluster.working();
        ReloadRun run = day.send(plan);

        require(
                Law.SENDABLE,
                run.stopped().filter(stop -> stop.code() == Stop.Code.MOUNTS_CHANGED).isEmpty(),
                "it is refused",
                day);
        List<String> again = day.cluster.failedReloads().stream().skip(failed.size()).toList();
        if (offer.kind() == Kind.GO_BACK) {
            boolean sawItDown =
                    day.session()
                            .series(run)
                            .runs()
                            .getFirst()
                            .placedCells()
                            .filter(p -> p.mount().configuredVersion().equals(Plans.OLD.version()))
                            .anyMatch(p -> p.cell().probeBefore() instanceof Probe.Down);
            require(
                    Law.NO_SPREAD,
                    again.isEmpty() || !sawItDown,
                    "it goes back to a version that was down",
                    day);
            return true;
        }
        require(
                Law.ENDS,
                again.stream().allMatch(build -> Collections.frequency(failed, build) < 2),
                "a build fails a third time",
                day);
        if (!failed.isEmpty() && !day.mends) {
            List<String> harmed =
                    working.stream()
                            .filter(place ->
                                    !day.cluster.working().contains(place)
                                            && failed.stream()
                                                    .noneMatch(build ->
                                                            build.startsWith(
                                                                    place.split(" ", 2)[0])))
                            .toList();
            require(Law.NO_SPREAD, harmed.isEmpty(), "it harms " + harmed, day);
        }
        return true;
    }

    private static void checkPlaces(
            SeededDay day,
            Session session,
            Assessment now,
            NextSteps page,
            List<MountAdvice> status) {
        require(
                Law.HAS_STEP,
                !(page.best() instanceof Recommendation.Check)
                        || !page.beforeCheck().isEmpty()
                        || !status.isEmpty(),
                "the page has no step",
                day);
        // The page of a good run, or of a step-down without a series, speaks of that run alone.
        RunSeries series = session.series(day.runs.getLast());
        boolean ordinary = series.isOneGoodRun() || series.paths().isEmpty();
        for (Assessed mount : now.mounts()) {
            if (mount.needsAttention()) {
                List<MountPath> one = List.of(mount.mount().path());
                List<String> inStatus =
                        status.stream()
                                .filter(a -> a.mounts().containsAll(one))
                                .map(a -> describe(a.steps()))
                                .toList();
                List<String> inDetails =
                        session.advice(now, one).stream().map(a -> describe(a.steps())).toList();
                require(
                        Law.HAS_STEP,
                        inStatus.size() == 1,
                        one + " has no step: " + mount.state(),
                        day);
                require(
                        Law.HAS_STEP,
                        inStatus.equals(inDetails),
                        "status has " + inStatus + ", the details " + inDetails,
                        day);
                require(
                        Law.HAS_STEP,
                        ordinary || inStatus.equals(List.of(describe(page))),
                        "status has " + inStatus + ", the page " + describe(page),
                        day);
            }
        }
        if (!new Health(now).nodesDown().isEmpty() && session.tokenRefused().isEmpty()) {
            require(Law.HAS_STEP, !status.isEmpty(), "nobody asks to start the node", day);
        }
    }

    private static void checkBlame(SeededDay day, Session session, NextSteps next) {
        List<ManualStep> byHand = next.recommended().map(Offer::before).orElse(next.beforeCheck());
        if (session.tokenRefused().isPresent()
                && !(next.best() instanceof Recommendation.Nothing)) {
            boolean signsIn = byHand.stream().anyMatch(m -> m.kind() == ManualStep.Kind.SIGN_IN);
            require(
                    Law.BLAME,
                    signsIn && next.notes().isEmpty(),
                    "the token isn't named alone: " + next,
                    day);
        }
        if (day.trouble == Trouble.STANDBY_STOPS
                && day.cluster.failedReloads().isEmpty()
                && session.read().down() == 0) {
            require(
                    Law.BLAME,
                    byHand.stream().noneMatch(m -> m.kind() == ManualStep.Kind.REMOVE_CAUSE),
                    "the plugin is blamed: " + byHand,
                    day);
        }
    }

    private static String describe(NextSteps next) {
        if (!(next.best() instanceof Recommendation.Plan(NextStep step))) {
            return next.best()
                    + " "
                    + next.beforeCheck().stream()
                            .map(ManualStep::kind)
                            .distinct()
                            .sorted()
                            .toList();
        }
        return "%s %s %s"
                .formatted(
                        step.kind(),
                        step.version(),
                        step.namedNodes().stream().map(PlannedNode::name).toList());
    }

    private static void assertHolds(Law law) {
        List<String> broken = BROKEN.getOrDefault(law, List.of());
        assertEquals(
                "",
                broken.stream().limit(3).collect(Collectors.joining("\n")),
                broken.size() + " times");
        assertTrue(TESTED.getOrDefault(law, 0) > DAYS, "the days hardly test it: " + TESTED);
    }

    @Test
    void whatIsRecommendedCanBeSent() {
        assertHolds(Law.SENDABLE);
    }

    @Test
    void adviceComesToAnEnd() {
        assertHolds(Law.ENDS);
    }

    @Test
    void whateverNeedsAttentionHasAStepAndAllPlacesNameTheSame() {
        assertHolds(Law.HAS_STEP);
    }

    @Test
    void noStepSpreadsAFailedBuildOrGoesBackToOneThatWasDown() {
        assertHolds(Law.NO_SPREAD);
    }

    @Test
    void onlyWhatWasTriedIsBlamed() {
        assertHolds(Law.BLAME);
    }
}
