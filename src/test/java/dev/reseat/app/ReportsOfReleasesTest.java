package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.cli.CommandUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A report that is saved again equals the one in the ticket. The folder `reports` has what the release itself saved, named after
/// the runs. Most releases have a series of a failure, a repair and `--continue`. `d8f52bcc` adds ways back to shared files, a database
/// engine's reload, and a Vault with file storage. There it said *can't save* after reviving two mounts, and again after a restart.
/// `4bb2a9c4` adds denied and excused test reads, and good runs whose plans still ask for a restart.
/// `1128d804` has rehearsals that ask the standbys first, and a move to a build that exits at once, with its way back.
/// `c6c36397` has a cure that names one node, and a step-down whose plan has the copy loop.
/// `944cb17b` has the cure for a file's mode in a pod, and a connection's failed move.
/// `9167b4d8` has the copy loop that keeps good files, and a connection that is down after its engine's reload.
/// `73dd1e07` has a failed move of connections without a cure, and the earlier words about resets and `sudo`.
class ReportsOfReleasesTest {
    private static final Path STORED = Path.of("src/test/resources/stored");
    private static final Pattern IN_UTC = Pattern.compile("[0-9-]{10} [0-9:]{8} \\+00:00");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

    @TempDir private Path folder;

    /// The run that was killed last has no report, because it ends only when the journal is opened.
    @ParameterizedTest
    @CsvSource({
        "a0cb0bdc, md, 21",
        "a0cb0bdc, csv, 21",
        "a0cb0bdc, json, 6",
        "d8f52bcc, md, 18",
        "d8f52bcc, csv, 18",
        "d8f52bcc, json, 7",
        "4bb2a9c4, md, 17",
        "4bb2a9c4, csv, 17",
        "4bb2a9c4, json, 6",
        "1128d804, md, 10",
        "1128d804, csv, 10",
        "1128d804, json, 10",
        "c6c36397, md, 5",
        "c6c36397, csv, 5",
        "c6c36397, json, 5",
        "944cb17b, md, 5",
        "944cb17b, csv, 5",
        "944cb17b, json, 5",
        "9167b4d8, md, 5",
        "9167b4d8, csv, 5",
        "9167b4d8, json, 5",
        "73dd1e07, md, 4",
        "73dd1e07, csv, 4",
        "73dd1e07, json, 4"
    })
    void reportsOfOldRunsStayByteForByte(String commit, String extension, int count)
            throws IOException {
        Path release = STORED.resolve(commit);
        Files.copy(release.resolve("journal.db"), folder.resolve("journal.db"));
        List<Path> reports;
        try (Stream<Path> files = Files.list(release.resolve("reports"))) {
            reports = files.filter(f -> f.toString().endsWith("." + extension)).sorted().toList();
        }

        assertEquals(count, reports.size());
        assertAll(reports.stream().map(report -> () -> assertSavedAgain(report)));
    }

    private void assertSavedAgain(Path report) throws IOException {
        String name = report.getFileName().toString();
        String run = name.substring(0, name.indexOf('.'));
        Path again = folder.resolve(name);

        new CommandUser(folder).run(List.of("history", run, "--report", again.toString())).ends(0);

        assertEquals(onThisComputer(report), Files.readString(again), name);
    }

    /// The release ran on Linux in UTC. A page has this computer's time zone, and a document its line ends before the last.
    private static String onThisComputer(Path report) throws IOException {
        String text = Files.readString(report);
        if (report.toString().endsWith(".json")) {
            return text.stripTrailing().replace("\n", System.lineSeparator()) + "\n";
        }
        return IN_UTC.matcher(text)
                .replaceAll(time ->
                        OffsetDateTime.parse(time.group(), TIME)
                                .atZoneSameInstant(ZoneId.systemDefault())
                                .format(TIME));
    }
}
