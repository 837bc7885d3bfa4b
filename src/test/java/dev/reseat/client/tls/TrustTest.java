package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpSignIn;
import dev.reseat.client.PlainClients;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.VaultDouble;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Trusted certificates of a TLS connection.
class TrustTest {
    private final TestCertificate ours =
            TestCertificate.selfSigned("lab", Days.VALID, "127.0.0.1", "localhost");
    private final TestCertificate stranger =
            TestCertificate.selfSigned("lab", Days.VALID, "127.0.0.1");

    private Authorities system = new Authorities(stranger.chain(), "a test");

    @TempDir Path folder = Path.of("");

    /// Reads a server with our certificate.
    ///
    /// @param authorities what the user has selected
    private Greeting greet(@Nullable Path authorities) throws IOException {
        try (VaultDouble server = new VaultDouble(ours.context())) {
            return new HttpSignIn(
                            InstantSource.system(),
                            Optional::empty,
                            () -> system,
                            PlainClients.PROXIES)
                    .greet(new ServerAddress(server.address(), Namespace.ROOT, authorities));
        }
    }

    private Path pem(TestCertificate certificate) {
        return certificate.pem(folder.resolve("ca.pem"));
    }

    private static Greeting.Met met(Greeting greeting) {
        return assertInstanceOf(Greeting.Met.class, greeting, greeting::toString);
    }

    private static VaultFailure notMet(Greeting greeting) {
        return assertInstanceOf(Greeting.NotMet.class, greeting).why();
    }

    @Test
    void trustsTheChosenCertificateAndShowsIt() throws IOException {
        Greeting.Met met = met(greet(pem(ours)));

        ServerCertificate own = met.certificates().getFirst();
        assertEquals("TLS 1.3", met.tls());
        assertEquals("CN=lab, 127.0.0.1, localhost", own.subject());
        assertEquals("CN=lab", own.issuer());
        // A change to or from daylight saving time can take an hour.
        assertTrue(Set.of(63L, 64L).contains(own.daysLeft(Instant.now())), own::toString);
    }

    /// The authority of an organization, installed on the computer.
    @Test
    void trustsWhomTheComputerTrustsAsItIsNow() throws IOException {
        VaultFailure why = notMet(greet(null));
        assertInstanceOf(VaultFailure.Untrusted.class, why);
        assertEquals("checked against 1 certificate from a test", why.words());

        system = new Authorities(ours.chain(), "a test");
        met(greet(null));
    }

    @Test
    void theChosenOneCountsInsteadOfTheComputers() throws IOException {
        system = new Authorities(ours.chain(), "a test");
        assertInstanceOf(VaultFailure.Untrusted.class, notMet(greet(pem(stranger))));
    }

    @Test
    void saysThatACertificateFileIsNone() throws IOException {
        Path file = Files.writeString(folder.resolve("no.pem"), "nothing");
        VaultFailure why = notMet(greet(file));
        assertInstanceOf(VaultFailure.TlsFailed.class, why);
        assertTrue(why.words().contains(file + ": there is no certificate"), why.words());
        Files.delete(file);
        assertEquals(file + ": it doesn’t exist", notMet(greet(file)).words());
    }
}
