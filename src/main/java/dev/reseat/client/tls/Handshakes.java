package dev.reseat.client.tls;

import dev.reseat.vault.address.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.HttpUrl;

/// Records each server's certificates and requests in its last handshake. OkHttp's exceptions don't contain them. Thread-safe.
public final class Handshakes {
    private final Map<String, X509Certificate> shown = new ConcurrentHashMap<>();
    private final Set<String> asking = ConcurrentHashMap.newKeySet();

    private final Map<Socket, String> servers = Collections.synchronizedMap(new WeakHashMap<>());
    private volatile String trusted = "";
    private volatile String ownIssuer = "";

    void trusted(String source) {
        trusted = source;
    }

    /// Returns the source of the trusted authorities, or the fingerprint of the pinned certificate.
    public String trusted() {
        return trusted;
    }

    /// Remembers who signed the last certificate that the client shows; empty if that is complete.
    void ownIssuer(String name) {
        ownIssuer = name;
    }

    public String ownIssuer() {
        return ownIssuer;
    }

    void shows(Socket server, X509Certificate certificate) {
        shown.put(key(server), certificate);
    }

    void asksForCertificate(Socket server) {
        asking.add(key(server));
    }

    public Optional<X509Certificate> shownBy(NodeAddress server) {
        return Optional.ofNullable(shown.get(key(server)));
    }

    public boolean askedForCertificate(NodeAddress server) {
        return asking.contains(key(server));
    }

    /// Returns a factory that remembers which server each socket is for. Through a proxy, a socket knows only the proxy's port.
    SSLSocketFactory recording(SSLSocketFactory sockets) {
        return new LayeredSockets() {
            @Override
            public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
                    throws IOException {
                Socket socket = sockets.createSocket(connected, host, port, autoClose);
                servers.put(socket, host + " " + port);
                return socket;
            }
        };
    }

    private String key(Socket server) {
        return servers.getOrDefault(server, "");
    }

    private static String key(NodeAddress server) {
        HttpUrl url = HttpUrl.parse(server.value());
        return url == null ? "" : url.host() + " " + url.port();
    }
}
