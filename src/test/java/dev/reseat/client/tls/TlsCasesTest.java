package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.RawServer;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.VaultDouble;
import dev.reseat.vault.address.ClientCertificate;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What the user reads about each way in which TLS fails. A token leaves only after a handshake that was accepted.
class TlsCasesTest {
    private static final String HOME = "127.0.0.1";
    private static final Days OVER = new Days(-30, -1);
    private static final Days EARLY = new Days(1, 30);

    private static final TestCertificate CA = TestCertificate.selfSigned("ca", Days.VALID);
    private static final TestCertificate GOOD = CA.sign("good", Days.VALID, HOME);
    private static final TestCertificate OWN = TestCertificate.selfSigned("own", Days.VALID, HOME);
    private static final TestCertificate OVER_OWN = TestCertificate.selfSigned("own", OVER, HOME);
    private static final TestCertificate MIDDLE = CA.sign("middle", Days.VALID);
    private static final TestCertificate ELSEWHERE = CA.sign("e", Days.VALID, "bao.example.com");
    private static final TestCertificate NO_NAMES = CA.sign(HOME, Days.VALID);

    private static final String OTHER_NAME = "The certificate of SERVER is for another name.";
    private static final String OTHER_PIN =
            "The server at SERVER shows a different certificate than the one you trust.";
    private static final String WANTS_OWN =
            "The server at SERVER asked for a client certificate and ended the connection.";
    private static final String OLD_TLS =
            "The server at SERVER has only TLS versions older than 1.2.";
    private static final byte[] HTTP =
            "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final String SIGNED_IN = "signed in";

    @TempDir private static Path folder = Path.of("");

    /// @param tls what the user has entered
    /// @param said the sentence that the user reads
    record Case(String name, Server server, TlsSettings tls, String said) {
        @Override
        public String toString() {
            return name;
        }
    }

    interface Server {
        String signIn(TlsSettings tls) throws Exception;
    }

    static Stream<Case> cases() {
        TlsSettings ca = trusting(CA);
        return Stream.of(
                // certificates
                new Case("signed by the chosen CA", shows(GOOD), ca, SIGNED_IN),
                new Case("the chosen one itself", shows(OWN), trusting(OWN), SIGNED_IN),
                new Case(
                        "expired",
                        shows(CA.sign("x", OVER, HOME)),
                        ca,
                        "The certificate of SERVER has expired."),
                new Case(
                        "expired and chosen itself",
                        shows(OVER_OWN),
                        trusting(OVER_OWN),
                        "The certificate of SERVER has expired."),
                new Case(
                        "signed by an expired intermediate",
                        shows(CA.sign("old", OVER).sign("x", Days.VALID, HOME)),
                        ca,
                        "The certificate of SERVER is signed by an authority whose certificate has"
                                + " expired."),
                new Case(
                        "not yet valid",
                        shows(CA.sign("x", EARLY, HOME)),
                        ca,
                        "The certificate of SERVER is not valid yet."),
                new Case("another name", shows(ELSEWHERE), ca, OTHER_NAME),
                new Case("its name only as common name", shows(NO_NAMES), ca, OTHER_NAME),
                new Case(
                        "self-signed", shows(OWN), ca, "The certificate of SERVER is self-signed."),
                new Case(
                        "unknown authority",
                        shows(GOOD),
                        trusting(OWN),
                        "The certificate of SERVER is signed by an authority that isn’t trusted here."),
                new Case(
                        "an authority that was made again under its old name",
                        shows(GOOD),
                        trusting(TestCertificate.selfSigned("ca", Days.VALID)),
                        "The certificate of SERVER is signed by an authority that isn’t trusted here."),
                new Case(
                        "intermediate sent",
                        shows(MIDDLE.sign("x", Days.VALID, HOME)),
                        ca,
                        SIGNED_IN),
                new Case(
                        "intermediate missing",
                        shows(MIDDLE.sign("x", Days.VALID, HOME).alone()),
                        ca,
                        "The certificate of SERVER is signed by an authority that isn’t trusted here."),
                // a trusted certificate
                new Case("pinned", shows(OWN), pinning(OWN), SIGNED_IN),
                new Case(
                        "pinned, for another name",
                        shows(ELSEWHERE),
                        pinning(ELSEWHERE),
                        SIGNED_IN),
                new Case("pinned and expired", shows(OVER_OWN), pinning(OVER_OWN), SIGNED_IN),
                new Case("pinned, but another is shown", shows(GOOD), pinning(OWN), OTHER_PIN),
                new Case(
                        "pinned, and one of the chosen CA is shown",
                        shows(GOOD),
                        new TlsSettings(file(CA), null, "", fingerprint(OWN)),
                        OTHER_PIN),
                // server name
                new Case("named", shows(ELSEWHERE), named("bao.example.com"), SIGNED_IN),
                new Case("named wrongly", shows(GOOD), named("bao.example.com"), OTHER_NAME),
                // client certificate
                new Case("client certificate missing", demands(GOOD), ca, WANTS_OWN),
                new Case("client certificate", demands(GOOD), owning(OWN), SIGNED_IN),
                new Case("client certificate unknown", demands(GOOD), owning(OVER_OWN), WANTS_OWN),
                new Case(
                        "client certificate in PKCS#12", demands(GOOD), locked("right"), SIGNED_IN),
                new Case(
                        "client certificate with a wrong passphrase",
                        demands(GOOD),
                        locked("wrong"),
                        "The client certificate can’t be used."),
                // no TLS
                new Case(
                        "TLS 1.1 only, refused by the server",
                        answers("15030100020246"),
                        ca,
                        OLD_TLS),
                new Case(
                        "TLS 1.1 only, chosen by the server",
                        answers("160302002A020000260302" + "07".repeat(32) + "00C01300"),
                        ca,
                        OLD_TLS),
                new Case(
                        "no common cipher",
                        answers("15030300020228"),
                        ca,
                        "The server at SERVER and Reseat can’t agree on TLS."),
                new Case(
                        "http instead of https",
                        answers(HexFormat.of().formatHex(HTTP)),
                        ca,
                        "The server at SERVER speaks http on this port, not https."),
                new Case(
                        "closed in the handshake", answers(""), ca, "No server answers at SERVER."),
                new Case(
                        "reset in the handshake",
                        raw(socket -> {
                            socket.setSoLinger(true, 0);
                            socket.close();
                        }),
                        ca,
                        "No server answers at SERVER."));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void sayWhatIsWrong(Case tls) throws Exception {
        assertEquals(tls.said(), tls.server().signIn(tls.tls()));
    }

    private static Server shows(TestCertificate certificate) {
        return tls -> {
            try (VaultDouble server = new VaultDouble(certificate.context())) {
                return signIn(server, tls);
            }
        };
    }

    private static Server demands(TestCertificate certificate) {
        return tls -> {
            Authorities known = new Authorities(List.of(OWN.certificate()), "test");
            try (VaultDouble server = new VaultDouble(certificate.context(Trust.manager(known)))) {
                server.requireClientAuth();
                return signIn(server, tls);
            }
        };
    }

    /// Answers the first message of the handshake, and waits until the client leaves.
    private static Server answers(String hex) {
        return raw(socket -> {
            InputStream in = socket.getInputStream();
            byte[] head = in.readNBytes(5);
            in.readNBytes(((head[3] & 0xFF) << 8) + (head[4] & 0xFF));
            socket.getOutputStream().write(HexFormat.of().parseHex(hex));
            socket.shutdownOutput();
            in.transferTo(OutputStream.nullOutputStream());
        });
    }

    private static Server raw(RawServer.Script script) {
        return tls -> {
            try (RawServer server = new RawServer(script)) {
                String address = server.address().value().replace("http:", "https:");
                return signIn(new NodeAddress(address), tls);
            }
        };
    }

    private static String signIn(VaultDouble server, TlsSettings tls) {
        String said = signIn(server.address(), tls);
        assertEquals(said.equals(SIGNED_IN), !server.requests().isEmpty(), "requests");
        return said;
    }

    private static String signIn(NodeAddress at, TlsSettings tls) {
        return switch (VaultDouble.signIn(at, tls)) {
            case Outcome.SignedIn in -> {
                in.cluster().close();
                yield SIGNED_IN;
            }
            case Outcome.Failed failed -> failed.why().what().replace(at.value(), "SERVER");
            case Outcome.Cancelled _ -> "cancelled";
        };
    }

    private static TlsSettings trusting(TestCertificate ca) {
        return new TlsSettings(file(ca), null);
    }

    private static TlsSettings pinning(TestCertificate certificate) {
        return new TlsSettings(null, null, "", fingerprint(certificate));
    }

    private static TlsSettings named(String name) {
        return new TlsSettings(file(CA), null, name, "");
    }

    private static TlsSettings owning(TestCertificate own) {
        return new TlsSettings(file(CA), new ClientCertificate(file(own), file(own)));
    }

    private static TlsSettings locked(String passphrase) {
        Path file = OWN.pkcs12(folder.resolve("own.p12"), "right");
        return new TlsSettings(file(CA), new ClientCertificate(file, file, passphrase));
    }

    private static Path file(TestCertificate certificate) {
        return certificate.pem(
                folder.resolve(certificate.certificate().getSerialNumber() + ".pem"));
    }

    static String fingerprint(TestCertificate certificate) {
        return ServerCheck.fingerprint(certificate.certificate());
    }
}
