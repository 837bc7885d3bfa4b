package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.ConnectionStep.Stage;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;

/// The Connect screen's description of a server that answers when a test wants it.
@Headless
class ServerPreviewTest {
    private final CompletableFuture<SignIn.Greeting> answer = new CompletableFuture<>();

    private final SignIn slow =
            new SignIn() {
                @Override
                public Greeting greet(ServerAddress server, Consumer<Stage> begun) {
                    begun.accept(Stage.NAME);
                    begun.accept(Stage.TLS);
                    return answer.join();
                }

                @Override
                public Outcome signIn(
                        ServerAddress server, Login login, SignInQuestion.Asker asker) {
                    return new Outcome.Cancelled();
                }
            };

    @Test
    void aSlowServerIsNamedWithTheStepThatItHasToAnswer() {
        KeyboardWindow window = KeyboardWindow.connect(slow, Toolkit.THREADS);
        window.act(() -> window.model.connect().previewServer());
        until(() -> says(window, "Still waiting: TLS handshake…"));
        answer.complete(
                new SignIn.Greeting.NotMet(
                        new VaultFailure.TlsFailed(
                                new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/x"),
                                "why",
                                "",
                                ""),
                        List.of(
                                new ConnectionStep(
                                        Stage.CONNECTION, ConnectionStep.Result.PASSED, ""),
                                new ConnectionStep(
                                        Stage.TLS, ConnectionStep.Result.FAILED, "why"))));
        until(() -> says(window, "TLS handshake: why"));
        String spoken = window.node("#connect-address").getAccessibleHelp();
        assertTrue(
                spoken.contains("As expected: TCP connection. Problem: TLS handshake: why."),
                spoken);
    }

    private static boolean says(KeyboardWindow window, String text) {
        return Gallery.visible(window.parts.window())
                .anyMatch(n -> n instanceof Labeled label && label.getText().contains(text));
    }
}
