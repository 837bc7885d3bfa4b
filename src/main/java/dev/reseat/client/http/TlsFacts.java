package dev.reseat.client.http;

import dev.reseat.client.tls.ServerCheck;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import okhttp3.Handshake;
import org.jspecify.annotations.Nullable;

/// Describes the TLS connection of an answer. Over plain http there is no handshake.
public final class TlsFacts {
    private static final int NAMES_SHOWN = 3;
    private static final ServerJson NAMES = new ServerJson(new TokenRedactor(null));

    private TlsFacts() {}

    /// The TLS version, such as `TLS 1.3`; empty over plain http.
    public static String version(@Nullable Handshake handshake) {
        return handshake == null ? "" : handshake.tlsVersion().javaName().replace("TLSv", "TLS ");
    }

    /// The verified chain, the server's own certificate first; empty over plain http.
    public static List<ServerCertificate> certificates(@Nullable Handshake handshake) {
        return Optional.ofNullable(handshake).stream()
                .flatMap(h -> h.peerCertificates().stream())
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .map(TlsFacts::certificate)
                .toList();
    }

    /// Makes the names fit for one line, because a certificate can contain any text.
    public static ServerCertificate certificate(X509Certificate certificate) {
        return new ServerCertificate(
                NAMES.line(subject(certificate)),
                NAMES.line(certificate.getIssuerX500Principal().getName(X500Principal.RFC1779)),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                ServerCheck.fingerprint(certificate));
    }

    /// Returns where the certificate says that its server is. Leaves out names without a dot, because many computers have such a
    /// name of their own.
    public static Stream<NodeAddress> places(X509Certificate certificate) {
        return alternatives(certificate).stream()
                .filter(name -> name.matches("[\\w*-]+([.][\\w-]+)+"))
                .map(name -> new NodeAddress("https://" + name.replace("*.", "")));
    }

    private static String subject(X509Certificate certificate) {
        String full = certificate.getSubjectX500Principal().getName();
        List<String> names =
                new ArrayList<>(
                        Stream.of(full.split(",", -1)).filter(p -> p.startsWith("CN=")).toList());
        List<String> others = alternatives(certificate);
        names.addAll(others.subList(0, Math.min(NAMES_SHOWN, others.size())));
        String more =
                others.size() > NAMES_SHOWN
                        ? " and " + (others.size() - NAMES_SHOWN) + " more"
                        : "";
        return names.isEmpty() ? full : String.join(", ", names) + more;
    }

    private static List<String> alternatives(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            var alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives == null) {
                return names;
            }
            for (List<?> name : alternatives) {
                if (name.getLast() instanceof String text) {
                    names.add(text);
                }
            }
        } catch (CertificateParsingException e) {
            names.add("unreadable names");
        }
        return names;
    }
}
