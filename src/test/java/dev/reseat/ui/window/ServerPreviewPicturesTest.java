package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.ConnectionStep.Result;
import dev.reseat.vault.signin.ConnectionStep.Stage;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The Connect screen's description of a server before signing in.
@Tag("pictures")
class ServerPreviewPicturesTest {
    private static final FailedRequest TRIED =
            new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/seal-status");
    private static final FakeSignIn REFUSED =
            FakeSignIn.failing(
                    new VaultFailure.Unreachable(TRIED, "connection refused"),
                    passed(Stage.NAME, "10.20.0.11, 10.20.0.12"),
                    failed(Stage.CONNECTION, "connection refused"),
                    notTried(Stage.TLS),
                    notTried(Stage.ANSWER),
                    notTried(Stage.PRODUCT));

    @TestFactory
    Stream<DynamicTest> answers() {
        Consumer<SampleWindow> unfold =
                w -> {
                    w.model.connect().previewServer();
                    w.press("#connect-server-quote");
                };
        return Stream.concat(
                both("healthy", met(81), unfold, "TLS 1.3 · 12 ms", "CN=Example Root"),
                both(
                        "ending",
                        met(12),
                        unfold,
                        "certificate expires in 12 days",
                        "Renew soon: expires"));
    }

    @TestFactory
    Stream<DynamicTest> failures() {
        Consumer<SampleWindow> look = w -> w.model.connect().previewServer();
        return Stream.of(
                        both("unknown-host", unknownHost(), look, "DNS lookup: no such host"),
                        both(
                                "refused",
                                REFUSED,
                                look,
                                "Not tried: TLS handshake, HTTP response, Vault or OpenBao"),
                        both(
                                "refused-twice",
                                REFUSED,
                                look.andThen(w -> w.model.connect().signIn()),
                                "TCP connection: connection refused"),
                        both(
                                "untrusted",
                                untrusted(),
                                look,
                                "is signed by an authority that isn’t trusted here."),
                        both("other", otherProgram(), look, "HTTP response: status 404"))
                .flatMap(tests -> tests);
    }

    private static Stream<DynamicTest> both(
            String name, FakeSignIn signIn, Consumer<SampleWindow> situation, String... words) {
        String file = "connect-server-" + name;
        Supplier<SampleWindow> start = () -> SampleWindow.before(signIn, Pictures.OFFER);
        return Stream.of(
                picture(file, start, situation, words), small(file, start, situation, words));
    }

    /// @param days until its certificate expires
    private static FakeSignIn met(int days) {
        return FakeSignIn.meeting(
                new Greeting.Met(
                        new FakeCluster(SampleCluster.full()).traits(),
                        SealStatus.UNSEALED,
                        NodeRole.ACTIVE,
                        "prod-eu",
                        "TLS 1.3",
                        List.of(
                                certificate(
                                        "CN=bao.eu.example.com, 10.20.0.11, 10.20.0.12 and 4 more",
                                        "CN=Example Servers 3, O=Example Corp, C=DE",
                                        days),
                                certificate("CN=Example Servers 3", "CN=Example Root", 900),
                                certificate("CN=Example Root", "CN=Example Root", 3000)),
                        Duration.ofMillis(12),
                        SampleCluster.ADDRESS,
                        "",
                        false,
                        false));
    }

    private static ServerCertificate certificate(String subject, String issuer, int days) {
        return new ServerCertificate(
                subject,
                issuer,
                SampleCluster.READ,
                SampleCluster.READ.plus(Duration.ofDays(days)),
                "AB:CD");
    }

    private static FakeSignIn unknownHost() {
        return FakeSignIn.failing(
                new VaultFailure.Unreachable(TRIED, "no such host"),
                failed(Stage.NAME, "no such host"),
                notTried(Stage.CONNECTION),
                notTried(Stage.TLS),
                notTried(Stage.ANSWER),
                notTried(Stage.PRODUCT));
    }

    private static FakeSignIn untrusted() {
        String flaw = "is signed by an authority that isn’t trusted here";
        return FakeSignIn.failing(
                new VaultFailure.Untrusted(
                        TRIED,
                        flaw,
                        "Select the CA certificate that signed it, or install that CA"
                                + " on this computer.",
                        certificate("CN=bao", "CN=Example Root", 90),
                        "",
                        TlsCause.OTHER),
                passed(Stage.NAME, "10.20.0.11"),
                passed(Stage.CONNECTION, ""),
                failed(Stage.TLS, "the certificate " + flaw),
                notTried(Stage.ANSWER),
                notTried(Stage.PRODUCT));
    }

    private static FakeSignIn otherProgram() {
        String body = "<html><title>Welcome to the intranet</title></html>";
        return FakeSignIn.failing(
                new VaultFailure.NotVault(TRIED, 404, body),
                passed(Stage.NAME, "10.20.0.11"),
                passed(Stage.CONNECTION, ""),
                passed(Stage.TLS, ""),
                passed(Stage.ANSWER, "status 404"),
                failed(Stage.PRODUCT, body));
    }

    private static ConnectionStep passed(Stage stage, String detail) {
        return new ConnectionStep(stage, Result.PASSED, detail);
    }

    private static ConnectionStep failed(Stage stage, String detail) {
        return new ConnectionStep(stage, Result.FAILED, detail);
    }

    private static ConnectionStep notTried(Stage stage) {
        return new ConnectionStep(stage, Result.NOT_TRIED, "");
    }
}
