package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.Replay;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.client.read.TestReadSender;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.EventListener;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import okio.AsyncTimeout;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// An answer and the time limit of its request come at almost the same moment.
class LateAnswerTest {
    private static final String CANCELED =
            "{\"errors\":[\"1 error occurred:\\n\\t* rpc error: code = Canceled desc = context canceled\\n\\n\"]}";

    @AutoClose private final Replay server = new Replay();
    @AutoClose private final HttpClients usual = PlainClients.make();
    private final Semaphore expired = new Semaphore(0);

    @Test
    void aProbesOwnTimeLimitIsNoRestart() {
        server.play("GET", "/v1/kv/", 500, CANCELED);
        server.play("GET", "/v1/sys/mounts/kv", 200, "{\"data\":{\"type\":\"kv\"}}");

        assertEquals(
                new Probe.Down(
                        0, "no answer within 10 s, although the node answers other requests"),
                probe(limitFirst()));
    }

    @Test
    void aTestReadNamesItsTimeLimitAndNotTheErrorThatThisCaused() throws RequestFailedException {
        server.play("GET", "/v1/kv/config", 500, CANCELED);

        assertEquals(
                TestResult.Unclear.of(
                        new VaultFailure.TimedOut(get("kv/config").tried(), Cluster.PROBE_LIMIT)),
                new TestReadSender(client(limitFirst()), Namespace.ROOT)
                        .read(server.address(), new TestRead("kv/config")));
    }

    @Test
    void anAnswerThatWasWholeBeforeTheLimitCounts() {
        server.play("GET", "/v1/kv/", 200, "{\"help\":\"kv\"}");
        assertInstanceOf(Probe.Serves.class, probe(answerFirst()));

        server.play("GET", "/v1/kv/", 500, CANCELED);
        String result = probe(answerFirst()).toString();
        assertTrue(result.contains("it was being restarted"), result);
    }

    @Test
    void aSignInKeepsALateAnswer() throws RequestFailedException {
        String token = "{\"auth\":{\"client_token\":\"s.late\"}}";
        server.play("POST", "/v1/auth/approle/login", 200, token);
        server.play("GET", "/v1/auth/oidc/oidc/callback", 200, token);
        ReadClient login = client(limitFirst().forLogin());

        assertEquals(token, login.askOnce(get("auth/approle/login").body("{}")).body().utf8());
        assertEquals(token, login.askOnce(get("auth/oidc/oidc/callback")).body().utf8());
    }

    @Test
    void aReloadHasNoLimitThatCouldCutItsConnection() {
        assertEquals(0, usual.reload().callTimeoutMillis());
        assertEquals(0, usual.reload().readTimeoutMillis());
        assertEquals(0, usual.reload().writeTimeoutMillis());
    }

    private ReadRequest get(String path) throws RequestFailedException {
        return ReadRequest.get(server.address(), path);
    }

    private Probe probe(HttpClients clients) {
        return new NodeMountReader(client(clients), Namespace.ROOT)
                .probe(server.address(), MountPath.secret("kv"));
    }

    private ReadClient client(HttpClients clients) {
        return new ReadClient(clients, new TrustedAddresses(server.address()), new Token("s.test"));
    }

    private HttpClients limitFirst() {
        return probingWith(usual.probe().newBuilder().addNetworkInterceptor(this::expire));
    }

    private HttpClients answerFirst() {
        return probingWith(usual.probe().newBuilder().addInterceptor(this::expire));
    }

    private HttpClients probingWith(OkHttpClient.Builder probe) {
        probe.eventListener(
                new EventListener() {
                    @Override
                    public void canceled(Call call) {
                        expired.release();
                    }
                });
        return new HttpClients(
                usual.network(), usual.single(), usual.list(), probe.build(), usual.reload());
    }

    /// Holds an answer back, and lets the call's own time limit end meanwhile.
    private Response expire(Interceptor.Chain chain) throws IOException {
        try (Response response = chain.proceed(chain.request())) {
            Response held = response.newBuilder().body(response.peekBody(1024)).build();
            AsyncTimeout limit = (AsyncTimeout) chain.call().timeout();
            limit.exit();
            limit.timeout(1, TimeUnit.NANOSECONDS);
            limit.enter();
            expired.acquireUninterruptibly();
            return held;
        }
    }
}
