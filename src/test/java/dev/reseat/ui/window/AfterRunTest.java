package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.board.BoardClicks;
import dev.reseat.ui.changes.ChangedSample;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The window's content and actions once a run has its verdict.
@Headless
class AfterRunTest {
    /// A connected window in a scene, so that its nodes can be found.
    private static SampleWindow window() {
        SampleWindow window = SampleWindow.connected();
        new Scene(window.parts.window(), 1280, 800);
        window.laidOut();
        window.laidOut();
        return window;
    }

    private static Node find(SampleWindow window, String id) {
        return window.laidOut().lookup(id);
    }

    @Test
    void checkingAPastRunAgainAddsWhatItFindsToTheEvents() {
        int known = PastRun.partial().events().size();
        int listed =
                Toolkit.on(() -> {
                    SampleWindow window = window();
                    window.parts.past().open(PastRun.partial().plan().id());
                    window.press("#reload-check-again");
                    return ((ListView<?>) find(window, "#reload-events")).getItems().size();
                });
        assertEquals(known + 1, listed);
    }

    @Test
    void thePanelShowsARunAndItsVerdictAlsoIfAPastRunHadOpenedIt() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            SidePanel panel = window.parts.window().workspace().panel();
            panel.hide();
            window.parts.past().open(PastRun.partial().plan().id());
            window.begin(SampleWindow.THREE).runs.sent(0);
            assertTrue(panel.shows());
            panel.hide();
            window.parts.past().open(PastRun.partial().plan().id());
            window.runs.closed();
            assertTrue(panel.shows());
        });
    }

    @Test
    @Tag("layout")
    void aFacetForMountsThatAreDownDoesNotMoveTheTable() {
        for (int width : List.of(900, 1100, 1160, 1280)) {
            Toolkit.run(() -> {
                SampleWindow window = SampleWindow.connected();
                window.shown(width, 800);
                window.laidOut();
                window.laidOut();
                double top = find(window, "#mounts-table").localToScene(0, 0).getY();

                Node facets = find(window, ".page .segmented");
                assertEquals(
                        12,
                        top - facets.localToScene(facets.getLayoutBounds()).getMaxY(),
                        3,
                        "no hole");

                window.show(TroubledCluster.snapshot()).laidOut();

                assertEquals(
                        top,
                        find(window, "#mounts-table").localToScene(0, 0).getY(),
                        "at " + width);
            });
        }
    }

    @Test
    void resultsUncoversTheRepairAlsoIfThatScreenIsShownAlready() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
            for (Screen from : List.of(Screen.BOARD, Screen.RESULTS)) {
                window.go(from)
                        .model
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp")));
                assertNull(find(window, "#reload-next-heal-bao-4"));

                window.press("#window-go-evidence");
                assertNotNull(find(window, "#reload-next-heal-bao-4"));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1280, 900})
    void escapeAfterAReloadGivesTheKeyboardBackToTheBoard(int width) {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected().go(Screen.BOARD);
            window.shown(width, 800);
            window.laidOut();
            window.begin(SampleWindow.THREE).laidOut();
            window.runs.verified().closed();
            Node done = find(window, "#reload-done");
            done.requestFocus();

            Clicks.type(done, KeyCode.ESCAPE);

            assertEquals("board-surface", owner(window));
        });
    }

    @Test
    void theWayBackIsOfferedAgainOnceTheClusterIsReadAfterSigningInAgain() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
            assertNotNull(find(window, "#reload-next-go-back"));
            window.cluster.become(SampleCluster.awaited());
            window.model.signInAgain().run();
            window.model.connect().signIn();
            assertNotNull(find(window, "#reload-verdict"));
            window.show(SampleCluster.reachable());
            assertNotNull(find(window, "#reload-next-go-back"));
        });
    }

    @Test
    void theKeyboardStaysOnTheRecommendedButtonWhenTheClusterIsReadOrCheckedAgain() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
            window.laidOut();
            window.parts.window().workspace().focusReload();
            assertEquals("reload-next-heal-bao-4", owner(window));
            window.show(SampleCluster.reachable());
            assertEquals("reload-next-heal-bao-4", owner(window));
            // nothing is down any more, so the button is gone
            window.press("#reload-check-again");
            assertEquals("reload-verdict", owner(window));
        });
    }

    @Test
    @Tag("layout")
    void inLargeTextTheResultsStillShowWholePaths() {
        double width =
                Toolkit.on(() -> {
                    SampleWindow window = window();
                    ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
                    TableView<?> table = (TableView<?>) find(window, "#reload-evidence-table");
                    // as the theme does with twice the text size
                    table.setFixedCellSize(2 * 30.16);
                    window.laidOut();
                    return table.getColumns().getFirst().getWidth();
                });
        assertEquals(426, width, 30, "twice the usual width");
    }

    /// Nothing is read while a reload runs, so the snapshot still finds all mounts well.
    @Test
    void headerStatusLineAndNodesCountWhatTheReloadFoundDownAnywhere() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            ReloadPicturesTest.fiveDown(window.begin(SampleWindow.THREE).runs);
            HeaderFacts header = window.model.texts().headerProperty().get().orElseThrow();
            assertEquals("5 mounts are down", header.down());
            assertEquals("bao-3, standby: 5 mounts down", header.lamps().get(3).why());
            assertEquals(
                    "5 mounts are down, 3 here",
                    window.model.texts().statusProperty().get().trouble());
            int readings = window.cluster.readings();
            window.press("#reload-check-again");
            assertEquals(readings + 1, window.cluster.readings(), "it found that all respond");
            window.press("#reload-done");
            assertEquals("", window.model.texts().headerProperty().get().orElseThrow().down());
        });
    }

    private static String owner(SampleWindow window) {
        return window.laidOut().getScene().getFocusOwner().getId();
    }

    @Test
    void inAnotherNamespaceTheVerdictStaysButOffersNoReloadThere() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
            assertNotNull(find(window, "#reload-next"));
            window.model.navigation().namespaces().go(SpreadCluster.EU);
            assertNotNull(find(window, "#reload-verdict"));
            assertNull(find(window, "#reload-next"));
        });
    }

    @Test
    void theLastRequestLeavesNothingToStop() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            window.begin(SampleWindow.THREE).runs.sent(0);
            Node stop = find(window, "#reload-stop");
            assertFalse(stop.isDisabled());
            stop.requestFocus();
            window.runs.done(0).sent(1);
            assertTrue(stop.isDisabled());
            assertNotEquals("reload-stop", owner(window), "the next button is 'Stop checking'");
        });
    }

    /// Nothing more is sent then, and the journal doesn't keep what happened.
    @Test
    void theReportCanBeCopiedAsSoonAsARunIsNotRecorded() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            window.begin(SampleWindow.THREE).runs.sent(0);
            assertFalse(find(window, "#reload-report").isVisible());
            window.runs.diskFails("The disk is full.").done(0);
            assertTrue(find(window, "#reload-report").isVisible());
            assertFalse(find(window, "#reload-stop").isVisible());
        });
    }

    @Test
    void onlyWhatTheOwnReloadDidNotPlanCountsAsAChange() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.troubled();
            RunEnds.verified(RunEnds.begin(window, List.of(MountPath.auth("corp"))));
            window.change();
            assertEquals("", window.model.changes().summaryProperty().getValue());
            window.show(SampleCluster.full());
            assertNotEquals(
                    "", window.model.changes().summaryProperty().getValue(), "somebody went back");
        });
    }

    @Test
    void aDeadMountIsNowhereUnversioned() {
        Toolkit.run(() -> {
            SampleWindow window =
                    window().show(
                                    ChangedSample.withAuths(
                                            ChangedSample.each(
                                                    "auth/corp/",
                                                    m ->
                                                            ChangedSample.running(
                                                                    m, new PluginBuild("", "")))));
            window.model.mounts().table().data().filterProperty().set("auth/corp/");
            window.open(new DetailsTarget.OfMount(MountPath.auth("corp")));
            String words =
                    LedgerSample.texts(window, ".main-window")
                            + new BoardClicks(window.go(Screen.BOARD).laidOut())
                                    .card("auth/corp/")
                                    .tooltip();
            assertFalse(words.contains("unversioned"), words);
        });
    }
}
