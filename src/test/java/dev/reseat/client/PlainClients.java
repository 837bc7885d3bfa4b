package dev.reseat.client;

import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.NetworkSetup;
import dev.reseat.client.http.RequestPace;
import dev.reseat.client.http.Transport;
import dev.reseat.client.tls.Authorities;
import dev.reseat.client.tls.ClientIdentity;
import dev.reseat.client.tls.Handshakes;
import dev.reseat.client.tls.Trust;
import dev.reseat.fakes.Example;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProxySelector;
import java.util.List;
import java.util.Map;
import okhttp3.OkHttpClient;

/// HTTP clients without TLS and proxies.
public final class PlainClients {
    public static final EnvironmentProxies PROXIES =
            new EnvironmentProxies(Map.of(), ProxySelector::getDefault);

    /// Shared, because each new one indexes all authorities of the system. [HttpClients] have their own connections.
    private static final OkHttpClient PLAIN = new OkHttpClient();

    private PlainClients() {}

    /// Creates a setup of its own, because each remembers the values that it has read.
    public static NetworkSetup network() {
        return new NetworkSetup(
                PROXIES, new Handshakes(), List.of(), Transport.DIRECT, RequestPace.OFF);
    }

    public static HttpClients make() {
        return HttpClients.of(PLAIN, network());
    }

    /// Creates clients whose readings wait out a rate limit.
    public static HttpClients paced(RequestPace pace) {
        return HttpClients.of(
                PLAIN,
                new NetworkSetup(PROXIES, new Handshakes(), List.of(), Transport.DIRECT, pace));
    }

    /// Creates clients that trust no server.
    public static HttpClients distrusting(OkHttpClient client) {
        Handshakes handshakes = new Handshakes();
        Authorities stranger =
                new Authorities(
                        List.of(TestCertificate.selfSigned("x", Days.VALID).certificate()), "x");
        ClientIdentity nobody = new ClientIdentity(null, List.of(), handshakes);
        try {
            return HttpClients.of(
                    Trust.in(stranger, Example.SYSTEM_TLS, nobody, handshakes, client),
                    new NetworkSetup(
                            PROXIES, handshakes, List.of(), Transport.DIRECT, RequestPace.OFF));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
