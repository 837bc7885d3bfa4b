package dev.reseat.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What another program of the screen gets when it pastes what was copied here.
@OnScreen
class ClipboardTest {
    private final Hands hands = new Hands();
    @AutoClose private final XClient other = XClient.another();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private Shown shown;

    @BeforeEach
    void open() {
        shown = new Shown(SampleCluster.full()).go(Screen.MOUNTS);
        Eyes.until("the table", () -> Shown.table().isFocused());
        // the keyboard may have come before the rows, and then none is selected
        Eyes.until("its rows", () -> Shown.table().getItems().size() == 28);
        Toolkit.run(() -> Shown.table().getSelectionModel().clearAndSelect(0));
    }

    private String said() {
        return shown.model().services().notifications().textProperty().get();
    }

    private List<String> rows(KeyCode... keys) {
        hands.keys(keys);
        Eyes.until("it is said", () -> said().startsWith("1 row"));
        return other.clipboard().lines().toList();
    }

    @Test
    void rowsArePastedAsText() {
        List<String> lines = rows(KeyCode.CONTROL, KeyCode.C);
        assertEquals("Path\tPlugin\tRunning\tAfter reload\tState", lines.getFirst());
        assertTrue(lines.get(1).startsWith("auth/corp-ci/\tcorp-sso\tv0.9.2\t"), lines.get(1));
        assertEquals(2, lines.size());
    }

    @Test
    void rowsArePastedAsASpreadsheet() {
        List<String> lines = rows(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.C);
        assertEquals(
                "\"Path\",\"Plugin\",\"Running\",\"After reload\",\"State\"", lines.getFirst());
        assertTrue(lines.get(1).startsWith("\"auth/corp-ci/\",\"corp-sso\","), lines.get(1));
    }

    @Test
    void rowsArePastedAsJson() {
        String text = String.join("\n", rows(KeyCode.CONTROL, KeyCode.ALT, KeyCode.C));
        assertTrue(text.startsWith("["), text);
        assertTrue(text.contains("\"auth/corp-ci/\""), text);
    }

    /// The token of the connection is `s.sample`, as the person's environment offers it.
    @Test
    void aRequestIsPastedWithoutTheToken() {
        Toolkit.run(() -> shown.model().selection().set(Set.of(MountPath.auth("corp"))));
        // by key, because the link may be scrolled out of sight
        Node steps = shown.node("#reload-details");
        Toolkit.run(() -> steps.requestFocus());
        hands.keys(KeyCode.SPACE);
        for (String form : List.of("curl", "vault", "bao", "http", "json")) {
            Node menu = shown.node("#reload-copy");
            Toolkit.run(() -> menu.requestFocus());
            hands.keys(KeyCode.SPACE);
            hands.click(shown.node("#reload-copy-" + form));
            Eyes.until("no menu", () -> !((MenuButton) menu).isShowing());
            String pasted = other.clipboard();
            assertTrue(pasted.contains("auth/corp/"), form + ": " + pasted);
            assertFalse(pasted.contains("s.sample"), form + ": " + pasted);
            assertEquals(form.equals("curl"), pasted.contains("curl --request POST"), pasted);
        }
    }

    /// Whoever leaves the field with all of it selected, or copies it, leaves nothing for other programs.
    @Test
    void aTokenThatIsTypedCannotBeCopied() {
        rows(KeyCode.CONTROL, KeyCode.C);
        String before = other.clipboard();
        Toolkit.run(() -> shown.model().disconnect());
        Node token = shown.node("#connect-secret");
        hands.click(token);
        hands.keys(KeyCode.S).keys(KeyCode.E).keys(KeyCode.C).keys(KeyCode.R);
        Eyes.until("typed", () -> shown.model().connect().form().secret().get().endsWith("secr"));
        hands.keys(KeyCode.CONTROL, KeyCode.A).keys(KeyCode.CONTROL, KeyCode.C);
        hands.keys(KeyCode.CONTROL, KeyCode.X);
        hands.settled(shown.stage());
        assertEquals(before, other.clipboard());
    }
}
