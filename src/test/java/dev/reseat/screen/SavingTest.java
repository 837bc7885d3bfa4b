package dev.reseat.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.desktop.FileQuestion.Answer;
import dev.reseat.ui.kit.desktop.FileQuestion.Kind;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which files a person is offered to write and to open, and what is in them.
@OnScreen
class SavingTest {
    private final Hands hands = new Hands();

    @TempDir private Path folder;

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private Shown shown;

    @BeforeEach
    void open() {
        shown = new Shown(SampleCluster.reachable());
    }

    private List<FileQuestion.Asked> saveAs(String name, int kind) {
        return shown.answer(_ -> Optional.of(new Answer(folder.resolve(name), kind, true)));
    }

    private String said() {
        return Toolkit.on(() -> shown.model().services().notifications().textProperty().get());
    }

    @Test
    void controlEOnATableOffersItsRowsAsASpreadsheet() throws IOException {
        List<FileQuestion.Asked> asked = saveAs("mounts-2026-11-24.csv", 0);
        shown.go(Screen.MOUNTS);
        hands.keys(KeyCode.CONTROL, KeyCode.E);
        Eyes.until("it is said", () -> said().startsWith("28 rows"));
        assertEquals(1, asked.size(), "asked once");
        assertEquals("mounts-2026-11-24.csv", asked.getFirst().proposed());
        assertTrue(asked.getFirst().saves());
        assertEquals(
                List.of("csv", "json", "tsv"),
                asked.getFirst().kinds().stream().map(Kind::extension).toList());
        List<String> lines = Files.readAllLines(folder.resolve("mounts-2026-11-24.csv"));
        assertEquals(29, lines.size());
        assertEquals(
                "\"Path\",\"Plugin\",\"Running\",\"After reload\",\"State\"", lines.getFirst());
        assertTrue(
                lines.get(1).startsWith("\"auth/corp-ci/\",\"corp-sso\",\"v0.9.2\","),
                lines.get(1));
    }

    @Test
    void anotherKindThanTheProposedNamesSaysWhatIsWritten() throws IOException {
        saveAs("mounts-2026-11-24.csv", 1);
        shown.go(Screen.MOUNTS);
        hands.keys(KeyCode.CONTROL, KeyCode.E);
        Path written = folder.resolve("mounts-2026-11-24.json");
        Eyes.until("it is said", () -> said().contains(written.toString()));
        assertTrue(Files.readString(written).startsWith("["));
    }

    @Test
    void whoWouldRatherNotWritesNothing() throws IOException {
        List<FileQuestion.Asked> asked = shown.answer(_ -> Optional.empty());
        shown.go(Screen.MOUNTS);
        hands.keys(KeyCode.CONTROL, KeyCode.E);
        Eyes.until("the question", () -> !asked.isEmpty());
        hands.settled(shown.stage());
        assertEquals("", said());
        try (var files = Files.list(folder)) {
            assertEquals(0, files.count());
        }
    }

    @Test
    void controlEOnTheBoardOffersWhatIsSeenAsAPicture() {
        List<FileQuestion.Asked> asked = saveAs("board.png", 0);
        Eyes.until("the board", () -> Shown.look("#board-surface").orElseThrow().isFocused());
        hands.keys(KeyCode.CONTROL, KeyCode.E);
        Eyes.until(
                "the picture is said to be there", () -> Shown.look("#notification").isPresent());
        assertEquals(1, asked.size(), "asked once");
        assertEquals("reseat-board-2026-11-24-1402.png", asked.getFirst().proposed());
        assertEquals(
                List.of("png"), asked.getFirst().kinds().stream().map(Kind::extension).toList());
        Image picture = Toolkit.on(() -> new Image(folder.resolve("board.png").toUri().toString()));
        assertTrue(picture.getWidth() > 500, () -> "" + picture.getWidth());
    }

    @Test
    void aReportIsOfferedAsAPageForATicket() throws IOException {
        List<FileQuestion.Asked> asked = saveAs("ticket.md", 0);
        shown.go(Screen.MOUNTS);
        Toolkit.run(() -> shown.model().selection().set(Set.of(MountPath.auth("corp"))));
        hands.click(shown.node("#reload-review"));
        hands.click(shown.node("#reload-confirm-send"));
        Eyes.until("a run", () -> !shown.runs().started().isEmpty());
        Toolkit.on(() -> shown.runs().verified().closed());
        hands.click(shown.node("#reload-report"));
        hands.click(shown.node("#reload-report-save"));
        Eyes.until("it is said", () -> said().startsWith("Saved as "));
        assertEquals("reseat-2026-11-24-verified.md", asked.getFirst().proposed());
        assertEquals(
                List.of("md", "csv", "json"),
                asked.getFirst().kinds().stream().map(Kind::extension).toList());
        String saved = Files.readString(folder.resolve("ticket.md"));
        assertTrue(saved.startsWith("MARKDOWN of "), saved);
    }

    @Test
    void aCertificateIsChosenAmongTheFilesThatAreThere() {
        List<FileQuestion.Asked> asked = saveAs("ca.pem", 0);
        Toolkit.run(() -> shown.model().disconnect());
        hands.click(shown.node("#connect-fold-certificates"));
        hands.click(shown.node("#connect-ca-choose"));
        Eyes.until(
                "the certificate",
                () ->
                        shown.model()
                                .connect()
                                .form()
                                .tls()
                                .ca()
                                .get()
                                .equals(folder.resolve("ca.pem").toString()));
        assertEquals(false, asked.getFirst().saves());
    }
}
