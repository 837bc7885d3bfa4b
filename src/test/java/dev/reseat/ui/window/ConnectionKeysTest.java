package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Finding a saved connection and filling in what few need, by keyboard.
@Headless
class ConnectionKeysTest {
    private KeyboardWindow window;

    @BeforeEach
    void open() {
        window = KeyboardWindow.connect(FakeSignIn.to(new FakeCluster(SampleCluster.full())));
    }

    private SavedConnections saved() {
        return window.model.services().connections();
    }

    private void save(int count) {
        window.act(() ->
                IntStream.range(0, count)
                        .mapToObj(i -> Map.of("name", "c" + i, "address", "https://vault-" + i))
                        .map(SavedConnection::of)
                        .forEach(saved()::add));
    }

    private String address() {
        return Toolkit.on(() -> window.model.connect().form().address().get());
    }

    @Test
    void fewConnectionsNeedNoSearch() {
        save(6);
        assertNull(window.node("#connect-search"));
        save(1);
        window.at("#connect-search");
        window.act(() -> saved().delete(saved().all().getFirst()));
        assertNull(window.node("#connect-search"));
    }

    @Test
    void enterChoosesTheFirstMatchAndLeadsToTheForm() {
        save(12);
        window.at("#connect-search").robot.write("T-7");
        window.type(KeyCode.ENTER);
        assertEquals("https://vault-7", address());
        assertEquals("#connect-secret", window.keyboard());
    }

    @Test
    void arrowsLeadThroughTheMatches() {
        save(12);
        window.at("#connect-search").robot.write("vault-1");
        window.type(KeyCode.DOWN).type(KeyCode.DOWN).type(KeyCode.UP).type(KeyCode.UP);
        assertEquals("#connect-search", window.keyboard());
        window.type(KeyCode.DOWN).type(KeyCode.DOWN).type(QuickRobot.PRESS);
        assertEquals("https://vault-10", address());
    }

    /// Otherwise the next thing typed, a token, could land in a field that shows it.
    @Test
    void whatIsTypedAfterChoosingAConnectionIsItsSecret() {
        save(2);
        window.at("#connect-address").type(KeyCode.DIGIT2, QuickRobot.SHORTCUT).robot.write("s.t");
        assertEquals("https://vault-1", address());
        assertEquals("#connect-secret", window.keyboard());
        assertEquals("s.t", Toolkit.on(() -> window.model.connect().form().secret().get()));

        window.at("#connect-saved .source-card").type(QuickRobot.PRESS);
        assertEquals("https://vault-0", address());
        assertEquals("#connect-secret", window.keyboard());

        window.at("#connect-address");
        window.act(() -> new ExternalRequest(window.model).link("reseat://connect/c1"));
        assertEquals("https://vault-1", address());
        assertEquals("#connect-secret", window.keyboard());
    }

    @Test
    void whoLeavesForAnotherConnectionBeginsWithItsFirstEmptyField() {
        SavedConnection saved =
                SavedConnection.of(
                        Map.of("name", "us", "address", "https://us", "method", "userpass"));
        window.act(() -> window.model.connect().signIn());
        window.act(() -> window.model.disconnect());
        window.act(() -> window.model.connectTo(saved));
        assertEquals("#connect-user", window.keyboard());
    }

    /// The menu keeps its entries, with their shortcuts, until it opens again.
    @Test
    void theNumberOfADeletedConnectionDoesNothing() {
        window.act(() -> window.model.connect().signIn());
        save(1);
        window.act(() -> ((MenuButton) window.node("#window-connection")).show());
        window.type(KeyCode.ESCAPE);
        window.act(() -> saved().delete(saved().all().getLast()));
        window.type(KeyCode.DIGIT2, QuickRobot.SHORTCUT);
        assertTrue(Toolkit.on(() -> window.model.connectionProperty().get().isPresent()));
    }

    @Test
    void whoIsTypingStaysThereWhenAnotherWindowSavesTheConnection() {
        save(1);
        SavedConnection shown = saved().all().getFirst();
        window.act(() -> window.model.connect().select(shown));
        window.at("#connect-fold-namespace").type(KeyCode.SPACE);
        window.at("#connect-namespace").robot.write("te");
        Map<String, String> changed = new HashMap<>(shown.texts());
        changed.put("address", "https://moved");
        window.act(() -> saved().replace(shown, SavedConnection.of(changed)));
        window.robot.write("am");

        assertEquals("https://moved", address());
        assertEquals("#connect-namespace", window.keyboard());
        assertEquals("team", Toolkit.on(() -> window.model.connect().form().namespace().get()));
    }

    @Test
    void aCardHasAMenu() {
        save(2);
        window.robot.rightClickOn("#connect-saved .source-card");
        window.robot.clickOn("#connect-saved-down");
        assertEquals(
                List.of("c1", "c0"),
                Toolkit.on(() -> saved().all().stream().map(SavedConnection::name).toList()));
    }

    @Test
    void theFieldsThatFewNeedAreMadeOnceTheyAreWanted() {
        assertNull(window.node("#connect-proxy"));
        window.at("#connect-fold-more").type(KeyCode.SPACE).type(KeyCode.TAB);
        assertEquals("#connect-others", window.keyboard());
        window.type(KeyCode.TAB).robot.write("none");
        window.type(KeyCode.ENTER);
        assertEquals(
                "none", Toolkit.on(() -> saved().all().getFirst().extras().proxy()), "signed in");
    }

    @Test
    void enterSignsInAndLeavesReadOnlyTicked() {
        window.at("#connect-address").robot.write("https://vault");
        window.at("#connect-secret").robot.write("s.token");
        window.at("#connect-read-only").type(KeyCode.SPACE).type(KeyCode.ENTER);
        assertTrue(Toolkit.on(() -> saved().all().getFirst().readOnly()));
    }

    @Test
    void aSecretThatWasRefusedIsReplacedByTheNextOne() {
        window =
                KeyboardWindow.connect(
                        FakeSignIn.failing(
                                new VaultFailure.TokenRefused(
                                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/x"))));
        window.at("#connect-address").robot.write("https://vault");
        window.at("#connect-secret").robot.write("wrong");
        window.type(KeyCode.ENTER);
        window.robot.write("right");
        assertEquals("right", Toolkit.on(() -> window.model.connect().form().secret().get()));
    }

    @Test
    void escapeEndsASignInThatTakesTooLong() {
        Threads endless = new Threads(Platform::runLater, _ -> {});
        window =
                KeyboardWindow.connect(
                        FakeSignIn.to(new FakeCluster(SampleCluster.full())), endless);
        window.at("#connect-address").robot.write("https://vault");
        window.at("#connect-secret").robot.write("s.token");
        window.type(KeyCode.ENTER);
        assertNotNull(window.node("#connect-stop"));
        window.type(KeyCode.ESCAPE);
        assertNull(window.node("#connect-stop"));
        assertEquals("#connect-secret", window.keyboard());
    }

    @Test
    void filesAreAMenu() {
        save(1);
        List<String> proposed = new ArrayList<>();
        window.act(() ->
                window.scene
                        .getRoot()
                        .addEventFilter(
                                FileQuestion.ASKED,
                                q -> {
                                    proposed.add(q.asked().proposed());
                                    q.consume();
                                }));
        window.at("#connect-files").type(KeyCode.SPACE).type(KeyCode.ENTER);
        window.type(KeyCode.SPACE).type(KeyCode.DOWN).type(KeyCode.ENTER);
        assertEquals(List.of("", "reseat-connections.json"), proposed);
        assertEquals("#connect-files", window.keyboard());
    }
}
