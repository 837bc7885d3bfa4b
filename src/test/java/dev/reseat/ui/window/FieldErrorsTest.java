package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.AuthMethod;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// The form's errors below single fields.
@Headless
class FieldErrorsTest {
    private final FakeSignIn signIn = FakeSignIn.to(new FakeCluster(SampleCluster.full()));

    private static List<String> said(KeyboardWindow window) {
        return Toolkit.on(() ->
                window.scene.getRoot().lookupAll(".field-error .label").stream()
                        .map(label -> ((Labeled) label).getText())
                        .toList());
    }

    @Test
    void whoForgetsThePasswordIsToldBelowItOnlyAfterTrying() throws Exception {
        KeyboardWindow window = KeyboardWindow.connect(signIn);
        window.act(() -> window.model.connect().form().method().set(AuthMethod.USERPASS));
        window.at("#connect-user").robot.write("alex");
        assertEquals(List.of(), said(window));

        window.type(KeyCode.ENTER);

        assertEquals(List.of("Password is missing."), said(window));
        assertEquals("#connect-secret", window.keyboard());
        assertNull(window.node("#connect-problem"), "it is said once");
        window.robot.write("x");
        assertEquals(List.of(), said(window));
        window.type(KeyCode.BACK_SPACE).type(KeyCode.ENTER);
        assertEquals(List.of("Password is missing."), said(window), "also the second time");
        window.robot.write("x");
        window.type(KeyCode.ENTER);
        assertEquals("#connect-answer", window.keyboard(), "the server asks for a second factor");
    }
}
