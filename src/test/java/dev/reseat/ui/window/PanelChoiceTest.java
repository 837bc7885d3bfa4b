package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.LedgerSample.settled;
import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.journal.Journal;
import dev.reseat.screen.Shown;
import dev.reseat.ui.board.BoardClicks;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// The panel shows what was clicked last.
@Headless
class PanelChoiceTest {
    private static final MountPath KV = MountPath.secret("kv");

    private static SampleWindow window(Screen screen) {
        SampleWindow window = SampleWindow.connected().go(screen);
        window.shown(1280, 800);
        settled(window);
        return window;
    }

    private static BoardClicks board(SampleWindow window) {
        return new BoardClicks(settled(window));
    }

    private static void click(SampleWindow window, String card) {
        BoardClicks board = board(window);
        board.click(board.card(card));
    }

    private static Set<MountPath> planned(SampleWindow window) {
        assertEquals("", details(window));
        return window.plan().mounts().stream().map(PlannedMount::path).collect(Collectors.toSet());
    }

    private static String details(SampleWindow window) {
        return settled(window).lookup("#details-title") instanceof Label title
                ? title.getText()
                : "";
    }

    private static String waiting(SampleWindow window) {
        return ((Label) settled(window).lookup("#reload-waiting")).getText();
    }

    private static List<IndexedCell<?>> rows(SampleWindow window, String list) {
        return Clicks.rows(settled(window).lookup(list));
    }

    private static boolean showsRun(SampleWindow window) {
        return Shown.visible(settled(window).lookup("#run-page"));
    }

    @Test
    void afterAGreenResultAClickPlansOnlyWhatWasClicked() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD);
            RunEnds.verified(window.begin(THREE).runs);
            click(window, "kv/");
            assertEquals(Set.of(KV), planned(window));
            RunEnds.verified(window.begin(THREE).runs);
            click(window, "corp-sso");
            assertEquals(Set.copyOf(THREE), planned(window), "the same plugin again");
        });
    }

    @Test
    void aClickBeforeTheNextStepsAreKnownWaitsForThem() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD);
            BooleanProperty reading = window.parts.reload().nextSteps().readingProperty();
            reading.unbind();
            reading.set(true);
            RunEnds.verified(window.begin(THREE).runs);
            click(window, "kv/");
            assertTrue(showsRun(window));
            reading.set(false);
            assertEquals(Set.of(KV), planned(window));
        });
    }

    @Test
    void aRunThatIsUnderWayOrHasFailedStaysAndSaysWhatWaits() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD).begin(THREE);
            assertEquals("", waiting(window));
            click(window, "kv/");
            assertEquals("1 mount selected. Click Done after this reload.", waiting(window));
            RunEnds.down(window.runs);
            click(window, "auth/corp/");
            Clicks.type(settled(window).lookup("#board-surface"), KeyCode.ESCAPE);
            assertTrue(showsRun(window));
            assertEquals("2 mounts selected. Click Done to see the plan.", waiting(window));
            assertEquals(Set.of(KV, MountPath.auth("corp")), planned(window.press("#reload-done")));
        });
    }

    @Test
    void aRunWithARecommendedStepStays() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD).begin(THREE);
            window.runs.verified(0).stopped(ReloadEvent.Cause.PERSON, "You stopped it.").closed();
            click(window, "kv/");
            assertTrue(Shown.visible(settled(window).lookup("#run-page .primary")));
        });
    }

    @Test
    void escapeClosesAGreenResultAlsoFromItsTable() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.MOUNTS);
            RunEnds.verified(window.begin(THREE).runs);
            Clicks.type(settled(window).lookup("#reload-evidence-table"), KeyCode.ESCAPE);
            assertFalse(showsRun(window));
        });
    }

    @Test
    void theMouseAloneLeadsFromCardsAndPlansToDetails() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD);
            board(window).clickInfo(board(window).card("kv/"));
            assertEquals("kv/", details(window));
            click(window, "auth/corp/");
            assertEquals("auth/corp/", details(window));
            assertEquals(Set.of(), window.model.selection().mounts());
            click(window, "corp-sso");
            assertEquals(Set.copyOf(THREE), planned(window));
            Clicks.click(rows(window, "#reload-mounts").getFirst());
            assertEquals(window.plan().mounts().getFirst().path().value(), details(window));
            click(window, "corp-sso");
            assertEquals(Set.copyOf(THREE), planned(window));
        });
    }

    @Test
    void aRowShowsItsDetailsWhileNothingIsSelected() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.MOUNTS);
            IndexedCell<?> row = rows(window, "#mounts-table").getFirst();
            Row mount = (Row) row.getItem();
            Clicks.click(row);
            assertEquals(mount.target().name(), details(window));
            Clicks.click(row.lookup(".cell-tick"));
            Clicks.click(rows(window, "#mounts-table").get(1));
            assertEquals(Set.copyOf(mount.selects()), planned(window));
        });
    }

    @Test
    void theHistoryMarksTheRunThatThePanelShows() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.BOARD);
            RunEnds.verified(window.begin(THREE).runs);
            window.parts.past().list();
            assertTrue(rows(window, "#past-list").stream().noneMatch(IndexedCell::isSelected));
            IndexedCell<?> row =
                    rows(window, "#past-list").stream()
                            .filter(r ->
                                    ((Journal.Summary) r.getItem()).verdict().equals("partial"))
                            .findFirst()
                            .orElseThrow();
            Clicks.click(row);
            assertEquals(List.of("partial"), LedgerSample.texts(window, "#reload-badge"));
            window.press("#reload-check-again");
            assertTrue(rows(window, "#past-list").stream().anyMatch(IndexedCell::isSelected));
            window.press("#reload-done");
            assertTrue(rows(window, "#past-list").stream().noneMatch(IndexedCell::isSelected));
        });
    }

    @Test
    void whatTheSearchHasFoundGetsTheCursorAlsoIfAFilterHidIt() {
        Toolkit.run(() -> {
            SampleWindow window = window(Screen.MOUNTS);
            window.model.mounts().table().data().filterProperty().set("corp");
            settled(window).lookup("#mounts-filter").requestFocus();
            search(window, "kv/");
            TableView<?> table = (TableView<?>) settled(window).lookup("#mounts-table");
            assertEquals(table, table.getScene().getFocusOwner());
            assertEquals("kv/", ((Row) table.getFocusModel().getFocusedItem()).target().name());
            window.go(Screen.BOARD).model.board().filterProperty().set("corp");
            settled(window).lookup("#board-filter").requestFocus();
            search(window, "auth/kubernetes/");
            assertEquals("board-surface", settled(window).getScene().getFocusOwner().getId());
            assertTrue(
                    settled(window)
                            .lookup("#board-surface")
                            .getAccessibleText()
                            .startsWith("Mount auth/kubernetes/"));
        });
    }

    private static void search(SampleWindow window, String text) {
        window.press("#window-search");
        TextField field = (TextField) settled(window).getScene().getFocusOwner();
        field.setText(text);
        Clicks.type(field, KeyCode.ENTER);
    }
}
