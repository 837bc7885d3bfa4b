package dev.reseat.client.http;

import dev.reseat.vault.signin.ProxyAddress;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import okhttp3.Authenticator;
import okhttp3.Challenge;
import okhttp3.Credentials;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/// Selects a proxy by environment variables, as the servers' CLIs do (Go's `httpproxy`). The first match
/// counts:
///
/// 1. `BAO_PROXY_ADDR`, `VAULT_PROXY_ADDR`, `BAO_HTTP_PROXY` or `VAULT_HTTP_PROXY`, for every server
/// 2. `HTTPS_PROXY` or `HTTP_PROXY`, except for servers in `NO_PROXY`
/// 3. the Java runtime's selector, which an administrator can configure
///
/// Never uses a proxy for this computer, where the practice cluster runs. Supports SOCKS and plain HTTP proxies; others
/// are ignored, and [#ignored] names them.
public final class EnvironmentProxies extends ProxySelector {
    private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);
    private static final String PASSWORD = "Proxy-Authorization";
    private static final List<String> FIXED =
            List.of("BAO_PROXY_ADDR", "VAULT_PROXY_ADDR", "BAO_HTTP_PROXY", "VAULT_HTTP_PROXY");
    private static final List<String> HTTPS = List.of("HTTPS_PROXY", "https_proxy");
    private static final List<String> HTTP = List.of("HTTP_PROXY", "http_proxy");

    private final Map<String, String> environment;
    private final Supplier<@Nullable ProxySelector> runtime;
    private final Optional<ProxyAddress> fixed;
    private final NoProxyList unproxied;

    /// @param runtime returns the selector to use if the environment names no proxy
    public EnvironmentProxies(
            Map<String, String> environment, Supplier<@Nullable ProxySelector> runtime) {
        this(environment, runtime, named(environment, FIXED));
    }

    private EnvironmentProxies(
            Map<String, String> environment,
            Supplier<@Nullable ProxySelector> runtime,
            Optional<ProxyAddress> fixed) {
        this.environment = environment;
        this.runtime = runtime;
        this.fixed = fixed;
        this.unproxied =
                NoProxyList.of(
                        first(environment, List.of("NO_PROXY", "no_proxy"))
                                .map(Map.Entry::getValue)
                                .orElse(""));
    }

    /// Returns a selector that uses the proxy which the user entered for a connection.
    public EnvironmentProxies with(Proxy entered) {
        return new EnvironmentProxies(
                environment, runtime, Optional.of(new ProxyAddress(entered, "", "")));
    }

    @Override
    public List<Proxy> select(URI server) {
        String host = String.valueOf(server.getHost());
        if (NoProxyList.isHere(host) || (fixed.isEmpty() && unproxied.has(host, port(server)))) {
            return DIRECT;
        }
        return fixed.or(() -> named(environment, isHttps(server) ? HTTPS : HTTP))
                .map(p -> List.of(p.proxy()))
                .orElseGet(() -> ofRuntime(server));
    }

    /// Sends the proxy's user and password with the first CONNECT request. Never answers a refusal, so no request is sent
    /// twice because of it.
    public Authenticator authenticator() {
        return (route, response) -> {
            Request request = response.request();
            boolean before =
                    request.method().equals("CONNECT")
                            && request.header(PASSWORD) == null
                            && response.challenges().stream().anyMatch(EnvironmentProxies::early);
            SocketAddress at = route == null ? null : route.proxy().address();
            if (!before || at == null) {
                return null;
            }
            return Stream.of(fixed, named(environment, HTTPS), named(environment, HTTP))
                    .flatMap(Optional::stream)
                    .filter(p -> at.equals(p.proxy().address()) && !p.user().isEmpty())
                    .map(p -> Credentials.basic(p.user(), p.password()))
                    .map(c -> request.newBuilder().header(PASSWORD, c).build())
                    .findFirst()
                    .orElse(null);
        };
    }

    /// Returns true for OkHttp's marker that the proxy has not answered yet.
    private static boolean early(Challenge challenge) {
        return challenge.scheme().equalsIgnoreCase("OkHttp-Preemptive");
    }

    @Override
    public void connectFailed(URI server, SocketAddress proxy, IOException why) {
        // The exception already describes the failure.
    }

    private List<Proxy> ofRuntime(URI server) {
        ProxySelector selector = runtime.get();
        return selector == null ? DIRECT : selector.select(server);
    }

    /// Returns a sentence for each variable whose proxy isn't used, because its value isn't understood. Names no value, which
    /// may have a password.
    public static List<String> ignored(Map<String, String> environment) {
        return Stream.of(FIXED, HTTPS, HTTP)
                .flatMap(names -> first(environment, names).stream())
                .filter(set -> ProxyAddress.parse(set.getValue()).isEmpty())
                .map(set ->
                        set.getKey()
                                + " isn’t a proxy of the form http://HOST:PORT or socks5://HOST:PORT, so it is ignored.")
                .toList();
    }

    private static Optional<ProxyAddress> named(
            Map<String, String> environment, List<String> variables) {
        return first(environment, variables).flatMap(set -> ProxyAddress.parse(set.getValue()));
    }

    private static Optional<Map.Entry<String, String>> first(
            Map<String, String> environment, List<String> variables) {
        return variables.stream()
                .map(name -> Map.entry(name, environment.getOrDefault(name, "").strip()))
                .filter(set -> !set.getValue().isEmpty())
                .findFirst();
    }

    private static boolean isHttps(URI server) {
        return "https".equalsIgnoreCase(server.getScheme());
    }

    private static int port(URI server) {
        return server.getPort() >= 0 ? server.getPort() : isHttps(server) ? 443 : 80;
    }
}
