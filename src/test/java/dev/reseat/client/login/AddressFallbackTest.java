package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.RawServer;
import dev.reseat.client.Replay;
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
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Signing in to a cluster for which the user entered several addresses.
class AddressFallbackTest {
    private static final String SELF = "/v1/auth/token/lookup-self";

    @AutoClose private final Replay first = new Replay();
    @AutoClose private final Replay second = new Replay();

    @Test
    void theFirstThatAnswersIsTheOnlyOneAsked() {
        play(first, false, "eu");
        play(second, false, "eu");
        try (Cluster in = signedIn(first.address(), second.address())) {
            assertEquals(first.address(), in.entry());
            assertEquals(0, second.count("/v1/sys/seal-status"));
        }
    }

    @Test
    void oneThatIsDownOrSealedIsPassedWithoutTheToken() throws IOException {
        play(first, true, "eu");
        play(second, false, "eu");
        try (Cluster in = signedIn(RawServer.nobody(), first.address(), second.address())) {
            assertEquals(second.address(), in.entry());
            assertEquals(0, first.count(SELF));
        }
    }

    @Test
    void aLoadBalancerWithoutANodeIsPassed() {
        first.play("GET", "/v1/sys/seal-status", 503, "<html>No server is available</html>");
        play(second, false, "eu");
        try (Cluster in = signedIn(first.address(), second.address())) {
            assertEquals(second.address(), in.entry());
        }
    }

    @Test
    void aRefusalIsAnAnswerSoTheTokenGoesNowhereElse() {
        play(first, false, "eu");
        first.play("GET", SELF, 403, "{\"errors\":[\"permission denied\"]}");
        play(second, false, "eu");
        assertInstanceOf(
                VaultFailure.TokenRefused.class, refused(first.address(), second.address()));
        assertEquals(0, second.count(SELF));
    }

    @Test
    void ifNoneAnswersEachIsNamed() throws IOException {
        NodeAddress one = RawServer.nobody();
        NodeAddress two = RawServer.nobody();
        assertEquals(
                one + ": connection refused; " + two + ": connection refused",
                refused(one, two).words());
    }

    @Test
    void anEnteredAddressHelpsOutLaterIfItLeadsToTheSameCluster() throws IOException {
        try (Replay foreign = new Replay()) {
            play(first, false, "eu");
            play(foreign, false, "us");
            play(second, false, "eu");
            try (Cluster in = signedIn(first.address(), foreign.address(), second.address())) {
                first.close();
                in.readNodes();
                assertEquals(second.address(), in.entry());
            }
        }
    }

    /// The window interrupts a sign-in that the user cancels.
    @Test
    void whoCancelsWaitsForNoAddressAndSendsNoToken() throws Exception {
        play(second, false, "eu");
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        try (RawServer mute = new RawServer(_ -> asked.complete(true))) {
            FutureTask<Outcome> signingIn =
                    new FutureTask<>(() -> signIn(mute.address(), second.address()));
            Thread thread = Thread.ofVirtual().start(signingIn);
            asked.get();
            thread.interrupt();

            // less than the time limit of one address
            assertInstanceOf(Outcome.Cancelled.class, signingIn.get(5, TimeUnit.SECONDS));
            assertEquals(0, second.count("/v1/sys/seal-status"));
        }
    }

    private static Outcome signIn(NodeAddress... entered) {
        List<NodeAddress> all = List.of(entered);
        return TokenSignIn.with(
                TestSignIn.plain(),
                new ServerAddress(
                        all.getFirst(),
                        Namespace.ROOT,
                        Example.SYSTEM_TLS,
                        false,
                        new Route(all.subList(1, all.size()), null, ExtraHeaders.NONE)),
                new Token("s.test"));
    }

    private static Cluster signedIn(NodeAddress... entered) {
        return VaultDouble.cluster(signIn(entered));
    }

    private static VaultFailure refused(NodeAddress... entered) {
        return VaultDouble.failure(signIn(entered));
    }

    static void play(Replay server, boolean sealed, String cluster) {
        String state =
                "{\"initialized\":true,\"sealed\":%s,\"standby\":false,\"version\":\"2.7.2\",\"commit_date\":\"x\",\"cluster_name\":\"%s\"}"
                        .formatted(sealed, cluster);
        server.play("GET", "/v1/sys/seal-status", 200, state);
        server.play("GET", "/v1/sys/health", 200, state);
        server.play("GET", "/v1/sys/leader", 200, "{\"ha_enabled\":false}");
        server.play("GET", SELF, 200, "{\"data\":{\"display_name\":\"me\",\"policies\":[]}}");
    }
}
