package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressShortenerTest {
    private static final String ROOT = "https://gateway.example.com/api";
    private static final String BELOW = ROOT + "/v1/vault";

    private final ConnectScreen screen = new ConnectScreen();
    private final Gateway gateway = new Gateway();
    private final ConnectModel model = screen.model(gateway);

    /// Has one cluster below the path of another.
    private final class Gateway implements SignIn {
        private final Set<String> servers = new HashSet<>(Set.of(ROOT, BELOW));
        private final List<String> gotToken = new ArrayList<>();
        private int otherwise = 404;

        @Override
        public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
            FailedRequest tried = new FailedRequest("GET", server.address(), "/v1/sys/seal-status");
            return servers.contains(server.address().value())
                    ? screen.server().greet(server)
                    : new Greeting.NotMet(
                            new VaultFailure.NotVault(tried, otherwise, ""), List.of());
        }

        @Override
        public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
            if (greet(server) instanceof Greeting.NotMet not) {
                return new Outcome.Failed(not.why());
            }
            gotToken.add(server.address().value());
            return screen.server().signIn(server, login, asker);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", ",", "/v1", "/v1/sys/health", "/ui/vault/secrets/kv/show/v1"})
    void theLongestAddressThatAnswersIsUsedAndSaved(String page) {
        ConnectScreen.signIn(model, BELOW + page, "s.token");
        assertEquals(List.of(BELOW), gateway.gotToken);
        assertEquals(BELOW, screen.saved().address());
        assertEquals(BELOW, screen.made().getFirst().address().value());
        assertEquals(screen.saved(), model.form().typed());
    }

    @Test
    void theNamespaceAndOtherAddressesFollow() {
        model.form().extras().addresses().set(ROOT + "/ui/");
        ConnectScreen.signIn(model, BELOW + "/v1/sys/health?namespace=team", "s.token");
        assertEquals("team", screen.saved().namespace());
        assertEquals(ROOT, screen.saved().extras().addresses());
        assertEquals(screen.saved(), model.form().typed());
    }

    @Test
    void anOutageDoesNotLeadToAnotherCluster() {
        gateway.servers.remove(BELOW);
        gateway.otherwise = 502;
        ConnectScreen.signIn(model, BELOW, "s.token");
        assertEquals(List.of(), gateway.gotToken);
    }

    @Test
    void onlyTheUserShortensAStoredAddress() {
        model.select(
                screen.services()
                        .connections()
                        .add(SavedConnection.of(Map.of("address", BELOW + "/ui"))));
        model.form().secret().set("s.token");
        model.signIn();
        assertEquals(List.of(), gateway.gotToken);
        assertEquals(BELOW + "/ui", screen.saved().address());
        Problem problem = model.problemProperty().get().orElseThrow();
        assertTrue(problem.what().contains("responds only at " + BELOW), problem.what());
        assertTrue(problem.fix().isPresent());
    }

    @Test
    void aPageOfASavedServerIsProtectedLikeIt() {
        screen.services()
                .connections()
                .add(
                        SavedConnection.of(
                                Map.of("address", "http://localhost:8200", "readOnly", "true")));
        model.form().address().set("http://localhost:8200/ui/");
        assertTrue(model.form().readOnly().get());
        assertEquals(Environment.PRODUCTION, model.form().environment().get());
    }
}
