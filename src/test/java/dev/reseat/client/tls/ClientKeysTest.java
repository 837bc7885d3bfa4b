package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.http.TlsErrors;
import dev.reseat.vault.address.ClientCertificate;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files with a client certificate often lack the intermediate one, without which servers that know the root refuse it.
class ClientKeysTest {
    private static final TestCertificate ROOT = TestCertificate.selfSigned("root", Days.VALID);
    private static final TestCertificate MIDDLE = ROOT.sign("middle", Days.VALID);
    private static final TestCertificate OWN = MIDDLE.sign("alex", Days.VALID);

    @TempDir Path folder;

    private final Handshakes handshakes = new Handshakes();

    private List<X509Certificate> shown(X509Certificate... known) throws IOException {
        return shown(OWN.alone().pem(folder.resolve("own.pem")), known);
    }

    private List<X509Certificate> shown(Path file, X509Certificate... known) throws IOException {
        ClientCertificate own = new ClientCertificate(file, file);
        if (new ClientKeys(own, List.of(known), handshakes).manager()
                instanceof X509KeyManager manager) {
            return List.of(manager.getCertificateChain("own"));
        }
        throw new AssertionError("no key manager for certificates");
    }

    @Test
    void itComesFromTheAuthoritiesThatAreKnownHere() throws IOException {
        TestCertificate namesake = TestCertificate.selfSigned("middle", Days.VALID);

        assertEquals(
                List.of(OWN.certificate(), MIDDLE.certificate(), ROOT.certificate()),
                shown(namesake.certificate(), ROOT.certificate(), MIDDLE.certificate()));
        assertEquals("", handshakes.ownIssuer());
    }

    @Test
    void ifNobodyHasItTheRefusalNamesIt() throws IOException {
        assertEquals(List.of(OWN.certificate()), shown(ROOT.certificate()));

        FailedRequest tried =
                new FailedRequest("GET", new NodeAddress("https://bao:8200"), "/v1/sys/health");
        assertEquals(
                "Select one that it trusts under Certificates. Yours is signed by CN=middle. If that is an intermediate"
                        + " authority, add its certificate to the file, below yours.",
                TlsErrors.wantsCertificate(tried, "", handshakes).advice());
    }

    /// As Windows exports it.
    @Test
    void itsPlaceInTheFileDoesNotMatter() throws IOException {
        Path file = folder.resolve("all.pem");
        String authorities = Files.readString(ROOT.pem(file)) + Files.readString(MIDDLE.pem(file));
        String own = Files.readString(OWN.alone().pem(file));
        Files.writeString(
                file,
                authorities.replaceAll("(?s)-----BEGIN PRIVATE.*?END PRIVATE KEY-----", "") + own);

        assertEquals(
                List.of(OWN.certificate(), MIDDLE.certificate(), ROOT.certificate()), shown(file));
    }
}
