package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyMarksTest {
    private static final String HERE = "https://vault.example.com:8200";

    private final Path file;
    private final List<String> said = new ArrayList<>();

    ReadOnlyMarksTest(@TempDir Path folder) {
        file = folder.resolve("connections.json");
    }

    private record Server(String clusterId) implements SignIn {
        @Override
        public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
            throw new AssertionError("not asked");
        }

        @Override
        public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
            return new Outcome.SignedIn(
                    new FakeCluster(SampleCluster.full()).readOnly(server.readOnly()), clusterId);
        }
    }

    private void save(String address, String clusterId, boolean readOnly) {
        SavedConnection saved =
                SavedConnection.of(
                        Map.of(
                                "name",
                                "prod",
                                "address",
                                address,
                                "readOnly",
                                String.valueOf(readOnly)));
        assertEquals(
                "",
                ConnectionsFile.read(file, said::add)
                        .write(List.of(saved.knowing(new ClusterIdentity(clusterId, "")))));
    }

    private boolean readOnlyAt(String clusterId) {
        SignIn.Outcome outcome =
                new ReadOnlyMarks(new Server(clusterId), file, said::add)
                        .signIn(
                                new ServerAddress(new NodeAddress(HERE), Namespace.ROOT, null),
                                new Login(AuthMethod.TOKEN, "", "", "token"),
                                _ -> new CompletableFuture<>());
        return ((SignIn.Outcome.SignedIn) outcome).cluster().readOnly();
    }

    @Test
    void aMarkFollowsItsClusterToAnotherAddress() {
        save("https://other.example.com:8200", "one", true);
        assertTrue(readOnlyAt("one"));
        assertFalse(readOnlyAt("two"));
    }

    @Test
    void withoutAnIdTheAddressDecides() {
        save(HERE, "one", true);
        assertTrue(readOnlyAt(""));
        assertFalse(readOnlyAt("two"));
    }

    @Test
    void withoutAMarkTheConnectionMayWrite() {
        assertFalse(readOnlyAt("one"));
        save(HERE, "one", false);
        assertFalse(readOnlyAt("one"));
        assertEquals(List.of(), said);
    }

    @Test
    void anUnreadableFileMayHoldAMarkAndStaysAsItIs() throws IOException {
        Files.writeString(file, "[{");
        assertTrue(readOnlyAt("one"));
        assertTrue(said.getFirst().endsWith("Repair or remove the file."));
        assertEquals("[{", Files.readString(file));
    }
}
