package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.KeychainSecrets;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignInQuestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTest {
    private final ConnectScreen screen = new ConnectScreen();
    private final ConnectModel model = screen.model();

    private void enter(AuthMethod method, String name, String secret) {
        model.form().address().set("https://bao.example.com:8200");
        model.form().method().set(method);
        model.form().user().set(name);
        model.form().secret().set(secret);
    }

    private void onQuestion(Consumer<CompletableFuture<String>> answer) {
        model.asked()
                .property()
                .subscribe(asked -> asked.ifPresent(a -> answer.accept(a.answer())));
    }

    private String problem() {
        return ConnectScreen.problem(model);
    }

    @Test
    void theUsualMountPathIsTheNameOfTheMethod() {
        enter(AuthMethod.LDAP, " alex ", " secret ");
        onQuestion(answer -> answer.complete("123456"));
        model.signIn();
        assertEquals(
                List.of(new Login(AuthMethod.LDAP, "ldap", "alex", " secret ")),
                screen.server().logins());
        assertEquals(List.of("123456"), screen.server().tokens());
        assertEquals(1, screen.made().size());
        assertEquals("", model.form().secret().get());
        assertEquals(Optional.empty(), model.asked().property().get());
    }

    @Test
    void aRefusedSignInCanBeRepeatedAtTheRootWhichTheConnectionKeeps() {
        enter(AuthMethod.USERPASS, "alex", "pw");
        model.form().namespace().set("team-a");
        VaultFailure refused =
                new VaultFailure.NoToken(
                        new FailedRequest("POST", new NodeAddress("https://bao:8200"), "/v1/auth"),
                        "refused",
                        "",
                        "");
        FormFix fix = fix(refused).orElseThrow();
        assertEquals("Sign in at root, then work in team-a", fix.label());

        fix.change().accept(model.form());
        assertEquals(Namespace.ROOT, model.form().login().namespace());
        assertEquals(new Namespace("team-a"), model.form().server().namespace());
        SavedConnection kept = SavedConnection.of(model.form().typed().texts());
        assertEquals("/", kept.extras().signInNamespace());
        assertEquals(
                "Reseat: https://bao.example.com:8200/v1/auth/userpass alex",
                KeychainSecrets.entry(kept));

        FormFix back = fix(refused).orElseThrow();
        assertEquals("Sign in to namespace team-a", back.label());
        back.change().accept(model.form());
        assertNull(model.form().login().namespace());
    }

    private Optional<FormFix> fix(VaultFailure refused) {
        Form form = model.form();
        return Problem.of(refused, List.of())
                .orElsewhere(refused, form.server().namespace(), form.login())
                .fix();
    }

    @Test
    void whoCancelsIsBackAtTheFormWithNothingLost() {
        enter(AuthMethod.OIDC, "ops", "");
        List<SignInQuestion> seen = new ArrayList<>();
        model.asked().property().subscribe(q -> q.ifPresent(a -> seen.add(a.question())));
        onQuestion(answer -> answer.cancel(false));
        model.signIn();
        assertEquals(List.of(new SignInQuestion.OpenPage("https://id.example.com/ops", "")), seen);
        assertEquals("", problem());
        assertFalse(model.busyProperty().get());
        assertEquals("ops", model.form().user().get());
        assertEquals(Optional.empty(), model.asked().property().get());
    }

    @Test
    void whatEveryServerNeedsIsAskedForFirst() {
        enter(AuthMethod.USERPASS, "", "");
        model.signIn();
        assertEquals("Username is missing.", problem());
        enter(AuthMethod.USERPASS, "alex", "");
        model.signIn();
        assertEquals("Password is missing.", problem());
        enter(AuthMethod.APPROLE, "", "id");
        model.signIn();
        assertEquals("Role ID is missing.", problem());
        enter(AuthMethod.CERT, "", "");
        model.signIn();
        assertEquals("Client certificate is missing.", problem());
        model.form().tls().certificate().set("/home/alex/Alex.P12");
        model.signIn();
        assertEquals("Passphrase is missing.", problem());
        model.form().tls().certificate().set("");
        assertEquals(List.of(), screen.server().logins());
        enter(AuthMethod.APPROLE, "1b2c", "");
        model.signIn();
        assertEquals(1, screen.server().logins().size());
    }

    @Test
    void thePassphraseOfACertificateIsForgottenAfterwards(@TempDir Path folder) throws IOException {
        enter(AuthMethod.TOKEN, "", "s.typed");
        Path file = Files.createFile(folder.resolve("alex.p12"));
        model.form().tls().certificate().set(file.toString());
        model.form().tls().passphrase().set("secret");
        assertFalse(model.form().typed().texts().containsValue("secret"));
        model.signIn();
        assertEquals(1, screen.made().size());
        assertEquals("", model.form().tls().passphrase().get());
    }

    @Test
    void anUnencryptedAddressIsAgreedToOnceAndARefusalIsNotKept() {
        SignInQuestion open =
                new SignInQuestion.SendUnencrypted(new NodeAddress("http://bao.example.com:8200"));
        model.asked().apply(open).cancel(false);
        CompletableFuture<String> second = model.asked().apply(open);
        assertFalse(second.isDone());
        second.complete("");
        assertTrue(model.asked().apply(open).isDone());
        SignInQuestion other =
                new SignInQuestion.SendUnencrypted(new NodeAddress("http://other.example.com"));
        assertFalse(model.asked().apply(other).isDone());
    }

    @Test
    void aQuestionThatEndsLateLeavesTheOtherOpen() {
        SignInQuestion code = new SignInQuestion.Passcode("phone");
        CompletableFuture<String> passcode = model.asked().apply(code);
        model.asked().apply(new SignInQuestion.Confirm("Okta", "")).complete("");
        assertEquals(code, model.asked().property().get().orElseThrow().question());
        passcode.complete("123456");
        assertEquals(Optional.empty(), model.asked().property().get());
    }

    @Test
    void aSecretIsNotCarriedToAnotherMethod() {
        enter(AuthMethod.TOKEN, "", "s.token");
        model.form().method().set(AuthMethod.USERPASS);
        assertEquals("", model.form().secret().get());
    }

    @Test
    void eachMethodKeepsItsOwnNameAndPath() {
        enter(AuthMethod.USERPASS, "alex", "secret");
        model.form().mount().set("people");
        model.form().method().set(AuthMethod.OIDC);
        assertEquals("", model.form().user().get(), "alex is no role");
        assertEquals("", model.form().mount().get());
        model.form().user().set("admin");
        model.form().method().set(AuthMethod.USERPASS);
        assertEquals("alex", model.form().user().get());
        assertEquals("people", model.form().mount().get());
    }

    @Test
    void anAddressIsNoNamespace() {
        enter(AuthMethod.TOKEN, "", "s.token");
        model.form().extras().signInNamespace().set("https://vault.example.com/team-a");
        model.signIn();
        assertEquals(
                "“https://vault.example.com/team-a” isn’t a valid namespace. Enter its path, for example team-a/dev.",
                problem());
    }
}
