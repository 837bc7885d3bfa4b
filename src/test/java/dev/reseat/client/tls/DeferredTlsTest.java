package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.HttpSignIn;
import dev.reseat.client.PlainClients;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.VaultDouble;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A connection to an `http://` address, whose cluster has a node with `https://`.
class DeferredTlsTest {
    private static final TestCertificate AUTHORITY = TestCertificate.selfSigned("ca", Days.VALID);

    private final AtomicInteger reads = new AtomicInteger();

    private Authorities system() {
        reads.incrementAndGet();
        return new Authorities(AUTHORITY.chain(), "a test");
    }

    private Cluster signIn(VaultDouble entered) {
        return VaultDouble.cluster(
                new HttpSignIn(
                                InstantSource.system(),
                                Optional::empty,
                                this::system,
                                PlainClients.PROXIES)
                        .signIn(
                                new ServerAddress(entered.address(), Namespace.ROOT, null),
                                new Login(AuthMethod.TOKEN, "", "", "s.secret"),
                                question -> {
                                    throw new AssertionError("asked " + question);
                                }));
    }

    private static Part<?> ask(Cluster cluster, VaultDouble node) {
        cluster.accept(Set.of(node.address()));
        return cluster.readRaftPosition(node.address());
    }

    /// Counts what [#ask] has sent. A slow node is also asked for its health.
    private static long questions(VaultDouble node) {
        return node.requests().stream().filter(r -> r.getTarget().equals("/v1/sys/leader")).count();
    }

    /// Asks a node with this certificate, which must get no request.
    private VaultFailure.Untrusted refused(TestCertificate certificate) throws IOException {
        try (VaultDouble entered = new VaultDouble(null);
                VaultDouble node = new VaultDouble(certificate.context());
                Cluster cluster = signIn(entered)) {
            Part<?> answer = ask(cluster, node);

            assertEquals(List.of(), node.requests());
            return assertInstanceOf(
                    VaultFailure.Untrusted.class,
                    assertInstanceOf(Part.Unreadable.class, answer).why());
        }
    }

    @Test
    void readsTheSystemsAuthoritiesOnceAtTheFirstHandshake() throws IOException {
        TestCertificate signed = AUTHORITY.sign("node", Days.VALID, "127.0.0.1");
        try (VaultDouble entered = new VaultDouble(null);
                VaultDouble one = new VaultDouble(signed.context());
                VaultDouble two = new VaultDouble(signed.context());
                Cluster cluster = signIn(entered)) {
            assertEquals(0, reads.get());

            ask(cluster, one);
            ask(cluster, two);

            assertEquals(1, reads.get());
            assertEquals(1, questions(one));
            assertEquals(1, questions(two));
        }
    }

    @Test
    void refusesAnUnknownAuthorityAndNamesTheKnownOnes() throws IOException {
        TestCertificate other = TestCertificate.selfSigned("other", Days.VALID);

        VaultFailure why = refused(other.sign("node", Days.VALID, "127.0.0.1"));

        assertEquals("checked against 1 certificate from a test", why.words());
    }

    @Test
    void refusesAnotherName() throws IOException {
        refused(AUTHORITY.sign("node", Days.VALID, "elsewhere.example"));
    }

    @Test
    void refusesAnExpiredCertificate() throws IOException {
        refused(AUTHORITY.sign("node", new Days(-9, -2), "127.0.0.1"));
    }
}
