package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.Part;
import dev.reseat.vault.signin.Environment;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The focus after the focused part has disappeared.
@Tag("pictures")
@Headless
class KeyboardAfterTest {
    private static KeyboardDesk desk() throws Exception {
        return KeyboardDesk.at(Screen.MOUNTS, Environment.LOCAL, 1280);
    }

    @Test
    void detailsThatCloseGiveTheKeyboardBackToTheTable() throws Exception {
        KeyboardDesk desk = desk().type(KeyCode.ENTER);
        desk.at("#details-copy-all").type(KeyCode.ESCAPE);
        assertEquals("#mounts-table", desk.keyboard());
        desk.type(KeyCode.ENTER);
        desk.at("#details-close").type(KeyCode.SPACE);
        assertEquals("#mounts-table", desk.keyboard());
    }

    @Test
    void detailsShowAHiddenPanelAndHideItAgain() throws Exception {
        KeyboardDesk desk = desk().type(KeyCode.J, QuickRobot.SHORTCUT);
        SidePanel panel = desk.desk.window().workspace().panel();
        assertFalse(Toolkit.on(panel::shows));
        desk.type(KeyCode.ENTER);
        assertTrue(Toolkit.on(panel::shows));
        desk.type(KeyCode.ESCAPE);
        assertFalse(Toolkit.on(panel::shows));
    }

    @Test
    void detailsInPlaceOfTheReloadPanelLeaveTheKeyboardAtTheTable() throws Exception {
        KeyboardDesk desk = desk();
        desk.act(() -> desk.model.choice().set(SampleWindow.THREE));
        desk.at("#reload-review");
        desk.act(() -> desk.model.open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        assertEquals("#mounts-table", desk.keyboard());
    }

    @Test
    void aQuestionThatIsTakenBackLeadsToTheButtonThatAsked() throws Exception {
        KeyboardDesk desk = desk();
        desk.act(() -> desk.model.choice().set(SampleWindow.THREE));
        desk.at("#reload-review").type(KeyCode.SPACE);
        assertEquals("#reload-confirm-send", desk.keyboard());
        desk.type(KeyCode.ESCAPE);
        assertEquals("#reload-review", desk.keyboard());
    }

    @Test
    void aReloadThatIsSentLeadsToWhatOneCanDoAboutIt() throws Exception {
        KeyboardDesk desk = desk();
        desk.act(() -> desk.model.choice().set(SampleWindow.THREE));
        desk.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        assertEquals(1, desk.runs.started().size());
        assertEquals("#reload-panel", desk.keyboard(), "where a second Enter does nothing");
        desk.type(KeyCode.TAB);
        assertSeen(desk);
        desk.act(() -> {
            desk.runs.verified().closed();
        });
        assertSeen(desk);
    }

    @Test
    void aReloadThatIsBeingRecordedKeepsTheKeyboardInThePanel() throws Exception {
        KeyboardDesk desk = desk();
        desk.runs.keepRecording();
        desk.act(() -> desk.model.choice().set(SampleWindow.THREE));
        desk.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        assertEquals("#reload-panel", desk.keyboard());
    }

    @Test
    void ofTwoDialogsTheUpperOneKeepsTheKeyboard() throws Exception {
        KeyboardDesk desk = desk();
        desk.act(() -> desk.model.choice().set(SampleWindow.THREE));
        desk.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        desk.act(() -> desk.model.copies().open(Optional.empty()));
        desk.type(KeyCode.L, QuickRobot.SHORTCUT);
        assertEquals("#reload-leave-finish", desk.keyboard());
        AtomicInteger moves = new AtomicInteger();
        desk.act(
                () -> desk.scene.focusOwnerProperty().subscribe((_, _) -> moves.incrementAndGet()));
        desk.type(KeyCode.TAB).type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#reload-leave-finish", desk.keyboard());
        assertTrue(moves.get() <= 4, () -> moves + " moves");
        desk.type(KeyCode.ESCAPE);
        assertEquals("#copy-start", desk.keyboard());
    }

    /// Checks that the focused node is visible, because the next Tab starts there.
    private static void assertSeen(KeyboardDesk desk) {
        TabWalk walk = new TabWalk(desk.scene);
        TabWalk.Stop stop = walk.forwards().getFirst();
        assertTrue(!stop.covered() && stop.whole(), stop::toString);
    }

    @Test
    void theSearchGivesTheKeyboardBack() throws Exception {
        KeyboardDesk desk = desk().at("#mounts-filter");
        desk.type(KeyCode.K, QuickRobot.SHORTCUT);
        assertEquals("#palette-query", desk.keyboard());
        desk.type(KeyCode.ESCAPE);
        assertEquals("#mounts-filter", desk.keyboard());
        desk.type(KeyCode.K, QuickRobot.SHORTCUT).type(KeyCode.TAB);
        assertEquals("#mounts-filter", desk.keyboard());
        desk.type(KeyCode.F1).type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#shortcuts-manual", desk.keyboard());
        desk.type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#mounts-filter", desk.keyboard());
    }

    @Test
    void whoReadsAgainByKeyStaysAtTheButton() throws Exception {
        KeyboardDesk desk = desk().at("#shell-refresh");
        desk.type(KeyCode.SPACE);
        assertEquals(2, desk.cluster.readings());
        assertEquals("#shell-refresh", desk.keyboard());
    }

    @Test
    void whoIsNotLetInStaysAtTheButton() throws Exception {
        KeyboardDesk desk = KeyboardDesk.connect(FakeSignIn.failing(SampleCluster.GONE));
        desk.at("#connect-sign-in").type(KeyCode.SPACE);
        assertEquals("#connect-sign-in", desk.keyboard());
    }

    @Test
    void aRowThatVanishesLeavesTheKeyboardAtItsPlace() throws Exception {
        KeyboardDesk desk = desk();
        TableView<?> table = (TableView<?>) desk.node("#mounts-table");
        while (!selected(table).equals("auth/corp-partners/")) {
            desk.type(KeyCode.DOWN);
        }
        String next = path(table, table.getSelectionModel().getSelectedIndex() + 1);
        desk.cluster.become(withoutPartners());
        desk.type(KeyCode.F5);
        assertEquals(31, table.getItems().size());
        assertEquals("#mounts-table", desk.keyboard());
        assertTrue(table.getSelectionModel().isEmpty(), "nobody selected another one");
        desk.type(KeyCode.DOWN);
        assertEquals(next, selected(table));
    }

    private static ClusterSnapshot withoutPartners() {
        ClusterSnapshot all = SampleCluster.reachable();
        return all.withAuths(
                new Part.Known<>(
                        all.auths().known().orElseThrow().stream()
                                .filter(m -> !m.path().equals(MountPath.auth("corp-partners")))
                                .toList(),
                        SampleCluster.READ));
    }

    private static String selected(TableView<?> table) {
        return path(table, table.getSelectionModel().getSelectedIndex());
    }

    private static String path(TableView<?> table, int index) {
        return Toolkit.on(() -> ((Row) table.getItems().get(index)).target().name());
    }
}
