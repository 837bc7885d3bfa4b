package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Cure;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The window's part in the trial before a plan, and in the way back to a version whose file was overwritten.
@Headless
class RehearsalFirstTest {
    private static ClusterSnapshot setBack(String newFile) {
        return setBack(newFile, Plans.NEW);
    }

    private static ClusterSnapshot setBack(String newFile, PluginBuild running) {
        Catalog catalog =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(
                                        Plans.ROWS.getFirst(),
                                        "docs",
                                        Plans.ROWS.getLast(),
                                        newFile),
                                Set.of());
        return Example.snapshot(
                        Example.BAO_2_7,
                        List.of(Example.mount("docs/", "docs", Plans.OLD.version(), running)),
                        Plans.ROWS)
                .withCatalog(Example.known(catalog));
    }

    private static SampleWindow plan(ClusterSnapshot cluster) {
        SampleWindow window = SampleWindow.staging(cluster);
        window.shown(1280, 800);
        window.laidOut();
        window.choose(List.of(new MountPath("docs/"))).arrange();
        return window;
    }

    private static boolean blue(SampleWindow window, String id) {
        Node button = window.laidOut().lookup(id);
        return button.isVisible() && button.getStyleClass().contains("primary");
    }

    private static boolean maySend(SampleWindow window) {
        return !window.laidOut().lookup("#reload-confirm-send").isDisabled();
    }

    private static CheckBox sums(SampleWindow window) {
        return (CheckBox) window.laidOut().lookup("#reload-confirm-sums");
    }

    @Test
    void theWayBackToASharedFileWaitsUntilTheUserHasComparedTheSums() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs").withRights(Example.known(Trials.all())));
            assertTrue(blue(window, "#reload-review"));
            assertFalse(blue(window, "#reload-rehearse"));

            window.press("#reload-review").arrange();
            assertFalse(maySend(window));
            sums(window).setSelected(true);
            window.press("#reload-confirm-send").arrange();

            assertEquals(2, window.runs.tried().getFirst().standbys().size());
            assertEquals(1, window.runs.started().size());
        });
    }

    @Test
    void aGoodRehearsalAnswersThatQuestion() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs").withRights(Example.known(Trials.all())));
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Starts()));
            window.press("#reload-rehearse").arrange();
            window.press("#reload-review").arrange();

            assertTrue(maySend(window));
        });
    }

    private static SampleWindow refusedByTrial() {
        SampleWindow window = plan(setBack("docs-2").withRights(Example.known(Trials.all())));
        window.runs.trying(
                Trials.of(
                        window.plan(),
                        n -> n == 2 ? new WouldFail("checksums did not match") : new Starts()));
        window.press("#reload-review").arrange();
        assertTrue(says(window, "#reload-confirm-notes", "tries the build first"));
        window.press("#reload-confirm-send").arrange();
        assertTrue(says(window, "#reload-trial-failed", "put the registered build there"));
        assertEquals(List.of(), window.runs.started());
        return window;
    }

    @Test
    void afterAFailedTrialAndItsCureTheSameBlueButtonWorks() {
        Toolkit.run(() -> {
            SampleWindow window = refusedByTrial();
            // a look at the override must not leave it on
            window.press("#reload-trial-anyway").arrange();
            window.press("#reload-confirm-cancel").arrange();
            assertTrue(blue(window, "#reload-review"));

            window.runs.trying(Trials.of(window.plan(), _ -> new Starts()));
            window.press("#reload-review").arrange();
            window.press("#reload-confirm-send").arrange();

            assertEquals(2, window.runs.tried().size());
            assertFalse(window.runs.started().getFirst().fails());
        });
    }

    @Test
    void theLastStepOfTheCureNamesTheButtonThatTriesAgain() {
        Toolkit.run(() -> {
            SampleWindow window = refusedByTrial();
            String button = ((Labeled) window.laidOut().lookup("#reload-review")).getText();

            assertTrue(says(window, "#reload-trial-failed", "Try again with “" + button + "”"));
        });
    }

    @Test
    void anEntryThatHasChangedBlamesNoFileAndReadsTheClusterAgain() {
        Toolkit.run(() -> {
            SampleWindow window = plan(single());
            window.runs.trying(Trials.of(window.plan(), _ -> CannotTell.ENTRY_CHANGED));
            window.press("#reload-review").arrange();
            int readings = window.cluster.readings();

            window.press("#reload-confirm-send").arrange();

            assertTrue(says(window, "#reload-not-started", "has another sha256 now"));
            assertTrue(window.cluster.readings() > readings);
            assertEquals(List.of(), window.runs.started());
        });
    }

    @Test
    void aFailedTrialHidesTheGreenCardOfAnEarlierRehearsal() {
        Toolkit.run(() -> {
            SampleWindow window = plan(single());
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Starts()));
            window.press("#reload-rehearse").arrange();
            assertTrue(says(window, "#reload-panel", " starts on "));

            window.runs.trying(
                    Trials.of(window.plan(), _ -> new WouldFail("checksums did not match")));
            window.press("#reload-review").arrange();
            window.press("#reload-confirm-send").arrange();

            assertFalse(says(window, "#reload-panel", " starts on "));
        });
    }

    @Test
    void aRunSaysThatItsTrialHadNoResult() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs-2").withRights(Example.known(Trials.all())));
            window.runs.trying(Trials.of(window.plan(), _ -> new CannotTell("it didn’t answer")));
            window.press("#reload-review").arrange();
            window.press("#reload-confirm-send").arrange();

            assertTrue(says(window, "#run-trial-open", "it didn’t answer"));
        });
    }

    @Test
    void reloadAnywayNamesTheFailureAndOutlastsARefresh() {
        Toolkit.run(() -> {
            SampleWindow window = refusedByTrial();
            window.press("#reload-trial-anyway").arrange();
            window.show(setBack("docs-2").withRights(Example.known(Trials.all()))).arrange();
            assertTrue(says(window, "#reload-confirm-fails", "doesn’t start on"));
            assertFalse(blue(window, "#reload-confirm-send"));
            window.press("#reload-confirm-send").arrange();

            assertTrue(window.runs.started().getFirst().fails());
        });
    }

    /// Returns a reading of a later day, in which each node runs a build from the shared file.
    private static ClusterSnapshot running(PluginBuild build, int day) {
        ClusterSnapshot usual = setBack("docs", build);
        MountLocation docs = new MountLocation(usual.namespace(), new MountPath("docs/"));
        List<ExternalMounts.Row> rows =
                Example.threeNodes().stream()
                        .map(n -> new ExternalMounts.Row(n.asked(), docs, "docs", build))
                        .toList();
        return ClusterSnapshot.awaited(
                        usual.traits(),
                        usual.clusterName(),
                        usual.namespace(),
                        SampleCluster.READ.plus(Duration.ofDays(day)))
                .withCatalog(usual.catalog())
                .withSecrets(usual.secrets())
                .withAuths(usual.auths())
                .withToken(usual.token())
                .withRaft(usual.raft())
                .withDatabases(usual.databases())
                .withNodes(usual.nodes())
                .withRights(Example.known(Trials.all()))
                .withExternal(Example.known(new ExternalMounts(rows, List.of())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSecondWayBackNeedsAComparisonOfItsOwn(boolean rehearsedAgain) {
        Toolkit.run(() -> {
            SampleWindow window = plan(running(Plans.NEW, 0));
            window.runs.rehearsing(
                    Trials.of(window.plan(), _ -> new WouldFail("checksums did not match")));
            window.press("#reload-rehearse").arrange();
            if (rehearsedAgain) {
                window.runs.rehearsing(
                        Trials.of(
                                window.plan(),
                                _ -> new CannotTell("the file is gone", true, Optional.empty())));
                window.press("#reload-rehearse").arrange();
            }
            assertEquals(rehearsedAgain, blue(window, "#reload-review"));

            window.show(running(Plans.OLD, 1)).show(running(Plans.NEW, 2)).arrange();
            assertFalse(window.plan().says(Check.Code.FAILS_ON_NODE));
            window.press("#reload-review").arrange();
            assertTrue(sums(window).isVisible());
            assertFalse(maySend(window));
        });
    }

    @Test
    void aRehearsalThatCannotBeginIsNotOfferedAndTheFileIsStillARisk() {
        Toolkit.run(() -> {
            PluginBuild replaced = new PluginBuild(Plans.NEW.version(), "0f".repeat(32));
            SampleWindow window =
                    plan(setBack("docs", replaced).withRights(Example.known(Trials.all())));
            assertFalse(window.laidOut().lookup("#reload-rehearse").isVisible());
            assertTrue(says(window, "#reload-reason", "You can’t rehearse this, because"));
            assertTrue(says(window, "#reload-risks", "only one of them can start"));

            window.press("#reload-review").arrange();
            assertTrue(says(window, "#reload-confirm-risks", "only one of them can start"));
        });
    }

    private static ClusterSnapshot single() {
        return setBack("docs-2")
                .withRights(Example.known(Trials.all()))
                .withNodes(Example.known(Example.threeNodes().subList(0, 1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingFileMakesCheckAgainBlueAndLeavesTheRehearsalToTheUser(boolean standbys) {
        Toolkit.run(() -> {
            ClusterSnapshot cluster =
                    standbys ? setBack("docs-2").withRights(Example.known(Trials.all())) : single();
            SampleWindow window = plan(cluster);
            window.runs.having(Trials.of(window.plan(), _ -> new Missing(Trials.MISSING)));
            window.parts.reload().rehearsal().askAgain(window.plan());
            window.arrange();

            assertTrue(blue(window, "#reload-rehearse"));
            assertEquals(
                    "Check again",
                    ((Button) window.laidOut().lookup("#reload-rehearse")).getText());
            assertTrue(window.laidOut().lookup("#reload-rehearse-chosen").isVisible());
            assertFalse(blue(window, "#reload-rehearse-chosen"));

            window.runs.having(Trials.of(window.plan(), _ -> new Awaited()));
            window.press("#reload-rehearse").arrange();
            assertTrue(blue(window, "#reload-review"));
            assertFalse(blue(window, "#reload-rehearse"));
            assertEquals(
                    Optional.empty(), window.parts.reload().rehearsal().newestProperty().get());
        });
    }

    @Test
    void noFailureMakesARehearsalBlueBesideStandbys() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs-2").withRights(Example.known(Trials.all())));
            window.runs.rehearsing(
                    Trials.of(window.plan(), _ -> new WouldFail("exec format error")));
            window.press("#reload-rehearse").arrange();

            assertFalse(blue(window, "#reload-rehearse"));
        });
    }

    @Test
    void besideStandbysCheckAgainFindsOutIfAFileStillNeedsChmod() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs-2").withRights(Example.known(Trials.all())));
            Optional<Cure> cure = Optional.of(new Cure("Run this.", true));
            window.runs.rehearsing(
                    Trials.of(window.plan(), _ -> new CannotTell("it can’t begin", false, cure)));
            window.press("#reload-rehearse").arrange();
            // A further rehearsal would end the failure.
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Starts()));

            for (Outcome uncured :
                    List.of(
                            new WouldFail("fork/exec /plugins/docs: permission denied"),
                            new CannotTell("it didn’t answer"))) {
                window.runs.trying(Trials.of(window.plan(), n -> n == 2 ? uncured : new Starts()));
                assertTrue(blue(window, "#reload-rehearse"));
                window.press("#reload-rehearse").arrange();
                assertFalse(blue(window, "#reload-review"));
                assertFalse(blue(window, "#reload-rehearse-chosen"));
            }
            window.runs.trying(Trials.of(window.plan(), _ -> new Starts()));
            window.press("#reload-rehearse").arrange();

            assertEquals(Plans.NEW, window.runs.tried().getLast().change().to());
            assertEquals(Trial.Copy.CHECKS_EACH_FILE, window.runs.tried().getLast().copy());
            assertTrue(blue(window, "#reload-review"));
            assertFalse(says(window, "#reload-panel", "Run this."));
        });
    }

    @Test
    void aCopyThatFailsIsSentOnlyAfterTheUserHasCalledTheBuildHealthy() {
        Toolkit.run(() -> {
            SampleWindow window = plan(single());
            window.runs.trying(
                    Trials.of(
                            window.plan(),
                            _ -> new WouldFail("Unrecognized remote plugin message")));
            window.press("#reload-review").arrange();
            window.press("#reload-confirm-send").arrange();
            assertTrue(
                    says(
                            window,
                            "#reload-trial-failed",
                            "lacks the plugin’s environment variables"));
            assertEquals(List.of(), window.runs.started());

            window.press("#reload-trial-anyway").arrange();
            assertFalse(blue(window, "#reload-confirm-send"));
            window.press("#reload-confirm-send").arrange();

            assertTrue(window.runs.tried().getLast().onlyChecksFile());
            assertEquals(1, window.runs.started().size());
        });
    }

    private static boolean says(SampleWindow window, String id, String words) {
        return Gallery.visible(window.laidOut().lookup(id))
                .anyMatch(
                        n -> n instanceof Text t && t.getText().replace("\n", "").contains(words));
    }

    @Test
    void aFileOfItsOwnNeedsNoComparison() {
        Toolkit.run(() -> {
            SampleWindow window = plan(setBack("docs-2").withRights(Example.known(Trials.all())));
            window.press("#reload-review").arrange();

            assertFalse(sums(window).isVisible());
            assertTrue(maySend(window));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAFileThatNeedsChmodMakesAnotherRehearsalBlue(boolean needsChmod) {
        Toolkit.run(() -> {
            SampleWindow window = plan(single());
            Optional<Cure> cure = Optional.of(new Cure("Run this.", needsChmod));
            window.runs.rehearsing(
                    Trials.of(window.plan(), _ -> new CannotTell("it can’t begin", false, cure)));
            window.press("#reload-rehearse").arrange();

            assertEquals(needsChmod, blue(window, "#reload-rehearse"));
            assertEquals(!needsChmod, blue(window, "#reload-review"));
            assertEquals(!needsChmod, window.plan().says(Check.Code.WAY_BACK));
            assertTrue(says(window, "#reload-rehearsal-0", "Run this."));
            assertFalse(
                    says(window, "#reload-rehearsal-0", "begin. Run"),
                    "the cure isn't in the title");
            assertFalse(window.laidOut().lookup("#reload-review").isDisabled());
            assertFalse(window.plan().fails());

            window.runs.rehearsing(Trials.of(window.plan(), _ -> new Starts()));
            window.press("#reload-rehearse").arrange();

            assertTrue(blue(window, "#reload-review"));
            assertTrue(window.plan().says(Check.Code.WAY_BACK));
        });
    }

    @Test
    void whereAllStandbysStartAtOnceATrialWithoutAResultAsksBeforeItGoesOn() {
        Toolkit.run(() -> {
            SampleWindow window =
                    plan(
                            setBack("docs-2")
                                    .withTraits(Example.BAO_2_7_1)
                                    .withNodes(
                                            Example.snapshot(
                                                            Example.BAO_2_7_1, List.of(), List.of())
                                                    .nodes())
                                    .withRights(Example.known(Trials.all())));
            window.runs.trying(Trials.of(window.plan(), _ -> new CannotTell("it didn’t answer")));
            window.press("#reload-review").arrange();
            window.press("#reload-confirm-send").arrange();
            assertEquals(List.of(), window.runs.started());
            assertTrue(says(window, "#reload-trial-failed", "has no result"));
            assertTrue(says(window, "#reload-trial-failed", "The whole cluster can stop"));

            window.press("#reload-trial-anyway").arrange();
            window.press("#reload-confirm-send").arrange();

            assertEquals(
                    1,
                    window.runs.started().getFirst().checks().stream()
                            .filter(Check::untriedOnStandbys)
                            .count());
        });
    }
}
