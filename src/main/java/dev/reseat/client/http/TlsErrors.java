package dev.reseat.client.http;

import dev.reseat.client.tls.Handshakes;
import dev.reseat.client.tls.ServerCheck;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// Explains to the user why there is no TLS connection.
public final class TlsErrors {
    private static final String RENEW = "Renew it on the server, or trust exactly this one.";

    private TlsErrors() {}

    /// A certificate's defect, with advice for the user.
    private enum Flaw {
        EXPIRED("has expired", RENEW),
        AUTHORITY_EXPIRED("is signed by an authority whose certificate has expired", RENEW),
        NOT_YET_VALID("is not valid yet", "Check the clocks of the server and of this computer."),
        OTHER_NAME(
                "is for another name",
                "Connect by a name that it covers, or enter that name as server name under Certificates."),
        SELF_SIGNED("is self-signed", "Select it as CA certificate, or trust exactly this one."),
        UNKNOWN_AUTHORITY(
                "is signed by an authority that isn’t trusted here",
                "Select the CA certificate that signed it, or install that CA on this computer."
                        + " If that doesn’t help, the server leaves out an intermediate certificate."),
        NOT_PINNED(
                "is not the one you trust",
                "If the server has a new one, remove the trusted certificate under Certificates and sign in"
                        + " again. If each node has its own, select their CA certificate there"
                        + " instead. Otherwise, someone may be intercepting the connection."),
        UNUSABLE("is not trusted", RENEW);

        private final String clause;
        private final String cure;

        Flaw(String clause, String cure) {
            this.clause = clause;
            this.cure = cure;
        }

        TlsCause cause() {
            return switch (this) {
                case SELF_SIGNED -> TlsCause.SELF_SIGNED;
                case UNKNOWN_AUTHORITY -> TlsCause.UNKNOWN_AUTHORITY;
                case OTHER_NAME -> TlsCause.OTHER_NAME;
                case EXPIRED, AUTHORITY_EXPIRED, UNUSABLE -> TlsCause.NEEDS_RENEWAL;
                case NOT_YET_VALID, NOT_PINNED -> TlsCause.OTHER;
            };
        }
    }

    /// Describes the failure as a clause that names no server.
    static String clause(IOException trouble) {
        return aboutCertificate(trouble)
                ? "the certificate " + flaw(trouble, null).clause
                : "TLS failed: " + ConnectionErrors.message(trouble);
    }

    static VaultFailure of(
            FailedRequest tried, IOException trouble, String words, NetworkSetup network) {
        String address = tried.address().value();
        if (ConnectionErrors.has(trouble, "Unsupported or unrecognized SSL message")
                || ConnectionErrors.has(trouble, "plaintext connection?")) {
            return new VaultFailure.Elsewhere(
                    tried,
                    "the server at " + address + " speaks http on this port, not https",
                    tried.address().with("http"));
        }
        Optional<X509Certificate> shown = network.handshakes().shownBy(tried.address());
        if (shown.isPresent() && aboutCertificate(trouble)) {
            return refused(tried, trouble, words, shown.get(), network);
        }
        if (ConnectionErrors.has(trouble, "protocol_version")
                || ConnectionErrors.has(trouble, "selected protocol version")) {
            return new VaultFailure.TlsFailed(
                    tried,
                    "the server at " + address + " has only TLS versions older than 1.2",
                    "Enable TLS 1.2 or 1.3 on the server, or on the proxy before it.",
                    words);
        }
        if (ConnectionErrors.has(trouble, "fatal alert: ")
                && (ConnectionErrors.has(trouble, "certificate")
                        || ConnectionErrors.has(trouble, "unknown_ca"))) {
            return wantsCertificate(tried, words, network.handshakes());
        }
        return new VaultFailure.TlsFailed(
                tried,
                "the server at " + address + " and Reseat can’t agree on TLS",
                "Check the TLS settings of the server, or of the proxy before it.",
                words);
    }

    /// Recognizes what Go and nginx answer to http on a port for https.
    public static boolean wantsHttps(String answer) {
        return answer.contains("HTTP request to an HTTPS server")
                || answer.contains("plain HTTP request was sent to HTTPS port");
    }

    public static VaultFailure plain(FailedRequest tried) {
        return new VaultFailure.Elsewhere(
                tried,
                "the server at " + tried.address() + " speaks https on this port, not http",
                tried.address().with("https"));
    }

    public static VaultFailure wantsCertificate(
            FailedRequest tried, String words, Handshakes handshakes) {
        String issuer = handshakes.ownIssuer();
        return new VaultFailure.TlsFailed(
                tried,
                "the server at "
                        + tried.address()
                        + " asked for a client certificate and ended the connection",
                "Select one that it trusts under Certificates."
                        + (issuer.isEmpty()
                                ? ""
                                : " Yours is signed by %s. If that is an intermediate authority, add its certificate to the file, below yours."
                                        .formatted(issuer)),
                words,
                TlsCause.CLIENT_CERTIFICATE);
    }

    private static VaultFailure refused(
            FailedRequest tried,
            IOException trouble,
            String words,
            X509Certificate certificate,
            NetworkSetup network) {
        ServerCertificate shown = TlsFacts.certificate(certificate);
        String trusted = network.handshakes().trusted();
        Flaw flaw = flaw(trouble, certificate);
        if (flaw == Flaw.NOT_PINNED) {
            return new VaultFailure.TlsFailed(
                    tried,
                    "the server at "
                            + tried.address()
                            + " shows a different certificate than the one you trust",
                    flaw.cure,
                    "\nTrusted: %s\nShown:   %s".formatted(trusted, shown.fingerprint()),
                    bySigner(certificate).cause());
        }
        String detail =
                switch (flaw) {
                    case UNKNOWN_AUTHORITY, SELF_SIGNED -> "checked against " + trusted;
                    case UNUSABLE -> words;
                    default -> "";
                };
        return new VaultFailure.Untrusted(
                tried, flaw.clause, flaw.cure, shown, detail, flaw.cause());
    }

    private static boolean aboutCertificate(IOException trouble) {
        return ConnectionErrors.causes(trouble)
                .anyMatch(t ->
                        t instanceof CertificateException
                                || t instanceof SSLPeerUnverifiedException);
    }

    private static Flaw flaw(IOException trouble, @Nullable X509Certificate shown) {
        if (is(trouble, ServerCheck.NotPinnedException.class)) {
            return Flaw.NOT_PINNED;
        }
        if (trouble instanceof SSLPeerUnverifiedException) {
            return Flaw.OTHER_NAME;
        }
        if (is(trouble, CertificateExpiredException.class)) {
            return shown != null && shown.getNotAfter().toInstant().isAfter(Instant.now())
                    ? Flaw.AUTHORITY_EXPIRED
                    : Flaw.EXPIRED;
        }
        if (is(trouble, CertificateNotYetValidException.class)) {
            return Flaw.NOT_YET_VALID;
        }
        if (ConnectionErrors.has(trouble, "unable to find valid certification path")
                // A trusted authority has the same name but another key, as after a rebuild.
                || ConnectionErrors.has(trouble, "signature check failed")) {
            return bySigner(shown);
        }
        return Flaw.UNUSABLE;
    }

    private static Flaw bySigner(@Nullable X509Certificate shown) {
        return shown != null
                        && shown.getSubjectX500Principal().equals(shown.getIssuerX500Principal())
                ? Flaw.SELF_SIGNED
                : Flaw.UNKNOWN_AUTHORITY;
    }

    private static boolean is(Throwable trouble, Class<? extends Throwable> type) {
        return ConnectionErrors.causes(trouble).anyMatch(type::isInstance);
    }
}
