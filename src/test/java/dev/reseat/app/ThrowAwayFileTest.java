package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.reload.rehearsal.ThrowAwayMount;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.PluginType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThrowAwayFileTest {
    private static final NodeAddress ADDRESS = new NodeAddress("https://bao.example.com:8200");

    private final List<String> troubles = new ArrayList<>();

    @TempDir private Path folder;

    private ThrowAwayFile file() {
        return new ThrowAwayFile(folder.resolve("rehearsals.json"), troubles::add);
    }

    @Test
    void theNextStartKnowsWhatIsLeft() throws IOException {
        ThrowAwayMount auth =
                new ThrowAwayMount(
                        "one",
                        ADDRESS,
                        "vault-1",
                        new Namespace("team-a/"),
                        PluginType.AUTH,
                        "v1",
                        "v2");
        ThrowAwayMount secret =
                new ThrowAwayMount(
                        "two", ADDRESS, "vault-1", Namespace.ROOT, PluginType.SECRET, "", "v2");
        file().add(auth);
        file().add(secret);
        file().remove(auth);

        assertEquals(List.of(secret), file().all());
        file().add(auth);
        file().remove(secret);
        assertEquals(List.of(auth), file().all());
    }

    @Test
    void aMountThatCannotBeNotedIsAnError() throws IOException {
        Path inTheWay = Files.createFile(folder.resolve("state"));
        ThrowAwayFile file = new ThrowAwayFile(inTheWay.resolve("rehearsals.json"), troubles::add);
        ThrowAwayMount mount =
                new ThrowAwayMount(
                        "one", ADDRESS, "vault-1", Namespace.ROOT, PluginType.AUTH, "v1", "v2");

        assertThrows(IOException.class, () -> file.add(mount));
    }

    /// Commit 4d26a57f wrote it after a crash.
    @Test
    void aMountOfAnEarlierVersionIsStillRemoved() throws IOException {
        Files.writeString(
                folder.resolve("rehearsals.json"),
                """
                {"reseat-rehearsal-1" : "http://127.0.67.11:8200\\n\\nsecret\\nlab-engine\\nv1.1.0"}
                """);
        assertEquals(
                List.of(
                        new ThrowAwayMount(
                                "reseat-rehearsal-1",
                                new NodeAddress("http://127.0.67.11:8200"),
                                "",
                                Namespace.ROOT,
                                PluginType.SECRET,
                                "lab-engine",
                                "v1.1.0")),
                file().all());
    }
}
