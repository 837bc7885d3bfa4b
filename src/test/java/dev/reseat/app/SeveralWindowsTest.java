package dev.reseat.app;

import static dev.reseat.app.OpenProgram.complete;
import static dev.reseat.app.OpenProgram.stages;
import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two windows of the same program, each with its own connection.
@Headless
class SeveralWindowsTest {
    @TempDir Path folder;

    @SuppressWarnings("NullAway.Init")
    private PracticeCluster practice;

    @SuppressWarnings("NullAway.Init")
    private OpenProgram program;

    @BeforeEach
    void connected() throws Exception {
        practice = PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        Files.writeString(folder.resolve(".vault-token"), "s.ended");
        start();
    }

    /// Starts the program and signs in.
    private void start() throws Exception {
        String address = practice.activeAddress().toString();
        program = new OpenProgram(folder, Map.of("address", address));
        program.signIn(address, practice.token());
    }

    @AfterEach
    void close() throws Exception {
        program.end();
        practice.close();
    }

    private Stage another() {
        return Toolkit.on(() -> {
            program.model().services().windows().open(Optional.empty());
            return stages().getLast();
        });
    }

    private Button card(Stage stage) {
        return (Button) stage.getScene().lookup("#connect-saved .source-card");
    }

    @Test
    void aNewWindowBeginsWithConnectAndSaysHowTheOtherClusterIs() throws Exception {
        Stage second = another();

        until(() ->
                card(second).lookupAll(".label").stream()
                        .anyMatch(l ->
                                l instanceof Label words
                                        && words.getText().contains("2 mounts need a reload")));
        assertTrue(
                program.model().connectionProperty().get().isPresent(),
                "the first stays connected");
    }

    @Test
    void theKeyOfAnotherConnectionOpensAWindowForIt() throws Exception {
        SavedConnection other =
                SavedConnection.of(Map.of("name", "other", "address", "http://127.0.0.1:1"));
        Toolkit.run(() -> {
            program.model().services().connections().add(other);
            program.model().connectTo(other);
        });
        until(() -> stages().size() == 2);
        assertTrue(
                program.model().connectionProperty().get().isPresent(),
                "the first stays connected");
    }

    @Test
    void whoOpensAConnectionThatAnotherWindowHasIsLedThere() throws Exception {
        Stage first = stages().getFirst();
        Stage second = another();
        until(() -> second.isFocused() && card(second) != null);

        Toolkit.run(() -> card(second).fire());

        until(first::isFocused);
    }

    @Test
    void aNewWindowLeavesTheEdgesOfTheFirstOneVisible() {
        Stage first = stages().getFirst();
        Stage second = another();
        assertTrue(second.getX() != first.getX() || second.getY() != first.getY());
        assertEquals(132, dev.reseat.app.Window.step(100, 900, 0, 1920));
        assertEquals(0, dev.reseat.app.Window.step(1000, 900, 0, 1920), "it stays on the screen");
    }

    /// The headless screen is narrower than the usual window.
    @Test
    void aNewWindowFitsOnTheScreen() {
        Stage second = another();
        Toolkit.run(() -> {
            Rectangle2D screen = Screen.getPrimary().getVisualBounds();
            assertTrue(screen.getWidth() < Settings.USUAL.width());
            assertTrue(
                    screen.contains(
                            second.getX(), second.getY(), second.getWidth(), second.getHeight()));
        });
    }

    @Test
    void theNextStartListsWhatChangedMeanwhile() throws Exception {
        program.end();
        HttpURLConnection mount =
                (HttpURLConnection)
                        practice.activeAddress()
                                .resolve("/v1/sys/mounts/added")
                                .toURL()
                                .openConnection();
        mount.setRequestMethod("POST");
        mount.setRequestProperty("X-Vault-Token", practice.token());
        mount.setDoOutput(true);
        mount.getOutputStream().write("{\"type\":\"kv\"}".getBytes(StandardCharsets.UTF_8));
        assertEquals(204, mount.getResponseCode());

        start();

        until(() ->
                program.model()
                        .changes()
                        .summaryProperty()
                        .getValue()
                        .startsWith("1 change since"));
    }

    private static boolean says(Stage stage) {
        return stage.getScene().lookup("#window-asked") != null;
    }

    private void open(String link) {
        Toolkit.run(() -> program.app.handedOver(new StartRequest(link, null, "", null, null)));
    }

    private void startAgain(String address) {
        Toolkit.run(
                () -> program.app.handedOver(new StartRequest(null, null, "", address, "team-a")));
    }

    @Test
    void aSecondStartWithAnotherAddressOffersItInAWindowOfItsOwn() {
        startAgain("http://127.0.0.1:1");
        assertEquals(2, stages().size(), "the first stays connected");
        assertTrue(says(stages().getLast()));
        assertEquals(
                "http://127.0.0.1:1",
                ((TextField) stages().getLast().getScene().lookup("#connect-address")).getText());
        assertTrue(
                stages().getLast().getScene().getRoot().lookupAll(".label").stream()
                        .anyMatch(
                                l -> l instanceof Label words && words.getText().equals("team-a")));
    }

    @Test
    void aSecondStartWithTheAddressOfAConnectionLeadsToItsWindow() {
        startAgain(program.model().connectionProperty().get().orElseThrow().address().value());
        assertEquals(1, stages().size());
        assertFalse(says(stages().getFirst()));
    }

    @Test
    void aLinkLeadsToTheWindowThatUsesItsConnection() {
        Stage first = stages().getFirst();
        Stage second = another();
        Toolkit.run(() -> first.setIconified(true));
        String name = program.model().services().connections().all().getFirst().name();

        open("reseat://connect/" + name);

        assertFalse(first.isIconified());
        assertEquals(List.of(first, second), stages());
        assertFalse(says(first) || says(second), "the window itself is the answer");
    }

    @Test
    void aLinkToAnotherConnectionOpensAWindowThatSignsInNowhere() {
        SavedConnection saved =
                SavedConnection.of(
                        Map.of(
                                "name", "team/prod (EU)",
                                "address", "https://127.0.0.1:1",
                                "method", "oidc"));
        Toolkit.on(() -> program.model().services().connections().add(saved));

        open("reseat://connect/team%2Fprod%20%28EU%29");

        assertEquals(2, stages().size());
        Stage second = stages().getLast();
        TextField address = (TextField) second.getScene().lookup("#connect-address");
        assertEquals(saved.address(), address.getText());
        assertTrue(says(second), "the link's author is a stranger");
        assertTrue(program.model().services().windows().using(saved).isEmpty());
        assertTrue(
                program.model().connectionProperty().get().isPresent(),
                "the first stays connected");
    }

    @Test
    void aLinkToNothingOpensNoWindow() {
        open("reseat://connect/nothing");
        assertEquals(1, stages().size());
        assertTrue(says(stages().getFirst()));
    }

    @Test
    void theProgramEndsWithItsLastWindow() throws Exception {
        Stage first = stages().getFirst();
        Stage second = another();
        SavedConnection saved = program.model().services().connections().all().getFirst();

        Toolkit.run(() -> OpenProgram.close(first));
        until(() -> !first.isShowing());
        assertFalse(program.ended.isDone());
        assertTrue(program.model().services().windows().using(saved).isEmpty(), "signed out");

        Toolkit.run(() -> OpenProgram.close(second));
        until(program.ended::isDone);
        assertEquals(0, program.ended.get());
    }

    @Test
    void whoDisconnectsCanUseTheSameConnectionAgain() {
        SavedConnection saved = program.model().services().connections().all().getFirst();
        Toolkit.run(() -> program.model().disconnect());
        assertTrue(program.model().services().windows().using(saved).isEmpty(), "still in use");
    }

    @Test
    void aNewWindowSignsInWithTheTokenThatTheCliGotMeanwhile() throws Exception {
        SavedConnection saved = program.model().services().connections().all().getFirst();
        Files.writeString(folder.resolve(".vault-token"), practice.token());
        Toolkit.run(() -> {
            program.model().disconnect();
            program.model().services().windows().open(Optional.of(saved));
        });
        until(() ->
                complete(
                        program.model()
                                .services()
                                .windows()
                                .using(saved)
                                .flatMap(OpenConnection::seen)));
        assertTrue(
                program.model().connectionProperty().get().isEmpty(), "the first stays as it is");
    }
}
