package dev.reseat.app.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.reseat.fakes.TestClassPath;
import dev.reseat.servers.TestProcess;
import dev.reseat.ui.state.SavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ReportFileTest {
    private static final SavedFiles FILES = ReportFile::write;

    @TempDir Path folder;

    @Test
    void aReportIsWrittenAndReplacedOnlyWhereThePersonAgreed() throws IOException {
        Path file = folder.resolve("reseat.md");
        assertEquals("", FILES.write(file, "eins – 1\n", false));
        assertEquals(
                "Not saved. This file already exists: " + file + ". Use another name.",
                FILES.write(file, "2\n", false));
        assertEquals("eins – 1\n", Files.readString(file));
        assertEquals("", FILES.write(file, "2\n", true));
        assertEquals("2\n", Files.readString(file));
    }

    @Test
    void ofTwoReportsWithOneNewNameOnlyOneIsWritten() throws Exception {
        try (ExecutorService both = Executors.newFixedThreadPool(2)) {
            for (int i = 0; i < 200; i++) {
                Path file = folder.resolve(i + ".md");
                CyclicBarrier start = new CyclicBarrier(2);
                Callable<String> save =
                        () -> {
                            start.await();
                            return FILES.write(file, "1\n", false);
                        };
                List<String> said = new ArrayList<>();
                for (Future<String> f : both.invokeAll(List.of(save, save))) {
                    said.add(f.get());
                }
                assertEquals(1, said.stream().filter(String::isEmpty).count());
            }
        }
    }

    /// The name is too long for the temporary file beside it.
    @Test
    void aNewReportThatCannotBeWrittenLeavesNoFile() {
        Path file = folder.resolve("x".repeat(250));
        assertTrue(FILES.write(file, "1\n", false).startsWith("Not saved."));
        assertFalse(Files.exists(file));
    }

    /// Without the mark, spreadsheets show "PrÃ¼fstand" after a double click.
    @Test
    void aSpreadsheetReadsUmlautsInACsvFile() throws IOException {
        for (String name : List.of("mounts.csv", "NODES.CSV")) {
            Path file = folder.resolve(name);
            assertEquals("", FILES.write(file, "Prüfstand München/\r\n", false));
            assertEquals("\uFEFFPrüfstand München/\r\n", Files.readString(file));
        }
    }

    @Test
    void aFolderThatIsNotThereIsNamed() {
        Path file = folder.resolve("gone").resolve("reseat.md");
        assertEquals(
                "Not saved. This folder doesn’t exist: " + file.getParent() + ".",
                FILES.write(file, "1\n", true));
    }

    /// The other process may only write short files.
    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no shell there limits the size of files")
    void aFullDiskLeavesTheOldReport() throws IOException {
        Path file = Files.writeString(folder.resolve("reseat.md"), "old");
        Process other =
                TestProcess.builder(
                                "/bin/sh",
                                "-c",
                                "ulimit -f 1; exec \"$@\"",
                                "sh",
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:-UsePerfData",
                                "-cp",
                                TestClassPath.get(),
                                ReportFileTest.class.getName(),
                                file.toString())
                        .start();
        assertTrue(other.inputReader().readLine().startsWith("Not saved."));
        assertEquals("old", Files.readString(file));
        try (Stream<Path> all = Files.list(folder)) {
            assertEquals(List.of(file), all.toList());
        }
    }

    /// Entry point of the other process.
    public static void main(String[] args) {
        System.out.println(ReportFile.write(Path.of(args[0]), new byte[100_000], true));
    }

    @Test
    void aFullDiskIsSaidInOneSentence() {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "only Linux has a disk that is always full");
        String ofSystem =
                assertThrows(IOException.class, () -> Files.write(full, new byte[1])).getMessage();
        assertEquals(
                "Not saved. /dev/full couldn’t be written (" + ofSystem + ").",
                ReportFile.write(full, new byte[] {1, 2, 3}, true));
    }
}
