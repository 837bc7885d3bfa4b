package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.FileQuestion;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.FailedRequest;
import dev.reseat.vault.VaultFailure;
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
    private KeyboardDesk desk;

    @BeforeEach
    void open() {
        desk = KeyboardDesk.connect(FakeSignIn.to(new FakeCluster(SampleCluster.full())));
    }

    private SavedConnections saved() {
        return desk.model.services().connections();
    }

    private void save(int count) {
        desk.act(() ->
                IntStream.range(0, count)
                        .mapToObj(i -> Map.of("name", "c" + i, "address", "https://vault-" + i))
                        .map(SavedConnection::of)
                        .forEach(saved()::add));
    }

    private String address() {
        return Toolkit.on(() -> desk.model.connect().form().address().get());
    }

    @Test
    void fewConnectionsNeedNoSearch() {
        save(6);
        assertNull(desk.node("#connect-search"));
        save(1);
        desk.at("#connect-search");
        desk.act(() -> saved().delete(saved().all().getFirst()));
        assertNull(desk.node("#connect-search"));
    }

    @Test
    void enterChoosesTheFirstMatchAndLeadsToTheForm() {
        save(12);
        desk.at("#connect-search").robot.write("T-7");
        desk.type(KeyCode.ENTER);
        assertEquals("https://vault-7", address());
        assertEquals("#connect-secret", desk.keyboard());
    }

    @Test
    void arrowsLeadThroughTheMatches() {
        save(12);
        desk.at("#connect-search").robot.write("vault-1");
        desk.type(KeyCode.DOWN).type(KeyCode.DOWN).type(KeyCode.UP).type(KeyCode.UP);
        assertEquals("#connect-search", desk.keyboard());
        desk.type(KeyCode.DOWN).type(KeyCode.DOWN).type(QuickRobot.PRESS);
        assertEquals("https://vault-10", address());
    }

    /// Otherwise the next thing typed, a token, could land in a field that shows it.
    @Test
    void whatIsTypedAfterChoosingAConnectionIsItsSecret() {
        save(2);
        desk.at("#connect-address").type(KeyCode.DIGIT2, QuickRobot.SHORTCUT).robot.write("s.t");
        assertEquals("https://vault-1", address());
        assertEquals("#connect-secret", desk.keyboard());
        assertEquals("s.t", Toolkit.on(() -> desk.model.connect().form().secret().get()));

        desk.at("#connect-saved .source-card").type(QuickRobot.PRESS);
        assertEquals("https://vault-0", address());
        assertEquals("#connect-secret", desk.keyboard());

        desk.at("#connect-address");
        desk.act(() -> new ExternalRequest(desk.model).link("reseat://connect/c1"));
        assertEquals("https://vault-1", address());
        assertEquals("#connect-secret", desk.keyboard());
    }

    @Test
    void whoLeavesForAnotherConnectionBeginsWithItsFirstEmptyField() {
        SavedConnection saved =
                SavedConnection.of(
                        Map.of("name", "us", "address", "https://us", "method", "userpass"));
        desk.act(() -> desk.model.connect().signIn());
        desk.act(() -> desk.model.disconnect());
        desk.act(() -> desk.model.connectTo(saved));
        assertEquals("#connect-user", desk.keyboard());
    }

    /// The menu keeps its entries, with their shortcuts, until it opens again.
    @Test
    void theNumberOfADeletedConnectionDoesNothing() {
        desk.act(() -> desk.model.connect().signIn());
        save(1);
        desk.act(() -> ((MenuButton) desk.node("#shell-connection")).show());
        desk.type(KeyCode.ESCAPE);
        desk.act(() -> saved().delete(saved().all().getLast()));
        desk.type(KeyCode.DIGIT2, QuickRobot.SHORTCUT);
        assertTrue(Toolkit.on(() -> desk.model.connectionProperty().get().isPresent()));
    }

    @Test
    void whoIsTypingStaysThereWhenAnotherWindowSavesTheConnection() {
        save(1);
        SavedConnection shown = saved().all().getFirst();
        desk.act(() -> desk.model.connect().select(shown));
        desk.at("#connect-fold-namespace").type(KeyCode.SPACE);
        desk.at("#connect-namespace").robot.write("te");
        Map<String, String> changed = new HashMap<>(shown.texts());
        changed.put("address", "https://moved");
        desk.act(() -> saved().replace(shown, SavedConnection.of(changed)));
        desk.robot.write("am");

        assertEquals("https://moved", address());
        assertEquals("#connect-namespace", desk.keyboard());
        assertEquals("team", Toolkit.on(() -> desk.model.connect().form().namespace().get()));
    }

    @Test
    void aCardHasAMenu() {
        save(2);
        desk.robot.rightClickOn("#connect-saved .source-card");
        desk.robot.clickOn("#connect-saved-down");
        assertEquals(
                List.of("c1", "c0"),
                Toolkit.on(() -> saved().all().stream().map(SavedConnection::name).toList()));
    }

    @Test
    void theFieldsThatFewNeedAreMadeOnceTheyAreWanted() {
        assertNull(desk.node("#connect-proxy"));
        desk.at("#connect-fold-more").type(KeyCode.SPACE).type(KeyCode.TAB);
        assertEquals("#connect-others", desk.keyboard());
        desk.type(KeyCode.TAB).robot.write("none");
        desk.type(KeyCode.ENTER);
        assertEquals(
                "none", Toolkit.on(() -> saved().all().getFirst().extras().proxy()), "signed in");
    }

    @Test
    void enterSignsInAndLeavesReadOnlyTicked() {
        desk.at("#connect-address").robot.write("https://vault");
        desk.at("#connect-secret").robot.write("s.token");
        desk.at("#connect-read-only").type(KeyCode.SPACE).type(KeyCode.ENTER);
        assertTrue(Toolkit.on(() -> saved().all().getFirst().readOnly()));
    }

    @Test
    void aSecretThatWasRefusedIsReplacedByTheNextOne() {
        desk =
                KeyboardDesk.connect(
                        FakeSignIn.failing(
                                new VaultFailure.TokenRefused(
                                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/x"))));
        desk.at("#connect-address").robot.write("https://vault");
        desk.at("#connect-secret").robot.write("wrong");
        desk.type(KeyCode.ENTER);
        desk.robot.write("right");
        assertEquals("right", Toolkit.on(() -> desk.model.connect().form().secret().get()));
    }

    @Test
    void escapeEndsASignInThatTakesTooLong() {
        Threads endless = new Threads(Platform::runLater, _ -> {});
        desk = KeyboardDesk.connect(FakeSignIn.to(new FakeCluster(SampleCluster.full())), endless);
        desk.at("#connect-address").robot.write("https://vault");
        desk.at("#connect-secret").robot.write("s.token");
        desk.type(KeyCode.ENTER);
        assertNotNull(desk.node("#connect-stop"));
        desk.type(KeyCode.ESCAPE);
        assertNull(desk.node("#connect-stop"));
        assertEquals("#connect-secret", desk.keyboard());
    }

    @Test
    void filesAreAMenu() {
        save(1);
        List<String> proposed = new ArrayList<>();
        desk.act(() ->
                desk.scene
                        .getRoot()
                        .addEventFilter(
                                FileQuestion.ASKED,
                                q -> {
                                    proposed.add(q.asked().proposed());
                                    q.consume();
                                }));
        desk.at("#connect-files").type(KeyCode.SPACE).type(KeyCode.ENTER);
        desk.type(KeyCode.SPACE).type(KeyCode.DOWN).type(KeyCode.ENTER);
        assertEquals(List.of("", "reseat-connections.json"), proposed);
        assertEquals("#connect-files", desk.keyboard());
    }
}
