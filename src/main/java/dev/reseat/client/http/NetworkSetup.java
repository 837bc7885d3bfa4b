package dev.reseat.client.http;

import dev.reseat.client.tls.Handshakes;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Proxies, TLS handshakes and tunnel of a connection.
///
/// @param secrets texts to redact besides the token
public record NetworkSetup(
        ProxySelector proxies,
        Handshakes handshakes,
        Collection<String> secrets,
        Transport transport,
        RequestPace pace,
        LaunchValues launchValues) {
    public NetworkSetup(
            ProxySelector proxies,
            Handshakes handshakes,
            Collection<String> secrets,
            Transport transport,
            RequestPace pace) {
        this(proxies, handshakes, secrets, transport, pace, new LaunchValues());
    }

    /// Returns this setup for a sign-in.
    NetworkSetup unpaced() {
        return new NetworkSetup(
                proxies, handshakes, secrets, transport, RequestPace.OFF, launchValues);
    }

    /// Creates a redactor for everything secret in this connection.
    public TokenRedactor redactor(@Nullable Token token) {
        TokenRedactor redactor = new TokenRedactor(token, launchValues);
        for (String secret : secrets) {
            redactor = redactor.and(secret);
        }
        return redactor;
    }

    /// Names the proxy for a server, to append to an error message. Empty if the connection is direct.
    String through(NodeAddress server) {
        if (transport.tunnel().isPresent()) {
            return "";
        }
        try {
            return between(proxies, new URI(server.value()))
                    .map(p -> " (through the proxy " + p + ")")
                    .orElse("");
        } catch (URISyntaxException _) {
            return "";
        }
    }

    /// Returns the proxy for a server as `HOST:PORT`. Empty if the connection is direct.
    static Optional<String> between(ProxySelector proxies, URI server) {
        return proxies.select(server).getFirst().address() instanceof InetSocketAddress at
                ? Optional.of(at.getHostString() + ":" + at.getPort())
                : Optional.empty();
    }
}
