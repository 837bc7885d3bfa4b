package dev.reseat.client.http;

import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.ConnectionStep.Result;
import dev.reseat.vault.signin.ConnectionStep.Stage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.EventListener;
import okhttp3.Handshake;
import okhttp3.HttpUrl;
import okhttp3.Protocol;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// Records the steps that succeed while a server is contacted. OkHttp calls it on several threads, because it tries a
/// host's addresses side by side.
public final class ConnectionAttempt extends EventListener {
    private final Consumer<Stage> begun;
    private final Set<Stage> needed = EnumSet.of(Stage.CONNECTION, Stage.ANSWER, Stage.PRODUCT);
    private final Map<Stage, String> passed = new EnumMap<>(Stage.class);
    private final Set<Stage> reported = EnumSet.noneOf(Stage.class);
    private final CompletableFuture<Boolean> open = new CompletableFuture<>();
    private String proxy = "";
    private @Nullable Duration latency;

    public ConnectionAttempt(Consumer<Stage> begun) {
        this.begun = begun;
    }

    /// Returns the steps of an attempt that failed. An untrusted certificate is always the fault of TLS, even if an answer
    /// came.
    public synchronized List<ConnectionStep> steps(VaultFailure why) {
        Stage broken =
                why instanceof VaultFailure.Untrusted || why instanceof VaultFailure.TlsFailed
                        ? Stage.TLS
                        : needed.stream()
                                .filter(stage -> !passed.containsKey(stage))
                                .findFirst()
                                .orElse(Stage.PRODUCT);
        String reason =
                switch (why) {
                    case VaultFailure.Untrusted f -> "the certificate " + f.flaw();
                    case VaultFailure.TlsFailed f -> f.clause();
                    default -> why.words().isBlank() ? why.brief() : why.words();
                };
        List<ConnectionStep> steps = new ArrayList<>();
        for (Stage stage : needed) {
            String detail = passed.get(stage);
            if (stage == broken) {
                steps.add(new ConnectionStep(stage, Result.FAILED, reason));
            } else if (detail == null) {
                steps.add(new ConnectionStep(stage, Result.NOT_TRIED, ""));
            } else {
                steps.add(new ConnectionStep(stage, Result.PASSED, detail));
            }
        }
        return steps;
    }

    /// Waits until more requests may join the first, because no proxy and no handshake is left to refuse them. Returns false if the
    /// first has ended before that.
    public boolean awaitOpen() {
        return open.join();
    }

    /// Notes that the first request has ended.
    public void end() {
        open.complete(false);
    }

    /// The time between the first request and its answer.
    public synchronized Duration latency() {
        return latency == null ? Duration.ZERO : latency;
    }

    @Override
    public synchronized void callStart(Call call) {
        if (call.request().url().isHttps()) {
            needed.add(Stage.TLS);
        }
    }

    @Override
    public synchronized void proxySelectEnd(Call call, HttpUrl url, List<Proxy> proxies) {
        if (proxies.getFirst().address() instanceof InetSocketAddress at) {
            needed.remove(Stage.CONNECTION);
            needed.add(Stage.PROXY);
            proxy = at.getHostString() + ":" + at.getPort();
        }
    }

    @Override
    public synchronized void dnsStart(Call call, String host) {
        if (!needed.contains(Stage.PROXY)) {
            needed.add(Stage.NAME);
            begin(Stage.NAME);
        }
    }

    @Override
    public synchronized void dnsEnd(Call call, String host, List<InetAddress> addresses) {
        passed.put(
                Stage.NAME,
                addresses.stream()
                        .map(InetAddress::getHostAddress)
                        .collect(Collectors.joining(", ")));
    }

    @Override
    public void connectStart(Call call, InetSocketAddress address, Proxy proxy) {
        begin(connection());
        if (!call.request().url().isHttps() && proxy.type() == Proxy.Type.DIRECT) {
            open.complete(true);
        }
    }

    @Override
    public void connectionAcquired(Call call, Connection connection) {
        if (call.request().url().isHttps()) {
            open.complete(true);
        }
    }

    @Override
    public void secureConnectStart(Call call) {
        connected();
        begin(Stage.TLS);
    }

    @Override
    public synchronized void secureConnectEnd(Call call, @Nullable Handshake handshake) {
        passed.put(Stage.TLS, "");
    }

    @Override
    public void connectEnd(
            Call call, InetSocketAddress address, Proxy proxy, @Nullable Protocol protocol) {
        connected();
        begin(Stage.ANSWER);
    }

    @Override
    public synchronized void responseHeadersEnd(Call call, Response response) {
        if (latency == null) {
            latency =
                    Duration.ofMillis(
                            response.receivedResponseAtMillis() - response.sentRequestAtMillis());
            passed.put(Stage.ANSWER, "status " + response.code());
        }
    }

    /// Reports each stage once, although several requests pass it.
    private synchronized void begin(Stage stage) {
        if (reported.add(stage)) {
            begun.accept(stage);
        }
    }

    private synchronized void connected() {
        passed.put(connection(), proxy);
    }

    private synchronized Stage connection() {
        return needed.contains(Stage.PROXY) ? Stage.PROXY : Stage.CONNECTION;
    }
}
