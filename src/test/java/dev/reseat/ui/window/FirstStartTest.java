package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.OfferedSettings;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

/// The order of the Connect screen's parts.
@Headless
class FirstStartTest {
    private static SampleWindow window() {
        SampleWindow window =
                SampleWindow.before(
                        FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                        OfferedSettings.NOTHING);
        var _ = new Scene(window.parts.window(), 1280, 800);
        window.parts.window().shown();
        return window;
    }

    private static List<String> blue(SampleWindow window) {
        return window.laidOut().lookupAll(".button.primary").stream().map(Node::getId).toList();
    }

    private static double top(SampleWindow window, String id) {
        return window.laidOut().lookup(id).localToScene(0, 0).getY();
    }

    @Test
    void practicingComesFirstUntilAnAddressIsTyped() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            assertEquals(List.of("connect-practice-start"), blue(window));
            window.model.connect().form().address().set("https://bao.example.com");
            assertEquals(List.of("connect-sign-in"), blue(window));
        });
    }

    @Test
    void savedConnectionsComeBeforeThePracticeCluster() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            assertTrue(top(window, ".practice-card") < top(window, "#connect-import"));
            window.model
                    .services()
                    .connections()
                    .add(SavedConnection.of(Map.of("name", "eu", "address", "https://eu")));
            assertTrue(top(window, "#connect-saved") < top(window, ".practice-card"));
        });
    }

    @Test
    void aTokenThatTheCliWritesMeanwhileIsDetected() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            assertFalse(window.laidOut().lookup("#connect-use-environment").isVisible());
            window.model.connect().offer(Pictures.OFFER);
            Node card = window.laidOut().lookup("#connect-use-environment");
            assertTrue(card.isVisible());
            assertTrue(
                    card.lookupAll(".label").stream()
                            .anyMatch(l ->
                                    ((Label) l).getText().equals("token from ~/.vault-token")));
        });
    }
}
