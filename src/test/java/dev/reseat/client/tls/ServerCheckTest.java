package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.VaultDouble;
import dev.reseat.fakes.Example;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the user sees of a certificate, and what the server hears.
class ServerCheckTest {
    private static final TestCertificate OWN = TestCertificate.selfSigned("own", Days.VALID);
    private static final TestCertificate OTHER =
            TestCertificate.selfSigned("ca", Days.VALID).sign("e", Days.VALID, "bao.example.com");

    @Test
    void aChangedCertificateIsNamedNextToTheTrustedOne() throws Exception {
        try (VaultDouble server = new VaultDouble(OTHER.context())) {
            VaultFailure why = failure(server, pinning(OWN));

            assertEquals(
                    "\nTrusted: %s\nShown:   %s".formatted(print(OWN), print(OTHER)), why.words());
        }
    }

    @Test
    void aRefusedCertificateComesWithWhatIsNeededToTrustIt() throws Exception {
        try (VaultDouble server = new VaultDouble(OTHER.context())) {
            VaultFailure why = failure(server, Example.SYSTEM_TLS);

            ServerCertificate shown = assertInstanceOf(VaultFailure.Untrusted.class, why).shown();
            assertEquals("CN=e, bao.example.com", shown.subject());
            assertEquals("CN=ca", shown.issuer());
            assertEquals(print(OTHER), shown.fingerprint());
            assertEquals(66, ChronoUnit.DAYS.between(shown.begins(), shown.ends()));
        }
    }

    /// The address is a loopback address, so only this shows a tunnel if the server knows no other nodes.
    @Test
    void theCertificateTellsWhereATunnelLeads() throws Exception {
        try (VaultDouble server = new VaultDouble(OTHER.context())) {
            Outcome.SignedIn in =
                    assertInstanceOf(
                            Outcome.SignedIn.class,
                            VaultDouble.signIn(server.address(), pinning(OTHER)));
            assertEquals(Set.of(new NodeAddress("https://bao.example.com")), in.cluster().named());
            in.cluster().close();
        }
    }

    @ParameterizedTest
    @CsvSource({"bao.example.com, bao.example.com", "127.0.0.1,", "'',"})
    void theServerNameIsAskedFor(String name, @Nullable String sent) throws Exception {
        try (VaultDouble server = new VaultDouble(OWN.context())) {
            TlsSettings tls = new TlsSettings(null, null, name, print(OWN));

            VaultDouble.cluster(VaultDouble.signIn(server.address(), tls)).close();

            assertEquals(
                    sent == null ? List.of() : List.of(sent),
                    server.requests().getFirst().getHandshakeServerNames());
        }
    }

    private static VaultFailure failure(VaultDouble server, TlsSettings tls) {
        return VaultDouble.failure(VaultDouble.signIn(server.address(), tls));
    }

    private static TlsSettings pinning(TestCertificate certificate) {
        return new TlsSettings(null, null, "", print(certificate));
    }

    private static String print(TestCertificate certificate) {
        return ServerCheck.fingerprint(certificate.certificate());
    }
}
