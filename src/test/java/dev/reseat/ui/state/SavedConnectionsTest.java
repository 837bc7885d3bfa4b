package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.SavedConnection;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleStringProperty;
import javafx.collections.ListChangeListener;
import org.junit.jupiter.api.Test;

class SavedConnectionsTest {
    private final List<List<SavedConnection>> stored = new ArrayList<>();
    private final SavedConnections saved =
            new SavedConnections(
                    List.of(), Runnable::run, stored::add, new SimpleStringProperty(""));

    private static SavedConnection named(String name) {
        return SavedConnection.of(
                Map.of(
                        "name", name,
                        "address", "https://bao.example.com:8200",
                        "namespace", "team-a",
                        "environment", "staging",
                        "method", "oidc",
                        "mount", "corp",
                        "user", "ops"));
    }

    private String names() {
        List<String> names = saved.all().stream().map(SavedConnection::name).toList();
        assertEquals(names, stored.getLast().stream().map(SavedConnection::name).toList());
        return String.join(", ", names);
    }

    @Test
    void eachNameIsThereOnce() {
        saved.add(named("prod"));
        saved.add(named("prod"));
        SavedConnection third = saved.add(named("test"));
        assertEquals("prod, prod 2, test", names());
        saved.replace(third, named("prod"));
        assertEquals("prod, prod 2, prod 3", names());
        saved.replace(saved.all().getFirst(), named("prod"));
        assertEquals("prod, prod 2, prod 3", names());
    }

    /// Each change of the list builds all cards of every window.
    @Test
    void manyAreAddedAndStoredAtOnce() {
        saved.add(named("prod"));
        stored.clear();
        AtomicInteger changes = new AtomicInteger();
        saved.all().addListener((ListChangeListener<Object>) _ -> changes.incrementAndGet());
        List<SavedConnection> others =
                IntStream.range(0, 1000)
                        .mapToObj(i ->
                                SavedConnection.of(
                                        Map.of("name", "prod", "address", "https://bao-" + i)))
                        .toList();
        assertEquals(1000, saved.addMissing(others));
        assertEquals(1, changes.get());
        assertEquals(1, stored.size());
        assertTrue(names().endsWith("prod 1000, prod 1001"), names());
        assertEquals(0, saved.addMissing(others));
        assertEquals(1, stored.size());
    }

    @Test
    void theDeletedOneComesBackInItsPlace() {
        SavedConnection first = saved.add(named("a"));
        saved.add(named("b"));
        saved.delete(first);
        assertEquals("b", names());
        assertEquals(Optional.of(first), saved.undelete());
        assertEquals("a, b", names());
        assertEquals(Optional.empty(), saved.undelete());
    }

    @Test
    void theUserDecidesOnTheOrder() {
        saved.add(named("a"));
        SavedConnection b = saved.add(named("b"));
        saved.move(b, 1);
        assertEquals("a, b", names());
        saved.move(b, -1);
        assertEquals("b, a", names());
    }

    @Test
    void aFileOfAnotherVersionIsReadAsFarAsItIsKnown() {
        SavedConnection whole = named("prod");
        assertEquals(whole, SavedConnection.of(whole.texts()));
        SavedConnection other =
                SavedConnection.of(
                        Map.of("address", "https://b:1", "method", "telepathy", "color", "red"));
        assertEquals("https://b:1", other.address());
        assertEquals(AuthMethod.TOKEN, other.method());
        assertEquals(Environment.PRODUCTION, other.environment());
    }
}
