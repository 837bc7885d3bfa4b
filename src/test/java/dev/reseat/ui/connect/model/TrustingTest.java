package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.FakeSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.ui.connect.FormView;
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
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Test;

/// The decision to trust a certificate, made by the user.
@Headless
class TrustingTest {
    private static final ServerCertificate SHOWN =
            new ServerCertificate("CN=bao", "CN=bao", Instant.EPOCH, Instant.EPOCH, "AB:CD");

    private final ConnectScreen screen = new ConnectScreen();
    private final ConnectModel model = screen.model(new SelfSigned(screen.server()));

    /// Lets in only those who have pinned its certificate.
    private record SelfSigned(FakeSignIn trusted) implements SignIn {
        @Override
        public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
            return pinned(server)
                    ? trusted.greet(server, begun)
                    : new Greeting.NotMet(refused(server), List.of());
        }

        @Override
        public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
            return pinned(server)
                    ? trusted.signIn(server, login, asker)
                    : new Outcome.Failed(refused(server));
        }

        private static boolean pinned(ServerAddress server) {
            return server.tls().pinned().equals(SHOWN.fingerprint());
        }

        private static VaultFailure refused(ServerAddress server) {
            FailedRequest tried = new FailedRequest("GET", server.address(), "/v1/x");
            return new VaultFailure.Untrusted(
                    tried, "is self-signed", "", SHOWN, "", TlsCause.OTHER);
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
}
