package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeConnectionFiles;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeWindows;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionTransferTest {
    private static final Path FILE = Path.of("shared.json");

    private final SavedConnections saved = FakeServices.connections();
    private final FakeConnectionFiles files = new FakeConnectionFiles();
    private final List<String> written = new ArrayList<>();
    private final ConnectionTransfer transfer =
            new ConnectionTransfer(
                    FakeServices.of(
                            new Threads(Runnable::run, Runnable::run),
                            Clock.systemUTC(),
                            FakeServices.preferences(),
                            (file, content, _) -> {
                                written.add(new String(content, StandardCharsets.UTF_8));
                                return "";
                            },
                            new FakePast(),
                            saved,
                            files,
                            new FakeWindows()));

    private static SavedConnection of(String name, String address, String user) {
        return SavedConnection.of(Map.of("name", name, "address", address, "user", user));
    }

    private String add(SavedConnection... read) {
        files.with(FILE, List.of(read));
        transfer.add(FILE);
        return transfer.resultProperty().get();
    }

    @Test
    void whatIsMissingIsAddedAndNothingIsChanged() {
        SavedConnection mine = saved.add(of("eu", "https://eu", "me"));
        assertEquals(
                "2 connections added, 1 already existed.",
                add(
                        of("eu", "https://eu", "you"),
                        of("us", "https://us", ""),
                        of("eu", "https://other", "")));
        assertEquals(
                List.of(mine, of("us", "https://us", ""), of("eu 2", "https://other", "")),
                saved.all());
        assertEquals(
                "No connections added, 2 already existed.",
                add(of("renamed", "https://us", ""), of("eu", "https://eu", "you")));
        assertEquals("1 connection added.", add(of("asia", "https://asia", "")));
    }

    @Test
    void ofTwoWithTheSameNameAndAddressTheReadOnlyOneCounts() {
        SavedConnection eu = of("eu", "https://eu", "");
        SavedConnection limited =
                SavedConnection.of(
                        Map.of("name", "eu", "address", "https://eu", "readOnly", "yes"));
        assertEquals("1 connection added, 1 already existed.", add(eu, limited));
        assertEquals(List.of(limited), saved.all());
        saved.replace(limited, eu);
        assertEquals(
                "No connections added, 1 already existed. Read-only in shared.json, but not here: eu.",
                add(limited));
        assertEquals(List.of(eu), saved.all());
    }

    @Test
    void nobodyTrustsACertificateForAnotherUser() {
        add(of("eu", "https://eu", "").pinned("AB:CD"));
        assertEquals("", saved.all().getFirst().tls().pinned());
    }

    @Test
    void aFileThatIsNoneIsRefusedWithTheCause() {
        transfer.add(Path.of("pictures/cat.png"));
        assertEquals(
                "Nothing was imported from cat.png, because no such file.",
                transfer.resultProperty().get());
    }

    @Test
    void allConnectionsAreExportedInTheirOrder() {
        saved.add(of("b", "https://b", ""));
        saved.add(of("a", "https://a", ""));
        transfer.save(new FileQuestion.Answer(FILE, 0, true));
        assertEquals(List.of("b,a"), written);
        assertEquals(
                "2 connections saved to shared.json, without secrets.",
                transfer.resultProperty().get());
    }
}
