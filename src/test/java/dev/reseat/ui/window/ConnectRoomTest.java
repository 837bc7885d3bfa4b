package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The Connect screen's texts fit in the smallest window, at the normal and the largest text size.
@Tag("pictures")
@Headless
class ConnectRoomTest {
    private static final String LONG =
            "vault-cluster-of-the-payments-team-in-frankfurt.example.com";

    private static FakeSignIn server() {
        return FakeSignIn.to(new FakeCluster(SampleCluster.full()))
                .naming(new AuthMount(AuthMethod.OIDC, "corp-employees", "Everybody"));
    }

    private static SampleWindow window(SignIn server, OfferedSettings offer, int percent) {
        SampleWindow window = SampleWindow.before(server, offer);
        window.model.textPercentProperty().set(percent);
        window.shown(900, 640);
        return window;
    }

    /// Returns the words that are cut, or that reach past the window.
    private static List<String> cut(SampleWindow window) {
        for (int i = 0; i < 3; i++) {
            window.laidOut();
        }
        return Gallery.visible(window.parts.window())
                .filter(Labeled.class::isInstance)
                .map(Labeled.class::cast)
                .filter(l -> !l.getText().isEmpty())
                .filter(l -> l.isTextTruncated() || end(l) > room(l))
                .map(Labeled::getText)
                .toList();
    }

    private static double end(Node node) {
        return node.localToScene(node.getLayoutBounds()).getMaxX();
    }

    /// Returns the end of the pane that scrolls the words.
    private static double room(Node node) {
        for (Node n = node; n != null; n = n.getParent()) {
            if (n.getStyleClass().contains("viewport")) {
                return end(n) + 1;
            }
        }
        return end(node.getScene().getRoot());
    }

    private static void check(OfferedSettings offer, Consumer<SampleWindow> situation) {
        check(server(), offer, situation);
    }

    private static void check(
            SignIn server, OfferedSettings offer, Consumer<SampleWindow> situation) {
        for (int percent : List.of(100, 200)) {
            List<String> cut =
                    Toolkit.on(() -> {
                        SampleWindow window = window(server, offer, percent);
                        situation.accept(window);
                        return cut(window);
                    });
            assertEquals(List.of(), cut, percent + " %");
        }
    }

    private static void unfold(SampleWindow window) {
        Stream.of(
                        "fold-namespace",
                        "fold-naming",
                        "fold-certificates",
                        "fold-more",
                        "practice-choose")
                .forEach(fold -> window.press("#connect-" + fold));
    }

    @Test
    void theFirstStartFits() {
        check(OfferedSettings.NOTHING, ConnectRoomTest::unfold);
    }

    @ParameterizedTest
    @EnumSource(AuthMethod.class)
    void everyMethodFits(AuthMethod method) {
        check(
                Pictures.OFFER,
                w -> {
                    w.model.connect().previewServer();
                    w.model.connect().form().method().set(method);
                });
    }

    @Test
    void aMethodThatTheServerNamesFits() {
        check(
                OfferedSettings.NOTHING,
                w -> {
                    w.model.connect().form().address().set("https://bao.example.com");
                    w.model.connect().previewServer();
                    assertEquals("corp-employees", w.model.connect().form().mount().get());
                });
    }

    private static Stream<SignInQuestion> questions() {
        return Stream.of(
                new SignInQuestion.OpenPage("https://id.example.com/" + LONG, "bao (process 4711)"),
                new SignInQuestion.AwaitPage("https://id.example.com/device", "WDJB-MJHT"),
                new SignInQuestion.Passcode("totp"),
                new SignInQuestion.Confirm("Okta", "73"),
                new SignInQuestion.SelectFactor(
                        List.of(
                                new SignInQuestion.Factor("1", "phone-of-the-team", true),
                                new SignInQuestion.Factor("2", "duo-of-the-team", false))),
                new SignInQuestion.SendUnencrypted(new NodeAddress("http://" + LONG)));
    }

    @ParameterizedTest
    @MethodSource("questions")
    void everyQuestionFits(SignInQuestion question) {
        check(
                Pictures.OFFER,
                w -> {
                    w.parts.window().addEventHandler(OpenLink.ASKED, OpenLink::fail);
                    var _ = w.model.connect().asked().apply(question);
                });
    }

    /// The longest certificates that servers have, and every way out.
    @Test
    void everyProblemFits() {
        ServerCertificate certificate =
                new ServerCertificate(
                        "CN=" + LONG,
                        "CN=" + LONG,
                        SampleCluster.READ,
                        SampleCluster.READ,
                        "7D:".repeat(31) + "4A");
        FailedRequest tried = new FailedRequest("GET", new NodeAddress("https://" + LONG), "/v1/x");
        VaultFailure why =
                new VaultFailure.Untrusted(tried, LONG, LONG, certificate, LONG, TlsCause.OTHER);
        check(FakeSignIn.failing(why), Pictures.OFFER, w -> w.model.connect().signIn());
    }

    @Test
    void longNamesAndAddressesFit() {
        check(
                OfferedSettings.NOTHING,
                w -> {
                    for (String name : List.of("1 " + LONG, "2 " + LONG)) {
                        SavedConnection saved =
                                SavedConnection.of(
                                        Map.of(
                                                "name", name,
                                                "address", "https://" + LONG + ":8200",
                                                "ca", "/etc/ssl/" + LONG + ".pem",
                                                "proxy", "socks5://" + LONG + ":1080",
                                                "note", "Ask " + LONG));
                        w.model.services().connections().add(saved);
                        w.model.connect().select(saved);
                    }
                    unfold(w);
                });
    }

    @Test
    void nothingMovesWhenTheServerAnswers() {
        for (int percent : List.of(100, 200)) {
            Toolkit.run(() -> {
                SampleWindow window = window(server(), OfferedSettings.NOTHING, percent);
                ConnectModel connect = window.model.connect();
                connect.form().method().set(AuthMethod.USERPASS);
                connect.form().address().set("https://bao.eu.example.com:8200");
                List<Double> before = places(window);
                connect.previewServer();
                assertTrue(connect.form().address().get().startsWith("https"));
                assertEquals(before, places(window), percent + " %");
            });
        }
    }

    private static List<Double> places(SampleWindow window) {
        cut(window);
        return Stream.of("secret", "read-only", "sign-in", "fold-namespace", "fold-more")
                .map(id -> window.parts.window().lookup("#connect-" + id))
                .map(node -> node.localToScene(0, 0).getY())
                .toList();
    }
}
