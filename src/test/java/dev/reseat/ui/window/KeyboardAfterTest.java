package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.TabWalk;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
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
    private static KeyboardWindow window() throws Exception {
        return KeyboardWindow.at(Screen.MOUNTS, Environment.LOCAL, 1280);
    }

    @Test
    void detailsThatCloseGiveTheKeyboardBackToTheTable() throws Exception {
        KeyboardWindow window = window().type(KeyCode.ENTER);
        window.at("#details-copy-all").type(KeyCode.ESCAPE);
        assertEquals("#mounts-table", window.keyboard());
        window.type(KeyCode.ENTER);
        window.at("#details-close").type(KeyCode.SPACE);
        assertEquals("#mounts-table", window.keyboard());
    }

    @Test
    void detailsShowAHiddenPanelAndHideItAgain() throws Exception {
        KeyboardWindow window = window().type(KeyCode.J, QuickRobot.SHORTCUT);
        SidePanel panel = window.parts.window().workspace().panel();
        assertFalse(Toolkit.on(panel::shows));
        window.type(KeyCode.ENTER);
        assertTrue(Toolkit.on(panel::shows));
        window.type(KeyCode.ESCAPE);
        assertFalse(Toolkit.on(panel::shows));
    }

    @Test
    void detailsInPlaceOfTheReloadPanelLeaveTheKeyboardAtTheTable() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-review");
        window.act(() -> window.model.open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        assertEquals("#mounts-table", window.keyboard());
    }

    @Test
    void aQuestionThatIsTakenBackLeadsToTheButtonThatAsked() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-review").type(KeyCode.SPACE);
        assertEquals("#reload-confirm-send", window.keyboard());
        window.type(KeyCode.ESCAPE);
        assertEquals("#reload-review", window.keyboard());
    }

    @Test
    void aReloadThatIsSentLeadsToWhatOneCanDoAboutIt() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        assertEquals(1, window.runs.started().size());
        assertEquals("#reload-panel", window.keyboard(), "where a second Enter does nothing");
        window.type(KeyCode.TAB);
        assertSeen(window);
        window.act(() -> {
            window.runs.verified().closed();
        });
        assertSeen(window);
    }

    @Test
    void aReloadThatIsBeingRecordedKeepsTheKeyboardInThePanel() throws Exception {
        KeyboardWindow window = window();
        window.runs.keepRecording();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        assertEquals("#reload-panel", window.keyboard());
    }

    @Test
    void ofTwoDialogsTheUpperOneKeepsTheKeyboard() throws Exception {
        KeyboardWindow window = window();
        window.act(() -> window.model.selection().set(SampleWindow.THREE));
        window.at("#reload-review").type(KeyCode.SPACE).type(KeyCode.SPACE);
        window.act(() -> window.model.copies().open(Optional.empty()));
        window.type(KeyCode.L, QuickRobot.SHORTCUT);
        assertEquals("#reload-leave-finish", window.keyboard());
        AtomicInteger moves = new AtomicInteger();
        window.act(() ->
                window.scene.focusOwnerProperty().subscribe((_, _) -> moves.incrementAndGet()));
        window.type(KeyCode.TAB).type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#reload-leave-finish", window.keyboard());
        assertTrue(moves.get() <= 4, () -> moves + " moves");
        window.type(KeyCode.ESCAPE);
        assertEquals("#copy-start", window.keyboard());
    }

    /// Checks that the focused node is visible, because the next Tab starts there.
    private static void assertSeen(KeyboardWindow window) {
        TabWalk walk = new TabWalk(window.scene);
        TabWalk.Stop stop = walk.forwards().getFirst();
        assertTrue(!stop.covered() && stop.whole(), stop::toString);
    }

    @Test
    void theSearchGivesTheKeyboardBack() throws Exception {
        KeyboardWindow window = window().at("#mounts-filter");
        window.type(KeyCode.K, QuickRobot.SHORTCUT);
        assertEquals("#palette-query", window.keyboard());
        window.type(KeyCode.ESCAPE);
        assertEquals("#mounts-filter", window.keyboard());
        window.type(KeyCode.K, QuickRobot.SHORTCUT).type(KeyCode.TAB);
        assertEquals("#mounts-filter", window.keyboard());
        window.type(KeyCode.F1).type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#shortcuts-manual", window.keyboard());
        window.type(KeyCode.TAB, KeyCode.SHIFT);
        assertEquals("#mounts-filter", window.keyboard());
    }

    @Test
    void whoReadsAgainByKeyStaysAtTheButton() throws Exception {
        KeyboardWindow window = window().at("#window-refresh");
        window.type(KeyCode.SPACE);
        assertEquals(2, window.cluster.readings());
        assertEquals("#window-refresh", window.keyboard());
    }

    @Test
    void whoIsNotLetInStaysAtTheButton() throws Exception {
        KeyboardWindow window = KeyboardWindow.connect(FakeSignIn.failing(SampleCluster.GONE));
        window.at("#connect-sign-in").type(KeyCode.SPACE);
        assertEquals("#connect-sign-in", window.keyboard());
    }

    @Test
    void aRowThatVanishesLeavesTheKeyboardAtItsPlace() throws Exception {
        KeyboardWindow window = window();
        TableView<?> table = (TableView<?>) window.node("#mounts-table");
        while (!selected(table).equals("auth/corp-partners/")) {
            window.type(KeyCode.DOWN);
        }
        String next = path(table, table.getSelectionModel().getSelectedIndex() + 1);
        window.cluster.become(withoutPartners());
        window.type(KeyCode.F5);
        assertEquals(27, table.getItems().size());
        assertEquals("#mounts-table", window.keyboard());
        assertTrue(table.getSelectionModel().isEmpty(), "nobody selected another one");
        window.type(KeyCode.DOWN);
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
