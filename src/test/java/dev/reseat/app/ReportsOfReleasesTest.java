package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.fakes.StoredFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// A report that is saved again has the facts of the one in the ticket, in today's words.
/// The folder `reports` has what the release itself saved, named after
/// the runs. Most releases have a series of a failure, a repair and `--continue`. `d8f52bcc` adds ways back to shared files, a database
/// engine's reload, and a Vault with file storage. There it said *can't save* after reviving two mounts, and again after a restart.
/// `4bb2a9c4` adds denied and excused test reads, and good runs whose plans still ask for a restart.
/// `1128d804` has rehearsals that ask the standbys first, and a move to a build that exits at once, with its way back.
/// `c6c36397` has a cure that names one node, and a step-down whose plan has the copy loop.
/// `944cb17b` has the cure for a file's mode in a pod, and a connection's failed move.
/// `9167b4d8` has the copy loop that keeps good files, and a connection that is down after its engine's reload.
/// `73dd1e07` has a failed move of connections without a cure, and the earlier words about resets and `sudo`.
/// `c6ac3dab` has a restart with a ticket, a registration, a good move, and one that fails on a standby.
/// `cfdb94ac` has a database engine's reload, a good and a failed trial, and three moves.
/// `b2a93c1c` has the same kinds of run, whose reports name the checks of a file.
/// `a03e86bb` has plain reloads and moves on OpenBao 2.7.1, where it took every reload to reach the standbys.
/// `e925666e` has a reload node by node there, and two moves with their trials, whose standbys are followers.
class ReportsOfReleasesTest {
    private static final Path STORED = Path.of("src/test/resources/stored");
    private static final Pattern IN_UTC = Pattern.compile("[0-9-]{10} [0-9:]{8} \\+00:00");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

    /// Times, IDs, the starts of sums, versions, addresses, nodes, mounts, requests, statuses and the numbers of events and steps.
    private static final Pattern FACT =
            Pattern.compile(
                    String.join(
                            "|",
                            "[0-9-]{10} [0-9:]{8} [+-][0-9:]{5}",
                            "\\b[0-9a-f]{8}(-[0-9a-f-]{27})?",
                            "\\bv\\d+\\.\\d+\\.\\d+",
                            "http://[0-9.:]+",
                            "node-\\d",
                            "(POST|DELETE) \\S+",
                            "\\b[a-z]+/(?=[ ,.:]|$)",
                            "(status|event|Step) \\d+"),
                    Pattern.MULTILINE);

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
        "73dd1e07, json, 4",
        "c6ac3dab, md, 4",
        "c6ac3dab, csv, 4",
        "c6ac3dab, json, 4",
        "cfdb94ac, md, 6",
        "cfdb94ac, csv, 6",
        "cfdb94ac, json, 6",
        "b2a93c1c, md, 7",
        "b2a93c1c, csv, 7",
        "b2a93c1c, json, 7",
        "a03e86bb, md, 4",
        "a03e86bb, csv, 4",
        "a03e86bb, json, 4",
        "e925666e, md, 5",
        "e925666e, csv, 5",
        "e925666e, json, 5"
    })
    void reportsOfOldRunsKeepTheirFacts(String commit, String extension, int count)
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

        String then = Files.readString(report);
        String now = Files.readString(again);
        if (name.endsWith(".json")) {
            JsonMapper json = JsonMapper.shared();
            StoredFacts.assertRunKept(json.readTree(then), json.readTree(now), Set.of());
        } else if (name.endsWith(".csv")) {
            assertEquals(withoutWhy(then), withoutWhy(now), name);
        } else {
            assertPageKept(inThisZone(then), now, name);
        }
    }

    /// Leaves out the tenth column, which is a sentence.
    private static List<List<String>> withoutWhy(String csv) {
        return Stream.of(csv.split("\r\n", -1))
                .filter(line -> !line.isEmpty())
                .map(line -> {
                    List<String> fields = new ArrayList<>(List.of(line.split("\",\"", -1)));
                    fields.remove(9);
                    return List.copyOf(fields);
                })
                .toList();
    }

    /// Each fact is still on the page. Those of a table's row are still in one row.
    private static void assertPageKept(String then, String now, String name) {
        Set<String> lost = facts(then);
        assertFalse(lost.isEmpty(), name);
        lost.removeAll(facts(now));
        assertEquals(Set.of(), lost, name);

        List<Set<String>> rows = rows(now);
        for (Set<String> row : rows(then)) {
            assertTrue(rows.stream().anyMatch(r -> r.containsAll(row)), () -> name + ": " + row);
        }
    }

    private static List<Set<String>> rows(String page) {
        return page.lines()
                .filter(line -> line.startsWith("|"))
                .map(ReportsOfReleasesTest::facts)
                .toList();
    }

    private static Set<String> facts(String text) {
        Set<String> facts = new TreeSet<>();
        FACT.matcher(text).results().forEach(fact -> facts.add(fact.group()));
        return facts;
    }

    /// The release ran in UTC, and a page has this computer's time zone.
    private static String inThisZone(String page) {
        return IN_UTC.matcher(page)
                .replaceAll(time ->
                        OffsetDateTime.parse(time.group(), TIME)
                                .atZoneSameInstant(ZoneId.systemDefault())
                                .format(TIME));
    }
}
