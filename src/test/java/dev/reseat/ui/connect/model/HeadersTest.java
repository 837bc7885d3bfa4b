package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.ui.connect.HeaderFields;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Headers that a proxy before the server wants.
class HeadersTest {
    private static final String NAME = "CF-Access-Client-Secret";

    private final ConnectScreen screen = new ConnectScreen();
    private final FakeKeychain keychain = (FakeKeychain) screen.services().keychain();
    private final Recorder server = new Recorder(screen.server(), new ArrayList<>());
    private final ConnectModel model = screen.model(server);

    /// Notes what each server would get.
    private record Recorder(SignIn willing, List<Map<String, String>> sent) implements SignIn {
        @Override
        public Greeting greet(ServerAddress to, Consumer<ConnectionStep.Stage> begun) {
            sent.add(to.route().headers().values());
            return willing.greet(to, begun);
        }

        @Override
        public Outcome signIn(ServerAddress to, Login login, SignInQuestion.Asker asker) {
            sent.add(to.route().headers().values());
            return willing.signIn(to, login, asker);
        }
    }

    private void type(String name, String value) {
        HeadersForm.Row row = model.form().extras().headers().rows().getLast();
        row.name().set(name);
        row.value().set(value);
    }

    private void signIn() {
        model.form().secret().set("s.typed");
        model.signIn();
    }

    @Test
    void aValueReachesTheServerOnlyWithTheSignInAndNoFile() {
        model.form().address().set("https://vault.example.com");
        type(NAME, "cf-secret");
        model.previewServer();
        assertEquals(List.of(), server.sent, "the address may not be complete yet");
        signIn();
        assertEquals(List.of(Map.of(NAME, "cf-secret")), server.sent);
        assertEquals(NAME, screen.saved().texts().get("headers"));
        assertFalse(screen.saved().texts().toString().contains("cf-secret"));
        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void aSavedNameAsksForItsValueAndNoOtherConnectionGetsIt() {
        model.form().address().set("https://vault.example.com");
        type(NAME, "cf-secret");
        signIn();
        model.select(screen.saved());
        signIn();
        assertEquals(1, server.sent.size());
        assertEquals(NAME + " is missing.", ConnectScreen.problem(model));
    }

    @Test
    void theKeychainKeepsValuesUntilTheConnectionIsDeleted() {
        model.form().address().set("https://vault.example.com");
        type(NAME, "cf-secret");
        model.saved().keepSecret(true);
        signIn();
        assertTrue(keychain.secrets().containsValue("cf-secret"));

        model.select(screen.saved());
        model.signInIfComplete();
        assertEquals(Map.of(NAME, "cf-secret"), server.sent.getLast());
        assertEquals(2, server.sent.size());

        model.saved().delete(screen.saved());
        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void theKeychainGetsAValueOfTheEnvironmentHoweverItsNameIsTyped() {
        String address = "https://vault.example.com";
        OfferedSettings offer =
                new OfferedSettings(
                        new Sourced<>(address, "VAULT_ADDR"),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        new Sourced<>(new ExtraHeaders(Map.of(NAME, "cf")), "VAULT_HEADERS"));
        ConnectModel offered = screen.model(server, offer);
        offered.form()
                .extras()
                .headers()
                .rows()
                .getLast()
                .name()
                .set(NAME.toLowerCase(Locale.ROOT));
        offered.saved().keepSecret(true);
        offered.form().secret().set("s.typed");
        offered.signIn();
        assertTrue(keychain.secrets().containsValue("cf"));
    }

    @ParameterizedTest
    @CsvSource({
        "https://vault.example.com, X-Vault-Token, X-Vault-Token can’t be set there",
        "https://vault.example.com, My Header, a header can’t have this name",
        "http://vault.example.com, X-Proxy, Use an https address",
    })
    void whatCanNotBeSentIsSaidInOneSentence(String address, String name, String why) {
        model.form().address().set(address);
        type(name, "value");
        signIn();
        String said = ConnectScreen.problem(model);
        assertTrue(said.contains(why), said);
        assertEquals(List.of(), server.sent);
    }

    @Test
    void aPastedHeaderFillsBothFields() {
        Toolkit.start();
        Toolkit.run(() -> {
            HeaderFields fields = new HeaderFields(model);
            ((TextField) fields.lookup("#connect-header-name"))
                    .replaceText(0, 0, NAME + ": abc: d");
        });
        HeadersForm.Row row = model.form().extras().headers().rows().getFirst();
        assertEquals(NAME, row.name().get());
        assertEquals("abc: d", row.value().get());
        assertEquals(2, model.form().extras().headers().rows().size());
    }
}
