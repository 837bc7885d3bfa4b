package dev.reseat.app.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryMountsFileTest {
    private static final NodeAddress ADDRESS = new NodeAddress("https://bao.example.com:8200");

    private final List<String> troubles = new ArrayList<>();

    @TempDir private Path folder;

    private TemporaryMountsFile file() {
        return new TemporaryMountsFile(folder.resolve("rehearsals.json"), troubles::add);
    }

    @Test
    void theNextStartKnowsWhatIsLeft() throws IOException {
        TemporaryMount auth =
                new TemporaryMount(
                        "one",
                        ADDRESS,
                        "vault-1",
                        new Namespace("team-a/"),
                        PluginType.AUTH,
                        "v1",
                        "v2");
        TemporaryMount secret =
                new TemporaryMount(
                        "two", ADDRESS, "vault-1", Namespace.ROOT, PluginType.SECRET, "", "v2");
        TemporaryMountsFile first = file();
        first.add(auth);
        first.add(secret);
        first.remove(auth);

        TemporaryMountsFile next = file();
        assertEquals(List.of(secret), next.all());
        next.add(auth);
        next.remove(secret);
        assertEquals(List.of(auth), file().all());

        // This also releases both locks, without which Windows can't delete the folder.
        first.remove(secret);
        next.remove(auth);
        assertEquals(List.of(), file().all());
    }

    @Test
    void aMountThatCannotBeNotedIsAnError() throws IOException {
        Path inTheWay = Files.createFile(folder.resolve("state"));
        TemporaryMountsFile file =
                new TemporaryMountsFile(inTheWay.resolve("rehearsals.json"), troubles::add);
        TemporaryMount mount =
                new TemporaryMount(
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
                        new TemporaryMount(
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
