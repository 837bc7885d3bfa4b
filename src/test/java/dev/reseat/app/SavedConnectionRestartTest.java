package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.app.files.PreferencesFile;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the user has set for a connection, after Reseat was closed and started again with the same files.
class SavedConnectionRestartTest {
    private static final String TUNNEL = "http://127.0.0.1:8200";

    @TempDir Path folder;

    private final Threads threads = new Threads(Runnable::run, Runnable::run);
    private final List<Connection> made = new ArrayList<>();

    private SavedConnections stored() {
        return SavedConnections.open(folder.resolve("connections.json"), threads, List.of());
    }

    /// Starts Reseat as in a shell with `VAULT_ADDR`, unless the address is empty.
    private ConnectModel start(String address) {
        Sourced<String> variable = address.isEmpty() ? null : new Sourced<>(address, "VAULT_ADDR");
        Sourced<Token> token = new Sourced<>(new Token("s.offered"), "VAULT_TOKEN");
        return new ConnectModel(
                FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                new OfferedSettings(variable, token, null),
                new FakePractice(),
                FakeServices.of(
                        threads,
                        Clock.systemUTC(),
                        new PreferencesFile(folder.resolve("looks.json"), Runnable::run, _ -> {}),
                        (_, _, _) -> "",
                        stored()),
                made::add);
    }

    @Test
    void aConnectionThatWasSignedInToAsProductionStaysProduction() {
        ConnectModel first = start("");
        first.form().address().set(TUNNEL);
        first.form().secret().set("s.typed");
        first.signIn();
        assertEquals(Environment.LOCAL, made.getLast().environment());
        first.environmentProperty().set(Environment.PRODUCTION);
        first.form().secret().set("s.typed");
        first.signIn();
        assertEquals(Environment.PRODUCTION, made.getLast().environment());

        ConnectModel second = start("");
        second.form().secret().set("s.typed");
        second.signIn();
        assertEquals(Environment.PRODUCTION, made.getLast().environment());
        assertEquals(1, stored().all().size());
    }

    @Test
    void anAddressFromTheEnvironmentLeadsToItsSavedConnection() {
        stored().add(
                        SavedConnection.of(
                                Map.of(
                                        "name", "prod eu",
                                        "address", TUNNEL,
                                        "environment", "production",
                                        "readOnly", "true")));
        ConnectModel model = start(TUNNEL);
        model.signIn();
        assertEquals("prod eu", made.getLast().name());
        assertEquals(Environment.PRODUCTION, made.getLast().environment());
        assertEquals(1, stored().all().size());
    }

    @Test
    void anAddressThatWasProtectedBeforeIsProtectedUnderEveryName() {
        stored().add(SavedConnection.of(Map.of("name", "prod eu", "address", TUNNEL)));
        ConnectModel model = start("");
        model.enter("http://127.0.0.1:8300", "");
        assertEquals(Environment.LOCAL, model.environmentProperty().get());
        model.enter(TUNNEL, "");
        assertEquals(Environment.PRODUCTION, model.environmentProperty().get());
    }

    @Test
    void everyFieldIsAsItWasUsedLast() {
        Map<String, String> texts = new HashMap<>();
        SavedConnection.FIELDS.forEach(field -> texts.put(field, "text"));
        texts.put("address", "https://bao.example.com:8200");
        texts.put("environment", "staging");
        texts.put("method", "ldap");
        texts.put("readOnly", "true");
        texts.put("keepSecret", "true");
        texts.put("otherAddresses", "https://bao-2.example.com:8200");
        SavedConnection whole = SavedConnection.of(texts);
        SavedConnections before = stored();
        before.add(whole);
        assertEquals(List.of(whole), stored().all());

        SavedConnection bare =
                SavedConnection.of(Map.of("name", "text", "address", whole.address()));
        before.replace(whole, bare);
        assertEquals(List.of(bare), stored().all());
    }

    @Test
    void aChangeIsWrittenBeforeTheProcessEnds() {
        SavedConnections late =
                SavedConnections.open(
                        folder.resolve("connections.json"),
                        new Threads(Runnable::run, _ -> {}),
                        List.of());
        late.add(SavedConnection.of(Map.of("name", "a", "address", TUNNEL)));
        assertEquals(List.of(), stored().all());
        late.close();
        assertEquals(late.all(), stored().all());
    }
}
