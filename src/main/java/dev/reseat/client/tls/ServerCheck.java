package dev.reseat.client.tls;

import dev.reseat.vault.address.TlsSettings;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/// Decides whether a server is trusted, before anything is sent to it.
///
/// A pinned certificate is trusted whatever its names, issuer and dates, and no other is. The user has compared its fingerprint,
/// so it identifies the same server after it expires.
public final class ServerCheck extends X509ExtendedTrustManager implements HostnameVerifier {
    private static final HexFormat COLONS = HexFormat.ofDelimiter(":").withUpperCase();
    private final TlsSettings tls;
    private final X509ExtendedTrustManager authorities;
    private final HostnameVerifier names;
    private final Handshakes handshakes;

    public static final class NotPinnedException extends CertificateException {
        private static final long serialVersionUID = 1;

        NotPinnedException() {
            super("another certificate than the pinned one");
        }
    }

    /// @param authorities Java's usual check of signatures and dates
    /// @param names OkHttp's usual check of the host name
    ServerCheck(
            TlsSettings tls,
            X509ExtendedTrustManager authorities,
            HostnameVerifier names,
            Handshakes handshakes) {
        this.tls = tls;
        this.authorities = authorities;
        this.names = names;
        this.handshakes = handshakes;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        handshakes.shows(socket, chain[0]);
        if (tls.pinned().isEmpty()) {
            authorities.checkServerTrusted(chain, type, socket);
            // Java trusts a certificate that is its own authority even after it expires.
            chain[0].checkValidity();
        } else if (!pinned(chain[0])) {
            throw new NotPinnedException();
        }
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        if (tls.pinned().isEmpty()) {
            return names.verify(tls.serverName().isEmpty() ? host : tls.serverName(), session);
        }
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate c && pinned(c);
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    private boolean pinned(X509Certificate certificate) {
        return fingerprint(certificate).equals(tls.pinned());
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }

    // OkHttp connects by sockets, as a client, and uses none of the following.

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("only for sockets");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("only for sockets");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("only for servers");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        throw new CertificateException("only for servers");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("only for servers");
    }

    /// The SHA-256 fingerprint as `openssl` writes it.
    public static String fingerprint(X509Certificate certificate) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return COLONS.formatHex(digest.digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java knows SHA-256", e);
        }
    }
}
