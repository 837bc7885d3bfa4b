package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedTls;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.ui.connect.FormView;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The decision to trust a certificate, made by the user.
@Headless
class TrustingTest {
    private static final ServerCertificate SHOWN =
            new ServerCertificate("CN=bao", "CN=bao", Instant.EPOCH, Instant.EPOCH, "AB:CD");

    private TlsCause cause = TlsCause.SELF_SIGNED;
    private final ConnectScreen screen = new ConnectScreen();
    private final ConnectModel model = screen.model(new Untrusted(screen.server(), () -> cause));

    /// Lets in only those who have pinned its certificate, or selected a CA.
    private record Untrusted(FakeSignIn trusted, Supplier<TlsCause> cause) implements SignIn {
        @Override
        public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
            return trusts(server)
                    ? trusted.greet(server, begun)
                    : new Greeting.NotMet(refused(server), List.of());
        }

        @Override
        public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
            return trusts(server)
                    ? trusted.signIn(server, login, asker)
                    : new Outcome.Failed(refused(server));
        }

        private static boolean trusts(ServerAddress server) {
            String pinned = server.tls().pinned();
            return pinned.isEmpty()
                    ? server.tls().ca().isPresent()
                    : pinned.equals(SHOWN.fingerprint());
        }

        private VaultFailure refused(ServerAddress server) {
            FailedRequest tried = new FailedRequest("GET", server.address(), "/v1/x");
            return new VaultFailure.Untrusted(tried, "is not trusted", "", SHOWN, "", cause.get());
        }
    }

    private void type(String address) {
        model.form().address().set(address);
        model.form().secret().set("s.typed");
    }

    private void trust() {
        trust(model::signIn);
    }

    private void trust(Runnable before) {
        Toolkit.on(() -> {
            FormView card = new FormView(model);
            before.run();
            assertInstanceOf(Button.class, card.lookup("#connect-trust")).fire();
            return card;
        });
    }

    @Test
    void oneClickTrustsTheShownCertificateSignsInAndIsRemembered() {
        type("https://bao.example.com:8200");
        trust();
        assertEquals(1, screen.made().size());
        assertEquals("AB:CD", screen.saved().tls().pinned());
        assertEquals("AB:CD", SavedConnection.of(screen.saved().texts()).tls().pinned());
    }

    @Test
    void aSavedConnectionKeepsTheTrustAndWhatItWasUsedWith() {
        type("https://bao.example.com:8200");
        model.saved().save();
        model.form().namespace().set("team-a");
        trust();
        assertEquals("AB:CD", screen.saved().tls().pinned());
        assertEquals("team-a", screen.saved().namespace());
    }

    @Test
    void theTrustIsNotSavedForAnotherAddress() {
        type("https://bao.example.com:8200");
        model.saved().save();
        type("https://other.example.com:8200");
        trust();
        assertEquals("", screen.saved().tls().pinned());
    }

    @Test
    void whoTrustsTheCertificateBeforeSigningInStillDecidesWhenToDoThat() {
        type("https://bao.example.com:8200");
        model.previewServer();
        trust(() -> {});
        assertEquals("AB:CD", model.form().tls().pinned().get());
        assertEquals(List.of(), screen.made());
    }

    @Test
    void withoutAClickNothingIsTrusted() {
        type("https://bao.example.com:8200");
        model.signIn();
        model.signIn();
        assertEquals(List.of(), screen.made());
        assertEquals("", model.form().tls().pinned().get());
    }

    @Test
    void forAnUnknownAuthorityTheBlueButtonSelectsItsCertificate(@TempDir Path folder) {
        Path file = folder.resolve("ca.pem");
        cause = TlsCause.UNKNOWN_AUTHORITY;
        type("https://bao.example.com:8200");
        Toolkit.run(() -> {
            FormView form = new FormView(model);
            form.addEventHandler(FileQuestion.ASKED, question -> question.answer(file, 0));
            model.signIn();
            assertFalse(form.lookup("#connect-trust").getStyleClass().contains("primary"));
            assertInstanceOf(Button.class, form.lookup(".primary")).fire();
        });
        assertEquals(1, screen.made().size());
        assertEquals(new SavedTls(file.toString(), "", "", "", ""), screen.saved().tls());
    }

    @Test
    void aSelectedCaReplacesTheTrustedCertificateUntilItIsRemoved() {
        TlsForm tls = model.form().tls();
        tls.pinned().set("AB:CD");
        Toolkit.run(() -> {
            Node note = new FormView(model).lookup("#connect-ca-replaces");
            tls.ca().set("ca.pem");
            assertEquals("", tls.pinned().get());
            assertTrue(note.isVisible());
            tls.ca().set("");
            assertEquals("AB:CD", tls.pinned().get());
            assertFalse(note.isVisible());
        });
    }

    @Test
    void selectingTheSavedCaAgainReplacesTheTrustedCertificateToo() {
        model.select(
                SavedConnection.of(
                        Map.of("address", "https://bao", "ca", "ca.pem", "pinned", "AB:CD")));

        FormFix.authority(Path.of("ca.pem")).change().accept(model.form());

        assertEquals(new SavedTls("ca.pem", "", "", "", ""), model.form().typed().tls());
    }

    @Test
    void aSavedConnectionWithBothKeepsItsTrustedCertificate() {
        for (String ca : List.of("first.pem", "second.pem")) {
            model.select(
                    SavedConnection.of(
                            Map.of(
                                    "name",
                                    ca,
                                    "address",
                                    "https://bao",
                                    "ca",
                                    ca,
                                    "pinned",
                                    "AB:CD")));
            assertEquals("AB:CD", model.form().typed().tls().pinned());
            assertEquals("", model.form().tls().replaced().get());
        }
        model.form().tls().ca().set("third.pem");
        model.select(SavedConnection.of(Map.of("name", "plain", "address", "https://other")));
        assertEquals("", model.form().typed().tls().pinned());
    }
}
