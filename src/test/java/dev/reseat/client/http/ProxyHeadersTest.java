package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpSignIn;
import dev.reseat.client.RawServer;
import dev.reseat.client.Reloads;
import dev.reseat.client.VaultDouble;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A server behind an identity-aware proxy, which wants a header with every request.
class ProxyHeadersTest {
    private static final String NAME = "X-Access";
    private static final String SECRET = "key-of-the-proxy";

    private final HttpSignIn signIn = TestSignIn.plain();

    private static ServerAddress behindProxy(NodeAddress at) {
        ExtraHeaders headers = new ExtraHeaders(Map.of(NAME, SECRET));
        return new ServerAddress(
                at, Namespace.ROOT, Example.SYSTEM_TLS, false, new Route(List.of(), null, headers));
    }

    @Test
    void everyRequestToTheEnteredAddressHasItAlsoAReload() throws IOException {
        try (VaultDouble entered = new VaultDouble(null);
                VaultDouble node = new VaultDouble(null)) {
            Outcome outcome =
                    TokenSignIn.with(signIn, behindProxy(entered.address()), new Token("s.secret"));
            try (Cluster cluster = VaultDouble.cluster(outcome)) {
                cluster.send(entered.address(), Reloads.wire("{}"));
                cluster.accept(Set.of(node.address()));
                cluster.readMount(node.address(), new MountPath("docs/"));
            }

            assertTrue(
                    entered.requests().stream()
                            .anyMatch(r -> r.getTarget().endsWith("reload/backend")));
            assertTrue(
                    entered.requests().stream()
                            .allMatch(r -> SECRET.equals(r.getHeaders().get(NAME))));
            assertFalse(node.requests().isEmpty());
            node.requests().forEach(r -> assertNull(r.getHeaders().get(NAME)));
        }
    }

    @Test
    void itsValueIsNotShownIfTheProxyRepeatsIt() throws IOException {
        String page =
                "HTTP/1.1 403 Forbidden\r\nContent-Length: 37\r\n\r\n<p>Wrong key: key-of-the-proxy</p>   ";
        try (RawServer proxy = new RawServer(socket -> RawServer.say(socket, page))) {
            Greeting greeting = signIn.greet(behindProxy(proxy.address()));

            VaultFailure why = assertInstanceOf(Greeting.NotMet.class, greeting).why();
            assertEquals("<p>Wrong key: ***</p>", why.words());
        }
    }

    @ParameterizedTest
    @CsvSource({"90, 90", "2m, 120", "1m30s, 90", "5, 10", "soon, 10", "-5s, 10", "'', 10"})
    void readsMayTakeAsLongAsForTheClis(String set, long seconds) {
        ReadLimits limits = ReadLimits.of(Map.of("VAULT_CLIENT_TIMEOUT", set));

        assertEquals(Duration.ofSeconds(seconds), limits.of(Duration.ofSeconds(10)));
    }
}
