package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.ui.connect.model.Form;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javafx.event.Event;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import javafx.stage.Window;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Revokes a token and closes the program at once. The server takes its time.
@Headless
class RevokedAtTheEndTest {
    @TempDir private Path folder;

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch answer = new CountDownLatch(1);
    private volatile int answered = 204;

    private MockResponse answer(String path) throws InterruptedException {
        if (path.endsWith("/revoke-self")) {
            asked.countDown();
            answer.await();
            return new MockResponse.Builder().code(answered).build();
        }
        return new MockResponse.Builder()
                .body(
                        """
                        {"initialized":true,"sealed":false,"standby":false,"ha_enabled":false,"version":"2.7.2",
                        "data":{"display_name":"alex"},"auth":{"client_token":"s.issued"}}\
                        """)
                .build();
    }

    private MockWebServer server() throws Exception {
        MockWebServer server = new MockWebServer();
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request)
                            throws InterruptedException {
                        return answer(request.getUrl().encodedPath());
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
        return server;
    }

    private static Stage stage() {
        return (Stage) Window.getWindows().getFirst();
    }

    /// Signs in, revokes the token and closes the window. Returns once the server has the request.
    private OpenProgram closing(MockWebServer server) throws Exception {
        OpenProgram program = new OpenProgram(folder, Map.of());
        Stage stage = Toolkit.on(RevokedAtTheEndTest::stage);
        until(() -> stage.getScene().lookup("#connect-address") != null);
        Toolkit.run(() -> {
            Form form = program.model().connect().form();
            form.address().set("http://127.0.0.1:" + server.getPort());
            form.method().set(AuthMethod.USERPASS);
            form.user().set("alex");
            form.secret().set("pw");
            program.model().connect().environmentProperty().set(Environment.LOCAL);
            program.model().connect().signIn();
        });
        until(() -> program.model().connectionProperty().get().isPresent());
        Toolkit.run(() -> {
            MenuButton menu = (MenuButton) stage.getScene().lookup("#window-connection");
            menu.getOnShowing().handle(new Event(MenuButton.ON_SHOWING));
            menu.getItems().stream()
                    .filter(i -> "window-revoke".equals(i.getId()))
                    .findFirst()
                    .ifPresent(MenuItem::fire);
            OpenProgram.close(stage);
        });
        until(() -> asked.getCount() == 0 && !stage.isShowing());
        return program;
    }

    @Test
    void theProgramEndsOnlyOnceTheTokenIsRevoked() throws Exception {
        try (MockWebServer server = server()) {
            OpenProgram program = closing(server);
            assertFalse(program.ended.isDone(), "the token is still valid");
            answer.countDown();
            until(program.ended::isDone);
        }
    }

    @Test
    void aRefusalIsSaidInANewWindow() throws Exception {
        answered = 500;
        try (MockWebServer server = server()) {
            OpenProgram program = closing(server);
            answer.countDown();
            until(() ->
                    !Window.getWindows().isEmpty()
                            && stage().getScene().lookup("#window-asked") != null);
            program.end();
        }
    }
}
