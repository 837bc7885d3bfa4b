package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.reseat.client.PlainClients;
import dev.reseat.client.Replay;
import dev.reseat.client.VaultDouble;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.NetworkSetup;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.RequestPace;
import dev.reseat.client.http.Transport;
import dev.reseat.client.tls.Handshakes;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.tunnel.LocalForward;
import dev.reseat.tunnel.PodForwards;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// All pods are greeted at one address, but a connection to a sealed one never serves the next.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NextPodTest {
    private static final NodeAddress SERVICE = new NodeAddress("http://bao.secrets.svc:8200");
    private static final Tunnel TUNNEL = new Tunnel.Kubernetes("eu", "secrets", "bao-0");
    private static final ServerAddress SERVER =
            new ServerAddress(
                    SERVICE,
                    Namespace.ROOT,
                    Example.SYSTEM_TLS,
                    false,
                    new Route(List.of(), null, ExtraHeaders.NONE, TUNNEL, "", Set.of()));

    @AutoClose private final Replay sealed = new Replay();
    @AutoClose private final Replay serving = new Replay();

    /// The sealed pod's connection is busy until this thread, which asks for its leader, has ended.
    private final CompletableFuture<Thread> held = new CompletableFuture<>();

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @BeforeEach
    void play() {
        AddressFallbackTest.play(sealed, true, "eu");
        AddressFallbackTest.play(serving, false, "eu");
    }

    @Test
    void aConnectionThatComesFreeLateDoesNotGreetTheNextPod() throws TunnelFailure {
        try (HttpClients clients = holdingTheLeader(this::release)) {
            AddressFallback.Found found = new AddressFallback(clients, _ -> {}).in(SERVER);

            assertEquals(
                    SealStatus.UNSEALED,
                    assertInstanceOf(Greeting.Met.class, found.greeting()).seal());
            assertEquals(3, sealed.asked().size());
        }
    }

    @Test
    void aSealedPodThatHangsIsNotAwaitedAndGetsNoLaterRead()
            throws TunnelFailure, RequestFailedException {
        try (HttpClients clients = holdingTheLeader(() -> {})) {
            AddressFallback.Found found = new AddressFallback(clients, _ -> {}).in(SERVER);
            release();
            ReadClient client = new ReadClient(found.clients(), found.addresses(), null);
            ReadRequest self = ReadRequest.get(SERVICE, "auth/token/lookup-self");
            client.ask(self);
            client.stream(self, InputStream::readAllBytes);

            assertEquals(2, serving.count(self.path()));
        }
    }

    @Test
    void theSignInGoesOnOverAConnectionThatHasGreetedTheServingPod() {
        var signIn = TestSignIn.plain().through(new TwoPods(), Prompts.NONE);
        try (Cluster _ =
                VaultDouble.cluster(TokenSignIn.with(signIn, SERVER, new Token("s.test")))) {
            assertEquals("s.test", serving.asked().getLast().getHeaders().get("X-Vault-Token"));
            assertNotEquals(0, serving.asked().getLast().getExchangeIndex());
        }
    }

    private void release() {
        released.complete(true);
        try {
            held.join().join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private HttpClients holdingTheLeader(Runnable beforeNextPod) throws TunnelFailure {
        return HttpClients.of(
                new OkHttpClient.Builder()
                        .addInterceptor(chain -> hold(chain, beforeNextPod))
                        .build(),
                new NetworkSetup(
                        PlainClients.PROXIES,
                        new Handshakes(),
                        List.of(),
                        Transport.open(SERVER, new TwoPods(), Prompts.NONE),
                        RequestPace.OFF));
    }

    /// Lets the first greeting end while its request for the leader is out.
    private Response hold(Interceptor.Chain chain, Runnable beforeNextPod) throws IOException {
        String path = chain.request().url().encodedPath();
        if (path.endsWith("/seal-status") && sealed.count(path) > 0) {
            beforeNextPod.run();
        }
        Response response = chain.proceed(chain.request());
        if (path.endsWith("/leader") && held.complete(Thread.currentThread())) {
            released.join();
            // The cancellation comes too late to break the connection.
            var _ = Thread.interrupted();
        }
        held.join();
        return response;
    }

    private final class TwoPods extends Tunnels implements PodForwards {
        TwoPods() {
            super(Map.of());
        }

        @Override
        public PodForwards open(Tunnel.Kubernetes tunnel, Prompts prompts) {
            return this;
        }

        @Override
        public List<String> pods() {
            return List.of("bao-0", "bao-1");
        }

        @Override
        public Optional<String> podOn(String host) {
            return Optional.empty();
        }

        @Override
        public InetSocketAddress shared(String pod) {
            HttpUrl url = HttpUrl.get((pod.equals("bao-0") ? sealed : serving).address().value());
            return new InetSocketAddress(url.host(), url.port());
        }

        @Override
        public LocalForward own(String pod) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void retry() {}

        @Override
        public void close() {}
    }
}
