package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SystemAuthoritiesTest {
    @TempDir private static Path made = Path.of("");
    private static Path ours = Path.of("");

    @TempDir Path root = Path.of("");

    @BeforeAll
    static void anOwnAuthority() {
        ours =
                TestCertificate.selfSigned("lab", Days.VALID, "127.0.0.1")
                        .pem(made.resolve("ca.pem"));
    }

    @Test
    void areInTheFileOfTheDistribution() throws IOException {
        for (String file :
                new String[] {
                    "etc/ssl/certs/ca-certificates.crt", // Debian
                    "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Red Hat
                    "etc/ssl/ca-bundle.pem", // SUSE
                    "etc/ssl/cert.pem", // Alpine
                }) {
            Path placed = place(file);

            assertEquals(new Authorities(read(ours), placed.toString()), linux(Map.of()));

            Files.delete(placed);
        }
    }

    /// Covers an administrator who copied a file there without running `update-ca-certificates`. Go's programs find it too.
    @Test
    void areInTheFolderToo() throws IOException {
        place("etc/ssl/certs/corporate.pem");

        assertEquals(root.resolve("etc/ssl/certs").toString(), linux(Map.of()).place());
    }

    @Test
    void oneInTwoPlacesIsOne() throws IOException {
        place("etc/ssl/certs/ca-certificates.crt");
        place("etc/ssl/certs/corporate.pem");

        assertEquals(1, linux(Map.of()).certificates().size());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "paths there have a colon")
    void theEnvironmentNamesOthers() throws IOException {
        Path file = place("elsewhere/authorities.pem");

        assertEquals(file.toString(), linux(Map.of("SSL_CERT_FILE", file.toString())).place());
        assertEquals(
                file.getParent() + "",
                linux(Map.of("SSL_CERT_DIR", root + "/none:" + file.getParent())).place());
    }

    @Test
    void oneThatCannotBeReadTakesNoOtherAway() throws IOException {
        Path file = place("etc/ssl/certs/ca-certificates.crt");
        Files.writeString(
                file,
                "# odd\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
                        + Files.readString(file)
                        + "-----BEGIN CERTIFICATE-----\nAA");

        assertEquals(1, linux(Map.of()).certificates().size());
    }

    @Test
    void whereThereAreNoneJavasCount() {
        Authorities javas = linux(Map.of());

        assertEquals("the list that comes with Reseat", javas.place());
        assertTrue(javas.certificates().size() > 50, "public authorities");
    }

    /// The computer of this test has no such stores. Windows and macOS without them still use the public authorities.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aStoreThatCannotBeReadLeavesJavas() {
        for (String system : new String[] {"Windows 11", "Mac OS X"}) {
            Authorities found = new SystemAuthorities(system, Map.of(), root).read();

            assertEquals("the list that comes with Reseat", found.place());
            assertFalse(found.certificates().isEmpty());
        }
    }

    private Path place(String file) throws IOException {
        Path placed = root.resolve(file);
        Files.createDirectories(placed.getParent());
        return Files.copy(ours, placed);
    }

    private Authorities linux(Map<String, String> environment) {
        return new SystemAuthorities("Linux", environment, root).read();
    }

    private static List<X509Certificate> read(Path pem) {
        CertificateFiles certificates = new CertificateFiles();
        certificates.add(pem);
        return certificates.all();
    }
}
