package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.servers.DevServer;
import dev.reseat.servers.RealServer;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// An agent writes a new token while the window is in the background.
@RealServer
@ResourceLock("windows") // closes all windows of the process
class TokenFileRealTest {
    @TempDir Path folder;

    private static String token(DevServer server) {
        return server.api()
                .post(
                        "auth/token/create",
                        Map.of("policies", List.of("root"), "display_name", "agent"))
                .body()
                .path("auth")
                .path("client_token")
                .asString();
    }

    @Test
    void theConnectionGoesOnWithIt() throws Exception {
        Toolkit.start();
        @Nullable OpenProgram program = null;
        try (DevServer server = DevServer.start("token-file")) {
            String first = token(server);
            Path file = Files.writeString(folder.resolve(".vault-token"), first);
            Map<String, String> defaults = Map.of("address", server.node().address().toString());
            program = new OpenProgram(folder, defaults);
            WindowModel model = program.model();
            Toolkit.run(model.connect()::signIn);
            until(() -> model.snapshots().shownProperty().get().isPresent());

            Files.writeString(file, token(server));
            server.api().post("auth/token/revoke", Map.of("token", first));
            Toolkit.run(() -> model.refresh());
            until(() -> !model.readingProperty().get());
            assertFalse(model.live().stateProperty().get().tokenRefused());
            assertEquals(
                    Optional.of("token-agent"),
                    model.connectionProperty()
                            .get()
                            .flatMap(c -> c.cluster().readToken().known())
                            .map(t -> t.displayName()));
        } finally {
            if (program != null) {
                program.end();
            }
        }
    }
}
