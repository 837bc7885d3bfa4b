package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Certificates on the Connect screen.
@Tag("pictures")
class TrustPicturesTest {
    private static final ServerCertificate SHOWN =
            new ServerCertificate(
                    "CN=bao-0, bao-0.internal, 10.0.0.4",
                    "CN=bao-0",
                    Instant.parse("2026-01-12T00:00:00Z"),
                    Instant.parse("2027-01-12T00:00:00Z"),
                    "7D:".repeat(31) + "4A");

    private static SampleWindow untrusted() {
        return failing(
                new VaultFailure.Untrusted(
                        SampleCluster.GONE.tried(),
                        "is self-signed",
                        "Select it as CA certificate, or trust exactly this one.",
                        SHOWN,
                        "checked against 142 certificates from /etc/ssl/certs/ca-certificates.crt",
                        TlsCause.OTHER));
    }

    private static void signIn(SampleWindow window) {
        window.model.connect().signIn();
    }

    private static SampleWindow failing(VaultFailure why) {
        return SampleWindow.before(FakeSignIn.failing(why), Pictures.OFFER);
    }

    private static SavedConnection certificate(String file) {
        return SavedConnection.of(
                Map.of(
                        "name",
                        "lab",
                        "address",
                        SampleCluster.ADDRESS.value(),
                        "clientCertificate",
                        file,
                        "environment",
                        "staging",
                        "method",
                        file.isEmpty() ? "token" : "cert"));
    }

    /// A saved connection for which one certificate is trusted.
    private static SampleWindow pinned() {
        SampleWindow window =
                failing(
                        new VaultFailure.TlsFailed(
                                SampleCluster.GONE.tried(),
                                "the server at %s shows a different certificate than the one you trust"
                                        .formatted(SampleCluster.ADDRESS),
                                "If the server has a new one, remove the trusted certificate under"
                                        + " Certificates and sign in again. If each node has its own, select"
                                        + " their CA certificate there instead. Otherwise, someone"
                                        + " may be intercepting the connection.",
                                "\nTrusted: %s\nShown:   %s"
                                        .formatted(SHOWN.fingerprint(), "B1:".repeat(31) + "0C")));
        SavedConnection lab = certificate("").pinned(SHOWN.fingerprint());
        window.model.services().connections().add(lab);
        window.model.connect().select(lab);
        return window;
    }

    @TestFactory
    Stream<DynamicTest> trusting() {
        return Stream.of(
                picture(
                        "connect-untrusted",
                        TrustPicturesTest::untrusted,
                        TrustPicturesTest::signIn,
                        "Trust this certificate"),
                small(
                        "connect-untrusted",
                        TrustPicturesTest::untrusted,
                        TrustPicturesTest::signIn,
                        "Trust this certificate"),
                picture(
                        "connect-pinned",
                        TrustPicturesTest::pinned,
                        w -> w.press("#connect-fold-certificates"),
                        "Remove"),
                small(
                        "connect-pinned",
                        TrustPicturesTest::pinned,
                        TrustPicturesTest::signIn,
                        "Trusted: 7D:"),
                small(
                        "connect-pkcs12",
                        () -> failing(SampleCluster.GONE),
                        w -> w.model.connect().select(certificate("/home/alex/alex.p12")),
                        "Passphrase"));
    }
}
