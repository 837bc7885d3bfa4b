package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.Shipped;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.vault.plugins.TemporaryName;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Commands that change a practice cluster, and the commands that they print for the next step.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@Order(2) // starts early, because it takes long
class CommandRunsTest {
    @TempDir private Path folder;
    private final List<PracticeCluster> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(PracticeCluster::close);
    }

    private CommandUser at(SimulatedServer server, BadDay day) {
        started.add(PracticeCluster.start(server, day));
        return new CommandUser(folder).at(started.getLast());
    }

    private static Result next(CommandUser user, Result run, String kind) {
        JsonNode step =
                run.json()
                        .path("next")
                        .valueStream()
                        .filter(n -> n.path("kind").asString().equals(kind))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(run.err()));
        return user.run(
                Stream.concat(
                                step.path("arguments").valueStream().map(JsonNode::asString),
                                Stream.of("--json"))
                        .toList());
    }

    private Result register(CommandUser user, String name, String version) {
        byte[] content = Shipped.elf(Shipped.AMD64, "");
        Path program = Shipped.file(name + "_" + version, content).in(folder);
        started.getLast().copyProgram("new", Shipped.sha256(content));
        user.environment.put("KEY", "s3cret");
        return user.run(
                        List.of(
                                "register",
                                program.toString(),
                                "--name",
                                name,
                                "--command",
                                "new",
                                "--env",
                                "KEY",
                                "--yes",
                                "--json"))
                .ends(0);
    }

    @Test
    void savingAgainKeepsTheFile() throws IOException {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        byte[] content = Shipped.elf(Shipped.AMD64, "");
        Path program = Shipped.file("corp-sso_v1.1.0", content).in(folder);
        Path plugins = Files.createDirectory(folder.resolve("plugins"));
        Path saved = plugins.resolve("new");
        FileTime earlier = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));
        started.getLast().copyProgram("new", Shipped.sha256(content));
        List<String> command =
                List.of(
                        "register",
                        program.toString(),
                        "--name",
                        "corp-sso",
                        "--command",
                        "new",
                        "--save",
                        plugins.toString(),
                        "--yes");

        user.run(command).ends(0);
        Files.setLastModifiedTime(saved, earlier);
        Result again = user.run(command).ends(0);

        assertTrue(again.out().contains("Kept " + saved), again::out);
        assertArrayEquals(content, Files.readAllBytes(saved));
        assertEquals(earlier, Files.getLastModifiedTime(saved));
    }

    @Test
    void aRegistrationSaysOnceThatVariablesAreNotTakenOver() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        Path program = Shipped.file("corp-sso_v1.1.0", Shipped.elf(Shipped.AMD64, "")).in(folder);

        Result planned =
                user.run(
                        List.of("register", program.toString(), "--name", "corp-sso", "--dry-run"));

        assertEquals(
                1,
                planned.out().lines().filter(line -> line.contains("aren’t taken over")).count(),
                planned::out);
    }

    @Test
    void aFailureIsRepairedAndFinishedByThePrintedCommands() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Result failed =
                user.run(
                                List.of(
                                        "reload",
                                        "--due",
                                        "--yes",
                                        "--accept",
                                        "FAILS_ON_NODE",
                                        "--ticket",
                                        "it's 42",
                                        "--json"))
                        .ends(3);
        assertEquals(
                List.of("reseat-run/1", "PARTIAL", "HEAL"),
                List.of(
                        failed.text("/format"),
                        failed.text("/verdict/word"),
                        failed.text("/next/0/kind")));
        assertTrue(
                failed.text("/next/0/command")
                        .matches(".* --node bao-3 --ticket 'it'.*'s 42' --yes"),
                failed::err);

        started.getLast().copyPrograms("bao-3");
        Result repaired = next(user, failed, "HEAL").ends(0);
        assertEquals("CONTINUE", repaired.text("/next/0/kind"), "the rest of the move follows");
        assertEquals(
                List.of("LEFT_SET"),
                user.json("reload --due --yes").refused(3, "RISK_NOT_ACCEPTED").texts("/accept"));
        assertEquals("it's 42", next(user, repaired, "CONTINUE").ends(0).text("/plan/origin/note"));
        user.run("reload --due --yes").ends(0).says("Nothing in this namespace needs a reload.");
    }

    @Test
    void afterAFailureOnAStandbyItWarnsOfWritesAndOffersNoRestThatWouldFail() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        String warning = "Don’t write to a mount that is down. That can crash bao-3.";
        assertFalse(user.run("status").out().contains("Don’t write"));

        Result failed =
                user.json("reload --due --yes --accept FAILS_ON_NODE").ends(3).says(warning);
        assertEquals(
                List.of("HEAL", "GO_BACK"),
                failed.json()
                        .path("next")
                        .valueStream()
                        .map(n -> n.path("kind").asString())
                        .toList());

        user.run("status").says(warning).says("no such file or directory");
        user.json("reload --retry " + failed.text("/plan/id") + " --yes")
                .refused(3, "NO_SUCH_STEP")
                .says("A mount needs a reload at its node.");
    }

    @Test
    void aRepairWhoseFileIsStillMissingLeadsToTheWayBack() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Result failed = user.json("reload --due --yes --accept FAILS_ON_NODE").ends(3);
        Result stopped = next(user, failed, "HEAL").refused(3, "RISK_NOT_ACCEPTED");
        assertFalse(stopped.err().contains("v0.9.1, which has failed"), stopped::err);

        assertEquals("GO_BACK", stopped.text("/next/0/kind"));
        next(user, stopped, "GO_BACK").ends(0);
    }

    @Test
    void aRehearsalThatCannotBeginIsNotTriedButHasToBeAccepted() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Result failed =
                user.json("reload --due --yes --scope global --accept FAILS_ON_NODE").ends(3);
        started.getLast().copyPrograms("bao-3");
        String repair =
                "reload --mount %s --node bao-3 --rehearse --yes"
                        .formatted(failed.text("/plan/mounts/0/path"));

        Result dry = user.json(repair + " --dry-run").ends(0);
        assertEquals(List.of("REHEARSAL_UNCLEAR"), dry.texts("/accept"));
        Result refused = user.json(repair).refused(3, "RISK_NOT_ACCEPTED").says("is down on bao-3");
        assertEquals(List.of("REHEARSAL_UNCLEAR"), refused.texts("/accept"));
        assertFalse(refused.err().contains("Rehearsing"));
        user.json(repair + " --accept REHEARSAL_UNCLEAR").ends(0);
    }

    @Test
    void aFailedRunThatCannotBeReadIsStillADoubt() throws SQLException {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Result failed =
                user.json("reload --due --yes --accept FAILS_ON_NODE --rehearse --pace one-by-one")
                        .ends(3)
                        .says("a rehearsal can make a standby restart");
        assertFalse(failed.err().contains("--continue"), "bao-3 is known to lack the program");
        assertFalse(user.run("reload --due --yes").ends(3).out().contains("Nothing needs"));
        started.getLast().copyPrograms("bao-3");
        user.run(failed.texts("/next/0/arguments"))
                .ends(0)
                .says(" --rehearse --pace one-by-one --yes");
        try (var journal =
                        DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("journal.db"));
                var sql = journal.createStatement()) {
            sql.execute(
                    "INSERT INTO event SELECT run, max(number) + 1, '{}' FROM event GROUP BY run");
        }
        user.json("reload --due --yes")
                .refused(3, "RISK_NOT_ACCEPTED")
                .says("can’t be read from the history")
                .says("--accept LEFT_SET");
    }

    @Test
    void mountsThatCannotSaveGetAnotherActiveNode() {
        CommandUser user = at(SimulatedServer.VAULT_1_15, BadDay.STORAGE_STUCK);
        Result stuck = user.json("reload --mount auth/corp --yes").ends(3);
        assertEquals("STEP_DOWN", stuck.text("/next/0/kind"));
        next(user, stuck, "STEP_DOWN").says(" is active now");
    }

    @Test
    void mountsThatRanDifferentVersionsGoBackOneVersionAtATime() throws IOException {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        register(user, "acme-dns", "v1.6.0");
        String id =
                user.json("reload --plugin acme-dns --to 1.6.0 --pace together --yes")
                        .ends(0)
                        .text("/plan/id")
                        .substring(0, 6);
        user.json("back " + id + " --yes").refused(2, "USAGE").says("v1.4.2, v1.5.0");
        assertEquals(
                "v1.4.2",
                user.json("back " + id + " --to v1.4.2 --yes")
                        .ends(0)
                        .text("/cells/0/after/version"));
        assertEquals(
                "v1.5.0",
                user.json("back " + id + " --yes").ends(0).text("/cells/0/after/version"));
        user.json("back " + id + " --yes").refused(3, "NO_SUCH_STEP");
        at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL)
                .json("back " + id + " --yes")
                .refused(3, "OTHER_CLUSTER");

        Path report = folder.resolve("report.md");
        user.run(List.of("history", id, "--report", report.toString())).ends(0).says("verified");
        assertTrue(Files.readString(report).contains("v1.6.0"));
        assertEquals(4, user.json("history").json().path("runs").size());
    }

    @Test
    void commandsSayThatTheyCannotSeeTheBuildOfAnExternalDatabasePlugin() {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        for (String line :
                List.of(
                        "status",
                        "reload --due --dry-run",
                        "reload --plugin oracle-db --to v0.11.0 --yes")) {
            List<String> said =
                    user.run(line)
                            .ends(0)
                            .out()
                            .lines()
                            .filter(text -> text.contains("can’t see which binary"))
                            .toList();
            assertEquals(1, said.size(), line);
            assertTrue(said.getFirst().contains("reload --mount db-ledger/"), said::toString);
            assertFalse(said.getFirst().contains("database/"), "it has only builtin plugins");
        }
    }

    @Test
    void aDatabasePluginMovesItsConnectionsAndBack() {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        Result registered = register(user, "oracle-db", "v0.12.0");
        assertEquals(List.of("KEY"), registered.texts("/plan/choice/target/variables"));
        assertFalse(registered.toString().contains("s3cret"));

        String id =
                user.json("reload --plugin oracle-db --to v0.12.0 --yes").ends(0).text("/plan/id");
        user.run("reload --plugin oracle-db --to v0.12.0 --yes").ends(0).says("No connection");
        assertEquals(
                "v0.11.0",
                user.json("back " + id + " --yes").ends(0).text("/plan/choice/target/version"));
    }

    @Test
    void ctrlCDuringARehearsalLetsItCleanUpAndSendsNoReload() {
        CommandUser user =
                at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL).interruptsAt("Rehearsing", 2);
        user.json("reload --due --rehearse --yes")
                .refused(3, "WITHDRAWN")
                .says("still waits for this step");
        Result after = user.json("status");
        assertEquals("2", after.text("/counts/due"));
        assertFalse(after.toString().contains(TemporaryName.PREFIX), after::toString);
    }

    @Test
    void aSignalAfterTheResultIsAnswered() {
        at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL)
                .interruptsAt("reseat-run/1")
                .json("reload --mount auth/corp --yes")
                .ends(0)
                .says("still waits for the server’s answer");
    }

    @Test
    void ctrlZIsIgnoredOnlyWhileARunReadsLogs() {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        String reload = "reload --mount auth/corp --yes";
        AtomicInteger suspended = new AtomicInteger();

        user.suspendsAt(" has begun", suspended::incrementAndGet)
                .run(reload + " --logs")
                .ends(0)
                .says("Ctrl+Z is ignored");
        assertEquals(0, suspended.get());
        user.suspendsAt("reseat-run/1", suspended::incrementAndGet)
                .json(reload + " --logs")
                .ends(0);
        user.suspendsAt(" has begun", suspended::incrementAndGet).run(reload).ends(0);
        assertEquals(2, suspended.get());
    }

    @Test
    void onlyTheOptionLetsACommandReadLogs() throws IOException {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        URI address = started.getLast().activeAddress();
        try (InputStream health = address.resolve("/v1/sys/health").toURL().openStream()) {
            String id = JsonMapper.shared().readTree(health).path("cluster_id").asString();
            new JsonFile(folder.resolve("looks.json"))
                    .write(Map.of("node logs cluster " + id + " " + address, "true"));
        }
        String reload = "reload --mount auth/corp --yes";
        assertFalse(user.json(reload).ends(0).out().contains("\"logged\""));
        user.json(reload + " --logs").ends(0).says("\"logged\"");
    }

    @Test
    void aTerminalIsRedrawnAndALogIsNot() {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        user.environment.put("TERM", "xterm");
        assertFalse(
                user.run("reload --mount auth/corp --yes")
                        .ends(0)
                        .says("1 verified")
                        .out()
                        .contains("\033"));
        user.types("y")
                .run("reload --mount auth/corp-partners")
                .ends(0)
                .says("\033[1A")
                .says("\033[32m");
        user.environment.put("NO_COLOR", "1");
        assertFalse(
                Pattern.compile("\033\\[\\d+m")
                        .matcher(user.run("reload --mount auth/corp --yes").says("\033[1A").out())
                        .find());
    }
}
