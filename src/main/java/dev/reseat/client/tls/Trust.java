package dev.reseat.client.tls;

import dev.reseat.text.Plurals;
import dev.reseat.vault.address.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import okhttp3.TlsVersion;
import org.jspecify.annotations.Nullable;

/// Configures which authorities a connection trusts. The oldest TLS version is 1.2, as in the servers' CLIs.
public final class Trust {
    static final List<ConnectionSpec> SPECS =
            List.of(
                    new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
                            .tlsVersions(TlsVersion.TLS_1_3, TlsVersion.TLS_1_2)
                            .build(),
                    ConnectionSpec.CLEARTEXT);

    private Trust() {}

    /// Reads the authorities of a file, or of all files in a folder. They replace the system's.
    ///
    /// @throws IOException if it can't be read or has no certificate
    public static Authorities chosen(Path place) throws IOException {
        CertificateFiles found = new CertificateFiles();
        found.addSelected(place);
        return new Authorities(found.all(), place.toString());
    }

    /// Reads the authorities of a text.
    ///
    /// @param place names the text
    /// @throws IOException if it has no certificate
    public static Authorities in(String text, String place) throws IOException {
        CertificateFiles found = new CertificateFiles();
        found.addSelected(Path.of(place), text.getBytes(StandardCharsets.UTF_8));
        return new Authorities(found.all(), place);
    }

    /// Makes a client trust only these authorities, or only the pinned certificate.
    public static OkHttpClient in(
            Authorities authorities,
            TlsSettings tls,
            KeyManager own,
            Handshakes handshakes,
            OkHttpClient client)
            throws IOException {
        handshakes.trusted(
                tls.pinned().isEmpty()
                        ? Plurals.of(authorities.certificates().size(), "certificate")
                                + " from "
                                + authorities.place()
                        : tls.pinned());
        try {
            ServerCheck check =
                    new ServerCheck(
                            tls, manager(authorities), client.hostnameVerifier(), handshakes);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {own}, new TrustManager[] {check}, null);
            SSLSocketFactory sockets = handshakes.recording(context.getSocketFactory());
            return client.newBuilder()
                    .connectionSpecs(SPECS)
                    .hostnameVerifier(check)
                    .sslSocketFactory(
                            tls.serverName().isEmpty()
                                    ? sockets
                                    : new NamedSockets(sockets, tls.serverName()),
                            check)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the certificates of " + authorities.place() + " are of no use", e);
        }
    }

    public static X509ExtendedTrustManager manager(Authorities authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int n = 0;
        for (Certificate c : authorities.certificates()) {
            store.setCertificateEntry("ca-" + n++, c);
        }
        return manager(store);
    }

    /// @param store the trusted authorities; null for the list that comes with Java
    static X509ExtendedTrustManager manager(@Nullable KeyStore store)
            throws GeneralSecurityException {
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return Stream.of(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("no X.509 trust manager"));
    }
}
