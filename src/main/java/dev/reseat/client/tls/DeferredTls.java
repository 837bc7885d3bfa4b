package dev.reseat.client.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/// Sets up TLS at the first handshake, because that takes a third of a short command. Leaves every check to the client that
/// [Trust] makes then. Thread-safe.
public final class DeferredTls extends LayeredSockets implements HostnameVerifier {
    private final Setup setup;
    private volatile @Nullable OkHttpClient trusting;

    /// Creates the client whose sockets and name check are used.
    @FunctionalInterface
    public interface Setup {
        OkHttpClient trusting() throws IOException;
    }

    private DeferredTls(Setup setup) {
        this.setup = setup;
    }

    /// Returns the client with TLS. Its responses have no certificates; [Handshakes] has the server's own.
    public static OkHttpClient in(OkHttpClient client, Setup setup) {
        DeferredTls deferred = new DeferredTls(setup);
        return client.newBuilder()
                .connectionSpecs(Trust.SPECS)
                .hostnameVerifier(deferred)
                .sslSocketFactory(deferred, new NoIssuers())
                .build();
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
            throws IOException {
        return trusting().sslSocketFactory().createSocket(connected, host, port, autoClose);
    }

    private synchronized OkHttpClient trusting() throws IOException {
        OkHttpClient client = trusting;
        if (client == null) {
            client = setup.trusting();
            trusting = client;
        }
        return client;
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        OkHttpClient client = trusting;
        return client != null && client.hostnameVerifier().verify(host, session);
    }

    /// OkHttp asks for the issuers at once, but only to sort the chain of a response. The sockets decide who is trusted.
    private static final class NoIssuers implements X509TrustManager {
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("only the sockets check");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("only for servers");
        }
    }
}
