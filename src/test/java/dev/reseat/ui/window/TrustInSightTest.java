package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.OfferedSettings;
import java.time.Instant;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With an unknown certificate authority, the user sees the button that solves it.
@Headless
class TrustInSightTest {
    private static final VaultFailure UNKNOWN_CA =
            new VaultFailure.Untrusted(
                    new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/seal-status"),
                    "is signed by an authority that this computer doesn’t know",
                    "Choose its CA certificate under Certificates.",
                    new ServerCertificate(
                            "CN=bao-0.eu.example.com",
                            "CN=Example Issuing CA",
                            Instant.EPOCH,
                            Instant.EPOCH,
                            "AB:".repeat(31) + "CD"),
                    "",
                    TlsCause.OTHER);

    @ParameterizedTest
    @CsvSource({"1280, 700, false", "1280, 600, true", "960, 500, true"})
    @Tag("layout")
    void theButtonIsInSight(int width, int height, boolean signsIn) {
        Bounds button =
                Toolkit.on(() -> {
                    SampleWindow window =
                            SampleWindow.before(
                                    FakeSignIn.failing(UNKNOWN_CA), OfferedSettings.NOTHING);
                    Scene scene = window.shown(width, height);
                    window.model.connect().form().address().set(SampleCluster.ADDRESS.value());
                    window.model.connect().previewServer();
                    if (signsIn) {
                        window.model.connect().form().secret().set("s.token");
                        window.model.connect().signIn();
                    }
                    Node trust = window.laidOut().lookup("#connect-trust");
                    Pictures.write("connect-trust-" + width + (signsIn ? "-tried" : ""), scene);
                    return trust.localToScene(trust.getLayoutBounds());
                });
        assertTrue(button.getMinY() > 0 && button.getMaxY() <= height, button::toString);
    }
}
