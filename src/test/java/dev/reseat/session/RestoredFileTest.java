package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Code.FILE_REPLACED;
import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A new build has overwritten the file of the old one, and can't start for `docs-0/`.
class RestoredFileTest {
    private static final String MOUNT = "docs-0/";
    private static final String EXITED = "plugin exited before we could connect";

    private static AdvisedCluster overwritten(ServerTraits server, int mounts) {
        AdvisedCluster site = new AdvisedCluster(server, mounts);
        site.cluster.putFile(NEW);
        site.cluster.fail(NEW, MOUNT, "bao-0", "bao-1", "bao-2");
        return site;
    }

    /// The move of that mount fails on Vault, and the user puts the old file back.
    private static AdvisedCluster restored(int mounts) throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, mounts);
        site.send(site.planFor(MOUNT, NEW));
        assertEquals(Set.of(), site.cluster.working());
        site.cluster.putFile(OLD);
        assertEquals(List.of(), site.cluster.broken());
        return site;
    }

    private static ReloadPlan back(AdvisedCluster site) {
        return back(site.session(), MOUNT);
    }

    private static ReloadPlan back(Session session, String mount) {
        NextStep back =
                NextStep.back(
                        List.of(new MountPath(mount)),
                        new WayBack.To(OLD.version(), Pinning.KEEP),
                        session.read().snapshot());
        return session.plan(ChoiceBuilder.of(back, Pace.CAREFUL));
    }

    private static void assertGoesBack(AdvisedCluster site) throws Exception {
        assertEquals(Kind.GO_BACK, site.recommended().kind());
        ReloadPlan plan = site.plan(site.recommended());
        assertEquals(List.of(), overrides(plan));
        site.send(plan);
        site.cluster.bringBack("bao-0");
        assertEquals(List.of(), site.cluster.broken());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void goingBackIsRecommendedAndTheRetryOnlyOffered(int daysLater) throws Exception {
        AdvisedCluster site = restored(1);
        site.pass(Duration.ofDays(daysLater));

        NextSteps steps = site.advice();
        assertEquals(
                List.of(Kind.GO_BACK, Kind.RETRY),
                steps.offers().stream().map(Offer::kind).toList());
        assertTrue(kinds(steps.first()).contains(ManualStep.Kind.CHECK_FILES));
        assertTrue(steps.notes().toString().contains("the next restart can take docs-0/ down"));
        assertGoesBack(site);
    }

    /// Returns the steps of the failed run's page after a repair and a check: before the next reading, and after it.
    private static List<NextSteps> checkedAfter(Consumer<LivingCluster> repair) throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, 1);
        ReloadRun run = site.send(site.planFor(MOUNT, NEW));
        Session session = site.session();
        Assessment before = session.read();
        repair.accept(site.cluster);
        site.pass(Duration.ofMinutes(1));
        for (ReloadEvent event : session.checkAgain(run)) {
            run = run.after(event);
        }
        return List.of(
                session.nextSteps(session.series(run), before),
                session.nextSteps(session.series(run), session.read()));
    }

    @Test
    void aCheckKeepsTheWayBackBlue() throws Exception {
        for (NextSteps steps : checkedAfter(cluster -> cluster.putFile(OLD))) {
            assertEquals(Kind.GO_BACK, steps.blue().orElseThrow().kind());
        }
    }

    @Test
    void aCheckThatFindsTheNewBuildWorkingRecommendsNoWayBack() throws Exception {
        Consumer<LivingCluster> mendAndRestart =
                cluster -> {
                    cluster.failNoMore();
                    cluster.bringBack("bao-0");
                };
        for (NextSteps steps : checkedAfter(mendAndRestart)) {
            assertFalse(
                    steps.of(Kind.GO_BACK).stream().anyMatch(steps::recommends), steps::toString);
        }
    }

    @Test
    void aNeighborThatNeedsTheSameFileDoesNotStopTheWayBack() throws Exception {
        assertGoesBack(restored(2));
    }

    @Test
    void aPlainMoveKeepsItsWarnings() throws Exception {
        ReloadPlan move = restored(2).planFor(MOUNT, OLD);
        assertTrue(move.says(FILE_REPLACED) && move.says(Check.Code.NEIGHBOR_CANNOT_START));
    }

    @Test
    void aFailureOnAStandbyShowsNothingAboutTheFileOfTheActiveNode() throws Exception {
        AdvisedCluster site = overwritten(Example.BAO_2_7, 1);
        site.cluster.tune(MOUNT, NEW.version());
        site.send(site.planFor(MOUNT, null, "bao-1"));
        assertEquals(List.of("bao-1 docs-0/"), site.cluster.broken());

        assertTrue(back(site).says(FILE_REPLACED));
    }

    @Test
    void aLostAnswerIsNoFailure() throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, 1);
        site.cluster.refuse(2, RecordedCalls.LOST);
        site.send(site.plan(ReloadScope.LOCAL, NEW.version()));
        assertEquals(1, site.session().read().failures().unanswered().size());

        assertTrue(back(site).says(FILE_REPLACED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.0.1", "v3.0.0"})
    void aVersionThatWasRegisteredSinceMayHaveTakenTheFile(String version) throws Exception {
        AdvisedCluster site = restored(1);
        site.cluster.register(Example.build(version));

        assertTrue(back(site).says(FILE_REPLACED));
    }

    @Test
    void aHigherVersionFromBeforeTheFailureChangesNothing() throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, 1);
        site.cluster.register(Example.build("v3.0.0"));
        site.send(site.planFor(MOUNT, NEW));
        site.cluster.putFile(OLD);

        assertGoesBack(site);
    }

    @Test
    void thatHigherVersionHidesNoneThatWasRegisteredSince() throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, 1);
        site.cluster.register(Example.build("v3.0.0"));
        site.send(site.planFor(MOUNT, NEW));
        site.cluster.putFile(OLD);
        site.cluster.register(Example.build("v2.0.1"));

        assertTrue(back(site).says(FILE_REPLACED));
    }

    @Test
    void aStartOfTheNewBuildBeforeTheFailureChangesNothing() throws Exception {
        AdvisedCluster site = overwritten(Example.VAULT_1_20, 2);
        site.send(site.planFor("docs-1/", NEW));
        site.cluster.putFile(OLD);
        site.cluster.putFile(NEW);
        site.send(site.planFor(MOUNT, NEW));
        site.cluster.putFile(OLD);

        assertFalse(back(site).says(FILE_REPLACED));
    }

    @Test
    void aStartOfTheNewBuildAfterTheFailureShowsThatItsFileIsBack(@TempDir Path folder)
            throws Exception {
        try (FailureRig rig = sharingFiles(folder, Plans.ROWS)) {
            fails(rig, EXITED);
            assertFalse(back(rig.session(), "crm/").says(FILE_REPLACED));

            rig.succeeds(rig.plan("billing/"), NEW);
            rig.runs("billing/", NEW);

            assertTrue(back(rig.session(), "crm/").says(FILE_REPLACED));
        }
    }

    @Test
    void anotherPluginThatTheRunHasMovedWellIsNotTakenBackFirst(@TempDir Path folder)
            throws Exception {
        NextStep first = (NextStep) afterTwoPlugins(folder, NEW).recommended().orElseThrow().step();

        assertEquals(Kind.GO_BACK, first.kind());
        assertEquals(List.of(new MountPath("billing/"), new MountPath("crm/")), first.mounts());
    }

    @Test
    void thatPluginIsNotTakenBackInsteadOfOneThatSomebodyElseHasChanged(@TempDir Path folder)
            throws Exception {
        NextSteps steps = afterTwoPlugins(folder, Example.build("v3.0.0"));

        assertFalse(steps.of(Kind.GO_BACK).stream().anyMatch(steps::recommends), steps::toString);
    }

    /// One run moves another plugin and `billing/` well, and fails for `crm/`.
    ///
    /// @param billing the build that `billing/` has by the time of the advice
    private static NextSteps afterTwoPlugins(Path folder, PluginBuild billing) throws Exception {
        PluginBuild from = Example.build("v0.1.0");
        PluginBuild to = Example.build("v0.2.0");
        List<Plugin> rows = new ArrayList<>(Plans.ROWS);
        rows.add(Example.row("docs/", "docs", Example.build("v3.0.0")));
        rows.add(Example.row("audit/", "audit", from));
        rows.add(Example.row("audit/", "audit", to));
        try (FailureRig rig = sharingFiles(folder, rows)) {
            rig.remove("payroll/");
            rig.put(Example.mount("audit/", "audit", to.version(), from));
            ReloadRun run =
                    rig.record(
                            rig.plan(rig.choice(Pace.ONE_BY_ONE, "audit/", "billing/", "crm/")),
                            r -> {
                                r.sent(0).done(0).seen(0, 0, to);
                                r.sent(1).answered(1, failed(EXITED)).seen(1, 0, NEW).closed();
                            });
            rig.put(Example.mount("audit/", "audit", to.version(), to));
            rig.put(Example.mount("billing/", "docs", billing.version(), billing));

            Session session = rig.session();
            NextSteps steps = session.nextSteps(session.series(run), session.read());
            assertEquals(2, steps.of(Kind.GO_BACK).size(), steps::toString);
            return steps;
        }
    }

    @Test
    void anotherBinaryUnderTheSameVersionHasNotFailed() throws Exception {
        AdvisedCluster site = restored(1);
        site.cluster.unregister(NEW);
        site.cluster.register(new PluginBuild(NEW.version(), Example.build("v3.0.0").sha256()));

        assertTrue(back(site).says(FILE_REPLACED));
    }

    @Test
    void aFileThatHasNeverArrivedIsNotTakenForARestoredOne() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        site.cluster.putFile(OLD);
        site.send(site.planFor(MOUNT, NEW));

        assertFalse(site.advice().notes().toString().contains("runs again"));
        assertEquals(Kind.GO_BACK, site.recommended().kind());

        site.pass(Duration.ofDays(2));
        assertTrue(back(site).says(FILE_REPLACED), "it may have arrived by now");
    }

    @ParameterizedTest
    @CsvSource({EXITED + ",false", "context canceled,true", "internal error,true"})
    void anErrorAloneCountsOnlyIfTheNewProgramHasEnded(
            String error, boolean doubted, @TempDir Path folder) throws Exception {
        try (FailureRig rig = sharingFiles(folder, Plans.ROWS)) {
            fails(rig, error);

            assertEquals(doubted, back(rig.session(), "crm/").says(FILE_REPLACED));
        }
    }

    @Test
    void aMountThatHasKeptItsOldProcessShowsNothingAboutTheFile(@TempDir Path folder)
            throws Exception {
        try (FailureRig rig = sharingFiles(folder, Plans.ROWS)) {
            rig.record(
                    rig.plan("crm/"),
                    r -> r.sent(0).done(0).seen(0, 0, OLD).givenUp(0, 0, "no change").closed());
            assertEquals(List.of("crm/ on bao-0"), rig.standing());

            assertTrue(back(rig.session(), "crm/").says(FILE_REPLACED));
        }
    }

    /// Only the old and the new version of `docs` share a file.
    private static FailureRig sharingFiles(Path folder, List<Plugin> rows) throws Exception {
        FailureRig rig = new FailureRig(folder, Example.VAULT_1_20);
        rig.databases(
                new Catalog(rows, List.of())
                        .with(
                                Plans.ROWS.stream().collect(Collectors.toMap(p -> p, Plugin::name)),
                                Set.of()));
        return rig;
    }

    /// The run ends before its probe, so only the answer tells of the failure.
    private static void fails(FailureRig rig, String error) throws Exception {
        rig.record(rig.plan("crm/"), r -> r.sent(0).answered(0, failed(error)).closed());
    }

    private static Answer failed(String error) {
        return new Answer.Failed(500, error, List.of(new Answer.Item("crm/", error)));
    }

    @Test
    void onAVaultClusterTheWayBackAsksForTheFileOnEveryNode() throws Exception {
        AdvisedCluster site = restored(1);

        String step = site.recommended().before().getFirst().text();

        assertTrue(step.startsWith("Make sure that every node has the file of docs v1.0.0"), step);
        assertTrue(back(site).checks().stream().anyMatch(c -> c.text().equals(step)));
    }

    @Test
    void openBaoAndASingleServerKeepTheirNames(@TempDir Path folder) throws Exception {
        AdvisedCluster bao = overwritten(Example.BAO_2_7, 1);
        bao.cluster.tune(MOUNT, NEW.version());
        assertTrue(comparison(back(bao)).text().contains("that bao-0, bao-1, bao-2 have the file"));

        try (FailureRig single = sharingFiles(folder, Plans.ROWS)) {
            single.raft = Optional.of(new Part.Awaited<>());
            single.nodes(Example.threeNodes().subList(0, 1));
            assertTrue(
                    comparison(back(single.session(), "crm/"))
                            .text()
                            .contains("that bao-0 has the file"));
        }
    }

    private static ManualStep comparison(ReloadPlan plan) {
        return ManualStep.comparisons(plan).getFirst();
    }

    @Test
    void theComparisonTestsForAnExecutableFileAndEndsWithTheSum() throws Exception {
        assertEquals(
                List.of(
                        "test -x \"PLUGIN_DIRECTORY/docs\" || echo \"WARNING: PLUGIN_DIRECTORY/docs is missing or not executable\";",
                        "echo \"" + OLD.sha256() + "  PLUGIN_DIRECTORY/docs\" | sha256sum -c"),
                comparison(back(restored(1))).command().lines().toList());
    }

    @Test
    void theCommandsOfARepairCheckTheStandbysPodsToo(@TempDir Path folder) throws Exception {
        Tunnel.Kubernetes pods = new Tunnel.Kubernetes("prod", "vault", "bao-0");
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            rig.cluster.through(pods);
            rig.nodes(
                    Example.threeNodes().stream()
                            .map(n ->
                                    n.routed(
                                            new NodeAddress(
                                                    "https://" + pods.hostOf(n.name()) + ":8200"),
                                            Node.Way.OWN))
                            .toList());

            String commands = retryAfter(rig, Trials.MISSING).before().getFirst().command();

            assertTrue(commands.contains("exec bao-2 -- sha256sum"), commands);
        }
    }

    private static Offer retryAfter(FailureRig rig, String error) throws Exception {
        ReloadRun run =
                rig.record(
                        rig.plan("crm/"),
                        r -> r.sent(0).answered(0, failed(error)).seen(0, 0, OLD).closed());
        Session session = rig.session();
        return session.nextSteps(session.series(run), session.read()).of(Kind.RETRY).getFirst();
    }
}
