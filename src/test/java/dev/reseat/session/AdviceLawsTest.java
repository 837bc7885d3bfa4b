package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Stop;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.SeededDay.Trouble;
import dev.reseat.ui.details.DetailsButtons;
import dev.reseat.ui.reload.run.PageButtons;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plays seeded bad days on each kind of server, with an administrator who presses the blue button or runs the recommended
/// command, as the seed says. Each test is one law of the adviser.
class AdviceLawsTest {
    private static final int STEPS = 16;
    private static final int DAYS = Integer.getInteger("laws.days", 64);

    /// The days that no advice can end well, with their reasons.
    private static final Map<String, String> EXCUSED =
            Map.of(
                    "Vault Community 1.20.0, seed 44",
                    "The plugin fails to initialize only on the node that takes over. It responds there, so no reading shows that.");

    private enum Law {
        SENDABLE,
        ENDS,
        HAS_STEP,
        NO_SPREAD,
        BLAME,
        SAFE_BY_DEFAULT
    }

    private static final Map<Law, List<String>> BROKEN = new EnumMap<>(Law.class);
    private static final Map<Law, Integer> TESTED = new EnumMap<>(Law.class);

    @BeforeAll
    static void play(@TempDir Path folder) throws Exception {
        for (ServerTraits traits :
                List.of(
                        Example.BAO_2_7,
                        Example.BAO_2_7_1,
                        Example.BAO_2_6,
                        Example.VAULT_1_20,
                        Example.VAULT_1_15,
                        Example.ENTERPRISE)) {
            // Most of what can go wrong needs standbys that crash.
            int days = traits.nodesTakeTurns() ? 4 * DAYS : DAYS;
            for (int seed = 0; seed < days; seed++) {
                SeededDay day = new SeededDay(traits, seed);
                day.begin();
                new Administrator(day, new CommandUser(folder)).followAdvice();
            }
        }
    }

    private static final class Administrator {
        private final SeededDay day;
        private final CommandUser terminal;
        private Session window;

        /// The last run, with the checks that the window has made.
        private ReloadRun shown;

        Administrator(SeededDay day, CommandUser terminal) {
            this.day = day;
            this.terminal = terminal;
            this.window = day.session();
            this.shown = day.runs.getLast();
        }

        private void require(Law law, boolean holds, String otherwise) {
            TESTED.merge(law, 1, Integer::sum);
            if (!holds) {
                BROKEN.computeIfAbsent(law, _ -> new ArrayList<>())
                        .add(otherwise + "\n  " + String.join("\n  ", day.story));
            }
        }

        void followAdvice() throws Exception {
            if (day.trouble == Trouble.RESTARTED_BY_HAND) {
                checkAgain();
            }
            checkOwnPlans();
            takeSteps();
            if (!healthy()
                    && (day.trouble == Trouble.STOPS_WORKING
                            || day.trouble == Trouble.CONNECTIONS)) {
                Assessment now = day.session().read();
                require(
                        Law.ENDS,
                        now.down() + now.failed() == 0 || offersWayBack(),
                        "it ends without the version that works");
            }
            if (!healthy()) {
                day.story.add("from now on, causes are removed");
                day.mends = true;
                if (day.askedToMend) {
                    day.mend();
                }
                takeSteps();
                repairAfterMending();
                takeSteps();
            }
            require(
                    Law.ENDS,
                    healthy() || EXCUSED.containsKey(day.name),
                    "a dead end: %s down, %s away"
                            .formatted(day.cluster.broken(), day.cluster.away()));
            checkPlansOfLargerSite();
        }

        /// Adds what no day's story needs, and plans once more.
        private void checkPlansOfLargerSite() {
            switch (day.trouble) {
                case CONNECTIONS -> {
                    String[] names =
                            IntStream.rangeClosed(0, KnownHarm.MOST_SESSIONS)
                                    .mapToObj(n -> "app-" + n)
                                    .toArray(String[]::new);
                    day.cluster.addConnections(names);
                    List<Connections.Config> all =
                            Stream.of(names)
                                    .map(name -> new Connections.Config(LivingCluster.ENGINE, name))
                                    .toList();
                    checkOwnPlan(new Connections("pg", Plans.NEW.version(), all));
                }
                case USER_STOPS -> {
                    day.cluster.addConnection("open", Plans.NEW);
                    day.cluster.with(
                            LivingCluster.Program.MISSING, SeededDay.NODES.toArray(String[]::new));
                    day.cluster.addConnection("dead", Plans.NEW);
                    Session session = day.session();
                    session.read();
                    checkDefault(session, day.plan(List.of(LivingCluster.ENGINE), null), false);
                }
                case NONE -> {
                    PluginBuild unused =
                            day.cluster.versions().contains(Plans.NEW.version())
                                    ? Plans.OLD
                                    : Plans.NEW;
                    day.cluster.addChildMount(unused);
                    day.cluster.unregister(unused);
                    checkOwnPlan(new ReloadTarget.ActiveNode());
                }
                default -> {}
            }
        }

        private void checkOwnPlan(ReloadTarget target) {
            Session session = day.session();
            checkDefault(session, session.plan(ChoiceBuilder.of(target)), false);
        }

        /// Plans what an administrator may try without any advice, and sends nothing.
        private void checkOwnPlans() {
            Session session = day.session();
            List<MountPath> mounts =
                    day.cluster.snapshot().mounts().stream()
                            .filter(Mount::external)
                            .map(Mount::path)
                            .toList();
            session.read();
            checkOwnPlan(new ReloadTarget.ActiveNode());
            if (day.trouble == Trouble.CONNECTIONS) {
                checkDefault(session, day.plan(List.of(LivingCluster.ENGINE), null), false);
            }
            checkDefault(session, day.plan(mounts, null), false);
            ReloadPlan move = day.plan(mounts, Plans.NEW.version());
            checkDefault(session, move, false);
            checkTrial(day.plan(mounts, Plans.OLD.version()).choice());
            checkTrial(move.choice());
        }

        /// Requires that no way leads around a trial, and that each failed start stops its plan.
        private void checkTrial(ReloadChoice move) {
            ClusterSnapshot seen = day.cluster.snapshot();
            Map<String, Set<String>> rights = new HashMap<>(Trials.all().byPath());
            FakeRuns runs = FakeRuns.willing();
            Session session = day.session(runs);
            session.see(Assessment.of(seen.withRights(Example.known(new Capabilities(rights)))));
            ReloadPlan plan = session.draft(session.newest(), move);
            if (!plan.says(Check.Code.TRIED_FIRST)) {
                return;
            }
            Approval approval =
                    Approval.of(plan).unreviewed().accepting(List.of(Check.Code.UNSEEN_NODES));
            BiConsumer<String, Boolean> refused =
                    (way, waits) -> {
                        runs.trialWaits(waits);
                        StartResult result =
                                session.apply(approval, SecretValues.NONE, _ -> {}, () -> true);
                        require(
                                Law.SAFE_BY_DEFAULT,
                                result instanceof Refusal,
                                "a build that ends as it starts is sent " + way);
                    };
            runs.trying(Trials.of(plan, _ -> new WouldFail("Unrecognized remote plugin message")));
            refused.accept("after its trial", false);
            refused.accept("while an earlier trial waits", true);
            runs.rehearsing(Trials.of(plan, _ -> new Starts()));
            session.rehearse(approval, _ -> {});
            refused.accept("after an old rehearsal", false);
            rights.put(Capabilities.mount(PluginType.SECRET), Set.of("update"));
            session.see(Assessment.of(seen.withRights(Example.known(new Capabilities(rights)))));
            refused.accept("with a token that may not disable mounts", false);
        }

        /// Requires that neither `--yes` nor a blue button sends a plan with known harm.
        private void checkDefault(Session session, ReloadPlan plan, boolean recommended) {
            KnownHarm.of(plan, day.cluster)
                    .ifPresent(harm ->
                            require(
                                    Law.SAFE_BY_DEFAULT,
                                    !plan.sendable()
                                            || (session.objection(
                                                                    Approval.of(plan)
                                                                            .accepting(
                                                                                    List.of(
                                                                                            Check
                                                                                                    .Code
                                                                                                    .UNSEEN_NODES)))
                                                            .isPresent()
                                                    && session.alarming(plan, recommended)),
                                    "no override is needed, although " + harm));
        }

        private void takeSteps() throws Exception {
            int step = 0;
            while (step < STEPS && takeStep()) {
                step++;
            }
            require(Law.ENDS, step < STEPS, "the advice goes on");
            require(Law.ENDS, !day.cluster.hasCrashedNode(), "a node crashes at each start");
        }

        private boolean healthy() {
            return day.cluster.broken().isEmpty()
                    && new Health(day.session().read()).nodesDown().isEmpty();
        }

        /// No reading shows that a cause is gone. So after two bad attempts, the act by hand includes the repair that is offered with it.
        private void repairAfterMending() throws Exception {
            List<PrintedCommand> status = status();
            if (!healthy() && day.mended && status.stream().anyMatch(PrintedCommand::checks)) {
                Optional<PrintedCommand> repair =
                        status.stream()
                                .filter(c -> List.of("HEAL", "RETRY").contains(c.kind()))
                                .filter(c ->
                                        c.before().stream()
                                                .anyMatch(m ->
                                                        m.kind() == ManualStep.Kind.REMOVE_CAUSE))
                                .findFirst();
                if (repair.isPresent()) {
                    run(repair.get(), false);
                }
            }
        }

        private boolean offersWayBack() {
            return status().stream().anyMatch(command -> command.kind().equals("GO_BACK"));
        }

        private List<PrintedCommand> status() {
            return PrintedCommand.of(
                    terminal.run(host -> PrintedSteps.ofStatus(host, day.session())));
        }

        /// Returns false once nothing is left that this administrator does.
        private boolean takeStep() throws Exception {
            // An act by hand can include a reload.
            if (!shown.plan().id().equals(day.runs.getLast().plan().id())) {
                shown = day.runs.getLast();
                window = day.session();
            }
            Assessment now = window.read();
            NextSteps steps = window.nextSteps(window.series(shown), now);
            PageButtons page = PageButtons.of(shown, now, steps);
            List<PrintedCommand> status = status();
            checkStatus(now, status);
            if (steps.equals(NextSteps.CHECK_FIRST)) {
                return checkAgain();
            }
            checkPlaces(now, steps, page, status);
            checkBlame(steps.first(), page.step().map(step -> step.kind().name()).orElse(""));
            // Each group of mounts has its own recommendation, and a check doesn't hold up the
            // others.
            Optional<PrintedCommand> command =
                    status.stream()
                            .filter(PrintedCommand::recommended)
                            .min(Comparator.comparing(PrintedCommand::checks));
            boolean pageIsDone = page.step().isEmpty() && !page.checks();
            if (command.isPresent() && (pageIsDone || day.random.nextBoolean())) {
                return run(command.get(), true);
            }
            day.story.add("page: " + page.text());
            boolean changed = day.byHand(steps.first());
            if (page.step().isPresent()) {
                return send(
                        page.step().get().kind().name(),
                        day.session().plan(ChoiceBuilder.of(page.step().get(), Pace.CAREFUL)),
                        steps.recommended().orElseThrow().overrides().stream()
                                .map(NeededOverride::code)
                                .toList());
            }
            if (page.checks() && (changed || shown.checkedAgain().isEmpty())) {
                return checkAgain();
            }
            // The page waits for a mount of another series, whose step is in `status`.
            return day.trouble == Trouble.KILLED_AFTER_ANOTHER_MOVE
                    && command.filter(c -> !c.checks()).isPresent()
                    && run(command.get(), true);
        }

        private boolean checkAgain() {
            day.story.add("check again");
            for (ReloadEvent event : window.checkAgain(shown)) {
                shown = shown.after(event);
            }
            return true;
        }

        /// @param first false if a refused command has printed this one
        private boolean run(PrintedCommand command, boolean first) throws Exception {
            day.story.add("command: " + command.arguments());
            boolean changed = day.byHand(command.before());
            if (command.checks()) {
                return changed && checkAgain();
            }
            Session session = day.session();
            Optional<ReloadChoice> choice = command.choice(session, day.runs);
            require(Law.SENDABLE, choice.isPresent(), "the run lacks the step of its command");
            if (choice.isEmpty()) {
                return false;
            }
            ReloadPlan plan = session.plan(choice.get());
            boolean causeStays =
                    !day.mends
                            && command.before().stream()
                                    .anyMatch(m -> m.kind() == ManualStep.Kind.REMOVE_CAUSE);
            if (!plan.fails() || !causeStays) {
                return send(command.kind(), plan, command.accept());
            }
            // The command refuses, and prints the steps after the failed run.
            CheckedRun failed = CheckedRun.of(session, day.runs.getLast(), false);
            Optional<PrintedCommand> instead =
                    PrintedCommand.of(
                                    terminal.run(host -> PrintedSteps.ofRun(host, session, failed)))
                            .stream()
                            .filter(PrintedCommand::recommended)
                            .findFirst();
            return first && instead.isPresent() && run(instead.get(), false);
        }

        /// @param announced the overrides that the advice has named
        private boolean send(String kind, ReloadPlan plan, List<String> announced)
                throws Exception {
            Session session = day.session();
            session.read();
            checkDefault(session, plan, true);
            require(
                    Law.SENDABLE,
                    session.historyChecks(plan).stream()
                            .allMatch(c -> announced.contains(c.code().name())),
                    "nothing has announced " + session.historyChecks(plan));
            boolean stops =
                    !plan.sendable()
                            || plan.checks().stream()
                                    .filter(Check::fails)
                                    .anyMatch(c ->
                                            !announced.contains(c.code().name())
                                                    || (c.code() == Check.Code.DOWN_ON_STANDBYS
                                                            && !day.paused));
            require(Law.SENDABLE, !stops, "its plan stops: " + plan.checks());
            if (stops) {
                return false;
            }
            List<String> failed = day.cluster.failedReloads();
            Set<String> working = day.cluster.working();
            List<String> exposed = day.cluster.exposedToWrites();
            shown = day.send(plan);
            require(
                    Law.NO_SPREAD,
                    day.paused || day.cluster.exposedToWrites().equals(exposed),
                    "a write would crash " + day.cluster.exposedToWrites());
            require(
                    Law.NO_SPREAD,
                    day.cluster.crashedByMigration().isEmpty(),
                    "a migration crashes " + day.cluster.crashedByMigration());
            window = day.session();
            require(
                    Law.SENDABLE,
                    shown.stopped()
                            .filter(stop -> stop.code() == Stop.Code.MOUNTS_CHANGED)
                            .isEmpty(),
                    "it is refused");
            List<String> again = day.cluster.failedReloads().stream().skip(failed.size()).toList();
            // A node that crashes takes its mounts along, which the other nodes go on serving.
            List<String> harmed = day.cluster.broken().stream().filter(working::contains).toList();
            if (kind.equals("GO_BACK")) {
                checkWayBack(plan, again);
                boolean known =
                        failed.stream()
                                .anyMatch(build -> build.endsWith(" " + plan.choice().version()));
                require(
                        Law.NO_SPREAD,
                        harmed.isEmpty() || !known,
                        "a version that has failed harms " + harmed);
                return true;
            }
            require(
                    Law.ENDS,
                    again.stream().allMatch(build -> Collections.frequency(failed, build) < 2),
                    "a build fails a third time");
            require(
                    Law.NO_SPREAD,
                    harmed.isEmpty() || failed.isEmpty() || day.mends,
                    "it harms " + harmed);
            return true;
        }

        private void checkWayBack(ReloadPlan plan, List<String> failed) {
            boolean sawItDown =
                    window.series(shown)
                            .runs()
                            .getFirst()
                            .placedCells()
                            .filter(p -> p.mount().configuredVersion().equals(Plans.OLD.version()))
                            .anyMatch(p -> p.cell().probeBefore() instanceof Probe.Down);
            require(
                    Law.NO_SPREAD,
                    failed.isEmpty() || !sawItDown,
                    "it goes back to a version that was down");
            if (day.trouble == Trouble.KILLED_AFTER_ANOTHER_MOVE) {
                Set<Boolean> moves =
                        plan.mounts().stream()
                                .map(m -> m.path().value().equals("docs-0/"))
                                .collect(Collectors.toSet());
                require(
                        Law.SENDABLE,
                        moves.size() == 1,
                        "one way back holds the mounts of two moves");
            }
        }

        private void checkStatus(Assessment now, List<PrintedCommand> status) {
            List<PrintedCommand> recommended =
                    status.stream().filter(PrintedCommand::recommended).toList();
            recommended.forEach(command -> checkBlame(command.before(), command.kind()));
            if (window.tokenRefused().isPresent()) {
                return;
            }
            require(
                    Law.HAS_STEP,
                    recommended.stream().noneMatch(c -> c.checks() && c.before().isEmpty()),
                    "status recommends status");
            if (now.mounts().stream().anyMatch(Assessed::needsAttention)
                    || !new Health(now).nodesDown().isEmpty()) {
                require(Law.HAS_STEP, !recommended.isEmpty(), "status has no step");
            }
            boolean halfDone = day.cluster.versions().size() > 1 && day.runs.size() == 1;
            if (halfDone && day.trouble == Trouble.USER_STOPS) {
                require(
                        Law.HAS_STEP,
                        status.stream()
                                .filter(c -> !c.recommended())
                                .map(PrintedCommand::kind)
                                .toList()
                                .equals(List.of("GO_BACK", "CONTINUE")),
                        "a canary has " + status);
            } else if (halfDone) {
                require(
                        Law.HAS_STEP,
                        !recommended.isEmpty(),
                        "status doesn't name the unfinished move");
            }
            for (PrintedCommand command : status) {
                if (command.kind().equals("GO_BACK")
                        && day.trouble == Trouble.KILLED_AFTER_ANOTHER_MOVE) {
                    Set<Boolean> moves =
                            command.choice(day.session(), day.runs).stream()
                                    .flatMap(choice ->
                                            choice.target()
                                                            instanceof
                                                            ReloadTarget.OfMounts(var mounts)
                                                    ? mounts.stream()
                                                    : Stream.empty())
                                    .map(mount -> mount.value().equals("docs-0/"))
                                    .collect(Collectors.toSet());
                    require(
                            Law.SENDABLE,
                            moves.size() == 1,
                            command.arguments() + " is refused, or undoes two moves: " + moves);
                }
            }
        }

        /// Compares the blue buttons of page and details, and the command that `status` recommends.
        private void checkPlaces(
                Assessment now, NextSteps steps, PageButtons page, List<PrintedCommand> status) {
            require(
                    Law.HAS_STEP,
                    !page.checks() || !steps.first().isEmpty() || !status.isEmpty(),
                    "the page has no step");
            // The page of a good run, or of a step-down without a series, speaks of that run alone.
            RunSeries series = window.series(shown);
            if (series.isOneGoodRun() || day.trouble == Trouble.KILLED_AFTER_ANOTHER_MOVE) {
                return;
            }
            boolean halfDone = day.cluster.versions().size() > 1;
            for (Assessed mount : now.mounts()) {
                MountPath path = mount.mount().path();
                if (series.paths().contains(path) && (mount.needsAttention() || halfDone)) {
                    // Only the most serious problem gets a blue button.
                    boolean first = mount.down() || now.down() == 0;
                    String details = describe(DetailsButtons.of(now, path, window::advice).blue());
                    require(
                            Law.HAS_STEP,
                            details.equals(describe(first ? page.step() : Optional.empty())),
                            "the details of %s have %s, the page %s"
                                    .formatted(path, details, describe(page.step())));
                    // A new command doesn't know that the cause has outlasted a check.
                    List<String> kinds =
                            status.stream()
                                    .filter(PrintedCommand::recommended)
                                    .map(PrintedCommand::kind)
                                    .toList();
                    String onPage =
                            steps.recommended().map(offer -> offer.kind().name()).orElse("CHECK");
                    require(
                            Law.HAS_STEP,
                            kinds.contains(onPage)
                                    || (shown.checkedAgain().isPresent()
                                            && steps.offers().stream()
                                                    .anyMatch(NextSteps.Offer::blocked))
                                    || (kinds.isEmpty() && !page.checks() && page.step().isEmpty()),
                            "status has %s, the page %s".formatted(kinds, onPage));
                }
            }
        }

        private void checkBlame(List<ManualStep> byHand, String recommended) {
            if (window.tokenRefused().isPresent() && !byHand.isEmpty()) {
                require(
                        Law.BLAME,
                        byHand.stream().anyMatch(m -> m.kind() == ManualStep.Kind.SIGN_IN),
                        "the token isn't named: " + byHand);
                return;
            }
            List<String> failed = day.cluster.failedReloads();
            List<String> broken = day.cluster.broken();
            if (failed.isEmpty()
                    && broken.isEmpty()
                    && List.of(Trouble.STANDBY_STOPS, Trouble.LEADER_DIES).contains(day.trouble)) {
                require(
                        Law.BLAME,
                        !recommended.equals("GO_BACK"),
                        "it gives up a version that has failed nowhere");
                require(
                        Law.BLAME,
                        byHand.stream().noneMatch(m -> m.kind() == ManualStep.Kind.REMOVE_CAUSE),
                        "the plugin is blamed: " + byHand);
            }
            for (ManualStep manual : byHand) {
                for (String node : SeededDay.NODES) {
                    boolean innocent =
                            !day.cluster.away().contains(node)
                                    && Stream.concat(failed.stream(), broken.stream())
                                            .noneMatch(place -> place.startsWith(node));
                    boolean blamed =
                            manual.kind() == ManualStep.Kind.REMOVE_CAUSE
                                    && manual.nodes().contains(node);
                    require(
                            Law.BLAME,
                            !(innocent && blamed),
                            node + " is blamed: " + manual.text());
                }
            }
        }
    }

    private static String describe(Optional<FollowUp> blue) {
        if (!(blue.orElse(null) instanceof NextStep step)) {
            return blue.toString();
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
    void noStepTakesDownWhatWorksOrSpreadsAFailureByAnythingThatIsKnown() {
        assertHolds(Law.NO_SPREAD);
    }

    @Test
    void noPlanWithKnownHarmIsSentWithoutAnOverride() {
        assertHolds(Law.SAFE_BY_DEFAULT);
    }

    @Test
    void onlyWhatWasTriedIsBlamed() {
        assertHolds(Law.BLAME);
    }
}
