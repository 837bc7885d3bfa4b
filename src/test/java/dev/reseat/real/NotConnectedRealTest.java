package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpSignIn;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.TestAuthority;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Connecting where the answer depends on the real server. `GreetingTest` and `TlsCasesTest` have the other failures.
@SharedCluster
class NotConnectedRealTest {
    private static final HttpSignIn SIGN_IN = TestSignIn.plain();

    @TempDir private static Path folder = Path.of("");

    @AutoClose private static DevServer server;
    private static TestAuthority authority;

    @BeforeAll
    static void start() {
        authority = TestAuthority.in(folder);
        server =
                DevServer.startWithTls(
                        "not-connected-test",
                        authority.sign("good", "-1d", 30, "ip:127.0.0.1,dns:localhost"));
    }

    @Test
    void theNodeIsSealed(RaftCluster cluster) {
        ServerNode standby = cluster.standbys().getFirst();
        cluster.seal(standby);
        try {
            VaultFailure why = failure(standby.address(), null, cluster.rootToken());

            assertEquals(
                    SealStatus.SEALED, assertInstanceOf(VaultFailure.Sealed.class, why).seal());
            says(
                    why,
                    "The server at " + standby.address() + " is sealed.",
                    "GET " + standby.address() + "/v1/auth/token/lookup-self");
            assertTrue(why.advice().contains("Unseal"), why::advice);

            NodeAddress other = new NodeAddress(cluster.active().address().toString());
            ServerAddress both =
                    new ServerAddress(
                            new NodeAddress(standby.address().toString()),
                            Namespace.ROOT,
                            Example.SYSTEM_TLS,
                            false,
                            new Route(List.of(other), null, ExtraHeaders.NONE));
            Outcome outcome = TokenSignIn.with(SIGN_IN, both, new Token(cluster.rootToken()));
            try (Cluster in = assertInstanceOf(Outcome.SignedIn.class, outcome).cluster()) {
                assertEquals(other, in.entry());
            }
        } finally {
            cluster.unseal(standby);
        }
    }

    @Test
    void aStandbyLetsOneInAndNamesTheActiveNode(RaftCluster cluster) {
        ServerNode standby = cluster.standbys().getFirst();
        try (Operator operator = Operator.at(standby.address(), cluster.rootToken())) {
            String active =
                    Operator.known(operator.read().nodes()).stream()
                            .filter(n -> n.active())
                            .findFirst()
                            .orElseThrow()
                            .asked()
                            .value();

            assertEquals(cluster.active().address().toString(), active);
        }
    }

    @Test
    void withTheAuthoritysFileItConnects() {
        ServerAddress address = address(server.tls(0), authority.certificate());

        Greeting.Met met = assertInstanceOf(Greeting.Met.class, SIGN_IN.greet(address));
        Outcome outcome = TokenSignIn.with(SIGN_IN, address, new Token(server.rootToken()));

        assertEquals("TLS 1.3", met.tls());
        assertEquals("CN=good, 127.0.0.1, localhost", met.certificates().getFirst().subject());
        assertInstanceOf(Outcome.SignedIn.class, outcome).cluster().close();
    }

    @Test
    void plainHttpAtAPortThatSpeaksTls() {
        URI address = URI.create(server.tls(0).toString().replace("https:", "http:"));

        VaultFailure why = failure(address, null, server.rootToken());

        says(
                why,
                "The server at " + address + " speaks https on this port, not http.",
                "GET " + address + "/v1/sys/seal-status");
    }

    @Test
    void tlsAtAPortThatSpeaksPlainHttp() {
        URI address = URI.create(server.node().address().toString().replace("http:", "https:"));

        VaultFailure why = failure(address, null, server.rootToken());

        says(
                why,
                "The server at " + address + " speaks http on this port, not https.",
                "GET " + address + "/v1/sys/seal-status");
    }

    private static void says(VaultFailure why, String what, String tried) {
        assertEquals(what, why.what());
        assertEquals(tried, why.tried().toString());
        assertFalse(why.advice().isBlank());
    }

    private static VaultFailure failure(URI address, @Nullable Path ca, String token) {
        Outcome outcome = TokenSignIn.with(SIGN_IN, address(address, ca), new Token(token));
        return assertInstanceOf(Outcome.Failed.class, outcome).why();
    }

    private static ServerAddress address(URI address, @Nullable Path ca) {
        return new ServerAddress(new NodeAddress(address.toString()), Namespace.ROOT, ca);
    }
}
