package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An agent on this computer that adds its own token to requests without one.
class AgentTest {
    private static final Login LOGIN = new Login(AuthMethod.AGENT, "", "", "");

    @Test
    void requestsHaveNoTokenAndGoNowhereElse() throws IOException {
        try (VaultDouble agent = new VaultDouble(null);
                VaultDouble node = new VaultDouble(null)) {
            Outcome outcome = VaultDouble.signIn(agent.address(), Example.SYSTEM_TLS, LOGIN);
            try (Cluster cluster = VaultDouble.cluster(outcome)) {
                cluster.accept(Set.of(node.address()));
                cluster.readMount(node.address(), new MountPath("docs/"));
                cluster.send(agent.address(), Reloads.wire("{}"));

                assertFalse(cluster.ownsToken(), "revoking it would stop others");
            }
            assertTrue(
                    agent.requests().stream()
                            .anyMatch(r -> r.getTarget().endsWith("reload/backend")));
            agent.requests().forEach(r -> assertNull(r.getHeaders().get("X-Vault-Token")));
            assertEquals(0, node.requests().size());
        }
    }

    @ParameterizedTest
    @CsvSource({"MISS, true", "Miss from cloudfront, false"})
    void itsHeaderTellsItAlsoIfTheUserBringsAToken(String cache, boolean agent) throws IOException {
        try (VaultDouble server = new VaultDouble(null)) {
            server.addToAnswers("X-Cache", cache);
            try (Cluster cluster =
                    VaultDouble.cluster(VaultDouble.signIn(server.address(), Example.SYSTEM_TLS))) {
                assertEquals(agent, cluster.behindAgent());
            }
        }
    }

    @Test
    void aServerWithoutAnAgentSaysSo() throws IOException {
        try (AuthServer server = new AuthServer()) {
            server.on(
                    "auth/token/lookup-self",
                    _ -> AuthServer.answer(403, "{\"errors\":[\"permission denied\"]}"));

            Outcome outcome = server.login(LOGIN, _ -> new CompletableFuture<>());

            VaultFailure why = VaultDouble.failure(outcome);
            assertTrue(why.advice().startsWith("Nothing at this address adds a token."));
        }
    }
}
