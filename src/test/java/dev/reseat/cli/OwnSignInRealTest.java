package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.profile.Directories;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.Steering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A command moves the auth method at which it has signed in to a version that doesn't start. Only a real server issues tokens.
@RealServer
@RealPlugins
class OwnSignInRealTest {

    private static final String MOVE =
            "reload --mount auth/userpass/ --to v1.1.0 --yes --connection lab";
    private static final String SECRET = "only-for-this-test";

    @TempDir private Path folder;

    @Test
    void aTerminalGoesBackWithTheSameTokenAndAScriptIsToldWhatItNeeds() throws IOException {
        try (DevServer server = DevServer.start("own-sign-in", BaoBinary.standard())) {
            prepare(server);
            // It declines the way back once, keeps the token, and then takes it.
            Result asked =
                    user().types("n", "n", "n", "y", "y").run(MOVE).ends(3).says("[OWN_SIGN_IN]");
            asked.says("Give the token up?").says("with this token?");
            assertFalse(asked.err().contains("needs another token"), asked::toString);
            assertEquals(200, signIn(server));

            Result document = user().types("y", "y", "y").json(MOVE).ends(3);
            assertEquals("v1.1.0", document.text("/plan/choice/version"), document::toString);
            assertEquals(200, signIn(server), document::toString);

            Result script = user().json(MOVE).ends(3);
            assertEquals("SIGN_IN", script.text("/next/0/before/0/kind"), script::toString);
            assertEquals(
                    List.of("kind", "text", "command", "nodes"),
                    List.copyOf(script.json().at("/next/0/before/0").propertyNames()),
                    "it has the fields of every manual step");
            assertNotEquals(200, signIn(server), "nothing goes back unasked");
        }
    }

    private CommandUser user() {
        CommandUser user = new CommandUser(folder);
        user.environment.put("RESEAT_SECRET", SECRET);
        return user;
    }

    private static int signIn(DevServer server) {
        return server.api().post("auth/userpass/login/ann", Map.of("password", SECRET)).status();
    }

    private void prepare(DevServer server) throws IOException {
        server.setUp().enableBuiltinAuth("userpass", "userpass");
        PluginFile next =
                new PluginFile("auth", "userpass", "v1.1.0", LabPlugins.auth("v1.1.0").file());
        server.install(next);
        next.steer(server.node().pluginDirectory(), Steering.asBuilt().failsToSetUp("no settings"));
        String all =
                "path \"*\" { capabilities = [\"create\", \"read\", \"update\", \"list\", \"sudo\"] }";
        server.api().put("sys/policies/acl/admin", Map.of("policy", all)).ok();
        server.api()
                .post(
                        "auth/userpass/users/ann",
                        Map.of("password", SECRET, "token_policies", "admin"))
                .ok();
        Files.writeString(
                new Directories(folder, folder, folder).connectionsFile(),
                """
                [{"name": "lab", "address": "%s", "method": "USERPASS", "mount": "userpass", "user": "ann", "environment": "DEVELOPMENT"}]
                """
                        .formatted(server.node().address()));
    }
}
