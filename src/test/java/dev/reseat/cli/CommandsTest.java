package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.HeldServer;
import dev.reseat.app.copy.CopyFile;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.release.DeclaredVersion;
import dev.reseat.reload.Verdict;
import dev.reseat.session.Health;
import dev.reseat.session.HistoryCheck;
import dev.reseat.session.Refusal;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Commands that read, plan or are refused, on a practice cluster that the environment names.
class CommandsTest {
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

    private CommandUser user() {
        return at(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
    }

    private void save(String fields) throws IOException {
        Files.writeString(
                folder.resolve("connections.json"),
                "[{\"name\": \"prod eu\", \"address\": \"%s\", %s}]"
                        .formatted(started.getLast().activeAddress(), fields));
    }

    private void assertNothingRan() {
        assertEquals(0, new CommandUser(folder).json("history").ends(0).json().path("runs").size());
    }

    @Test
    void statusNamesWhatIsDueAndOnlyCheckFailsForIt() {
        CommandUser user = user();
        user.run("status").ends(0).says("auth/corp/").says("Needs reload: 2 mounts.");

        Result status = user.json("status --check").ends(3);

        assertEquals("reseat-status/1", status.text("/format"));
        assertEquals(List.of("DUE"), status.texts("/concerns"));
        assertEquals(5, status.json().path("nodes").size());
        assertEquals(
                List.of("auth/corp-partners/ v0.9.1 v0.9.2", "auth/corp/ v0.9.1 v0.9.2"),
                status.json()
                        .path("mounts")
                        .valueStream()
                        .filter(m -> m.path("due").asBoolean())
                        .map(m ->
                                String.join(
                                        " ",
                                        m.path("path").asString(),
                                        m.path("running").asString(),
                                        m.path("next").asString()))
                        .toList());
    }

    @Test
    void aKmsPluginIsUpgradedInTheConfiguration() {
        user().run("reload --plugin pkcs11 --type kms").ends(2).says("in the configuration");
    }

    @Test
    void aSealedNodeAndMountsThatAreDownNeedAttention() {
        assertTrue(
                at(SimulatedServer.OPENBAO_2_7_2, BadDay.STANDBY_SEALED)
                        .json("status")
                        .texts("/concerns")
                        .contains("NODE_DOWN"));
        assertTrue(
                at(SimulatedServer.VAULT_1_15, BadDay.STORAGE_STUCK)
                        .json("status")
                        .texts("/concerns")
                        .contains("DOWN"));
    }

    @Test
    void dueNeedsAttentionWhileAMountIsDown() {
        Result dry =
                at(SimulatedServer.VAULT_1_15, BadDay.STORAGE_STUCK)
                        .json("reload --due --dry-run")
                        .ends(3);
        assertEquals("reseat-plan/1", dry.text("/format"), dry::err);
        assertEquals(List.of("DOWN"), dry.texts("/concerns"));
    }

    @Test
    void dueNeedsAttentionIfNodesAreUnread() throws IOException {
        CommandUser user = user();
        try (HeldServer balancer = new HeldServer(started.getLast().activeAddress(), false)) {
            Result dry =
                    user.at(balancer.address(), started.getLast().token())
                            .json("reload --due --dry-run --accept UNSEEN_NODES")
                            .ends(3);
            assertEquals("reseat-plan/1", dry.text("/format"), dry::err);
            assertEquals(List.of("UNREAD"), dry.texts("/concerns"));
        }
    }

    @Test
    void aNamespaceThatWasNotCheckedIsAConcernUnlessTheTokenMayNotSeeIt() {
        started.add(CommandUser.oneNode("one", List.of("billing/")));
        try (Operator operator =
                Operator.at(started.getLast().activeAddress(), started.getLast().token())) {
            ClusterSnapshot read = operator.read();
            assertEquals(List.of(), new Health(Assessment.of(read)).concerns());
            ClusterSnapshot locked =
                    read.withExternal(
                            read.everywhere()
                                    .map(all ->
                                            new ExternalMounts(
                                                    all.rows(), List.of("team/: locked"))));
            assertEquals(
                    List.of(Health.Concern.UNREAD), new Health(Assessment.of(locked)).concerns());
            List<String> denied =
                    List.of("child namespaces of root: the token lacks list on sys/namespaces");
            ClusterSnapshot confined =
                    read.withExternal(
                            read.everywhere()
                                    .map(all ->
                                            new ExternalMounts(
                                                    all.rows(),
                                                    denied,
                                                    Map.of(),
                                                    0,
                                                    Set.copyOf(denied),
                                                    all.hosts())));
            assertEquals(List.of(), new Health(Assessment.of(confined)).concerns());
        }
    }

    private CommandUser atCopy(List<String> paths) {
        started.add(CommandUser.oneNode("one", paths));
        return new CommandUser(folder).at(started.getLast());
    }

    @Test
    void checkProbesMoreMountsThanOneReadingDoes() {
        CommandUser user = atCopy(IntStream.range(0, 310).mapToObj(i -> "m" + i + "/").toList());
        assertEquals(
                List.of("UNREAD"),
                user.json("status").says("left out 10 probes").texts("/concerns"));
        user.run("status --check").ends(0).says("Nothing is down");
        assertTrue(user.json("reload --due").ends(0).json().path("plan").isNull());
    }

    @Test
    void aServersTextCarriesNoEscapeSequence() {
        CommandUser user = atCopy(List.of("red\033[31m\n::error::x/"));
        for (String line :
                List.of("status --json", "reload --plugin lab --dry-run", "reload --mount red/")) {
            Result result = user.run(line).says("U+001B");
            assertFalse(
                    result.toString().contains("\033") || result.toString().contains("\n::"),
                    result::toString);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    reload --plugin corp-ss                          | UNKNOWN_NAME | Did you mean corp-sso?
                    reload --mount corp                              | UNKNOWN_NAME | Did you mean auth/corp/?
                    reload --due --node bao3                         | UNKNOWN_NAME | Did you mean bao-3?
                    reload --plugin corp-sso --to v0.9.3             | UNKNOWN_NAME | It has: v0.9.2, v0.9.1.
                    reload --due --scope glboal                      | UNKNOWN_NAME | Did you mean global?
                    reload --due --accept all                        | UNKNOWN_NAME | FAILS_ON_NODE
                    reload --due --rehaerse                          | USAGE        | Did you mean --rehearse?
                    reload --due --plugin corp-sso                   | USAGE        | with one of
                    reload --due --to v0.9.2                         | USAGE        | --to needs
                    reload --due --scope global --node bao-1         | USAGE        | contradicts
                    reload --mount auth/corp --mount acme-edge --to 1 | USAGE       | one plugin
                    reload --plugin oracle-db                        | USAGE        | database plugin
                    reload --due --report report.txt                 | USAGE        | .md, .csv or .json
                    reload --due --report nowhere/report.md          | USAGE        | doesn’t exist
                    status --connection prod                         | UNKNOWN_NAME | no saved connection prod
                    status --practice vault-2.1                      | UNKNOWN_NAME | Did you mean vault-2.0?
                    status --bad-day answer-lost                     | USAGE        | needs --practice
                    back 12345678                                    | UNKNOWN_NAME | no run 12345678
                    register nowhere.zip --name lab                  | BAD_RELEASE  | nowhere.zip
                    """)
    void aWrongOptionOrNameIsExplained(String line, String code, String sentence) {
        user().json(line).refused(2, code).says(sentence);
    }

    @Test
    void theCheckAfterALostAnswerSaysThatItIsOne() {
        user().json("reload --due --practice --bad-day answer-lost --yes")
                .ends(3)
                .says("Checked again: everything answers.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status --token=s3cret",
                "status --token s3cret",
                "status s3cret",
                "register x --name lab --env KEY=s3cret"
            })
    void aSecretAmongTheArgumentsIsRefusedAndNotRepeated(String line) {
        assertFalse(
                new CommandUser(folder)
                        .json(line)
                        .refused(2, "USAGE")
                        .toString()
                        .contains("s3cret"));
    }

    @Test
    void withoutAddressOrTokenNothingConnects() {
        new CommandUser(folder).json("status").refused(1, "NO_ADDRESS");
        CommandUser user = user();
        user.environment.put("VAULT_TOKEN", "wrong");
        user.json("status").refused(1, "NOT_CONNECTED");
        user.environment.remove("VAULT_TOKEN");
        user.json("status").refused(1, "NO_SECRET");
        user.types(started.getLast().token()).run("status").ends(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "reload --due --dry-run", "reload --due"})
    void aSignalBeforeAChangeEndsWithOneDocumentAndItsCode(String line) {
        user().interruptsAt("OpenBao 2.7.2 at").json(line).refused(1, "INTERRUPTED");
    }

    @Test
    void aDryRunHasThePlanAndSendsNothing() {
        Result dry =
                user().json("reload --plugin corp-sso --scope global --dry-run --yes")
                        .ends(0)
                        .says("Scope: Global (all 5 nodes)");
        assertEquals("reseat-plan/1", dry.text("/format"));
        assertEquals(
                JsonMapper.shared().readTree("{\"plugin\": \"corp-sso\", \"scope\": \"global\"}"),
                JsonMapper.shared().readTree(dry.text("/plan/steps/0/wire/body")));
        assertNothingRan();
    }

    @Test
    void aScopeThatTheServerLacksIsRefusedWithItsReason() {
        CommandUser user = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        for (String scope : List.of("global", "node-by-node")) {
            user.json("reload --due --yes --scope " + scope)
                    .refused(3, "SCOPE_NOT_OFFERED")
                    .says("runs plugins on the active node only");
        }
        user.run("reload --due --dry-run").ends(0).says("Scope: This node");
    }

    @Test
    void aChangeNeedsYesOrAnAnswer() {
        CommandUser user = user();
        user.json("reload --due").refused(3, "NOT_CONFIRMED").says("Add: --yes");
        user.json("reload --due --yes --confirm other").refused(3, "NAME_MISSING");
        user.types("").json("reload --due").refused(3, "WITHDRAWN").says("Go on? [y/N]");
        assertNothingRan();
    }

    @Test
    void aQuestionRepeatsTheRisksOnlyIfCopyCommandsStandBetween() {
        CommandUser vault = at(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL);
        String asked = vault.types("").json("reload --due").refused(3, "WITHDRAWN").err();
        assertTrue(asked.matches("(?s).*copy_file .*warning .*\\[NEEDS_FILE].*Go on.*"), asked);

        String printed = vault.run("reload --due --dry-run").out();
        assertFalse(printed.matches("(?s).*copy_file .*warning .*"), printed);

        String withoutLoop = user().types("").json("reload --due").err();
        assertEquals(1, withoutLoop.lines().filter(line -> line.startsWith("Plan: ")).count());
    }

    @Test
    void aRiskNeedsItsOwnCode() {
        CommandUser user = at(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Result refused =
                user.json("reload --due --yes --accept UNSEEN_NODES")
                        .refused(3, "RISK_NOT_ACCEPTED")
                        .says("--accept FAILS_ON_NODE");
        assertEquals(List.of("FAILS_ON_NODE"), refused.texts("/accept"));
        user.json("reload --due --dry-run").refused(3, "RISK_NOT_ACCEPTED");
        assertNothingRan();
    }

    @Test
    void theMarksOfASavedConnectionHoldThroughTheEnvironment() throws IOException {
        CommandUser user = user();
        save("\"environment\": \"production\"");
        assertEquals(
                "prod eu",
                user.json("reload --due --yes")
                        .refused(3, "NAME_MISSING")
                        .says("--confirm 'prod eu'")
                        .text("/confirm"));
        user.types("y").json("reload --due").refused(3, "NAME_MISSING").says("Type prod eu");
        save("\"environment\": \"local\", \"readOnly\": true");
        user.json("reload --due --yes").refused(3, "READ_ONLY");
        Files.writeString(folder.resolve("connections.json"), "[{");
        user.json("reload --due --yes").refused(1, "FILE");
        assertNothingRan();
    }

    @Test
    void aSavedConnectionGetsNoTokenOfAnotherAddressAndNoneAtAnotherCluster() throws IOException {
        CommandUser user = user();
        List<String> status = List.of("status", "--connection", "prod eu", "--json");
        save("\"environment\": \"staging\"");
        user.environment.put("VAULT_ADDR", started.getLast().addresses().getLast().toString());
        user.run(status).refused(1, "NO_SECRET").says("RESEAT_SECRET");
        user.environment.put("RESEAT_SECRET", started.getLast().token());
        assertEquals("STAGING", user.run(status).ends(0).text("/connection/environment"));
        save("\"knownClusterId\": \"another\"");
        assertEquals("OTHER_ID", user.run(status).refused(1, "UNEXPECTED_CLUSTER").text("/detail"));
    }

    @Test
    void addressesThatOnlyTheClusterNamesGetTheTokenOnlyByOption() throws IOException {
        CommandUser user = user();
        try (HeldServer balancer = new HeldServer(started.getLast().activeAddress(), false)) {
            user.at(balancer.address(), started.getLast().token());
            Result refused =
                    user.json("reload --due --yes")
                            .refused(3, "RISK_NOT_ACCEPTED")
                            .says("--trust-node " + started.getLast().addresses().getLast());
            assertEquals(List.of("UNSEEN_NODES"), refused.texts("/accept"));

            String trusted =
                    " --trust-node "
                            + String.join(" --trust-node ", refused.texts("/untrustedNodes"));
            assertEquals(
                    List.of(),
                    user.json("reload --due --dry-run" + trusted).ends(0).texts("/untrustedNodes"));
        }
    }

    @Test
    void aSavedCopyCanHaveABadDay() throws IOException {
        Path file = folder.resolve("copy.json");
        try (PracticeCluster practice =
                        PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
                Operator operator = Operator.at(practice.activeAddress(), practice.token())) {
            Files.write(file, CopyFile.of(Assessment.of(operator.read())).file(true));
        }
        CommandUser user = new CommandUser(folder);
        List<String> status =
                List.of("status", "--json", "--practice", file.toString(), "--bad-day");
        Result sealed =
                user.run(Stream.concat(status.stream(), Stream.of("standby-sealed")).toList())
                        .ends(0);
        assertEquals("DOWN", sealed.text("/nodes/4/state"));
        user.run(Stream.concat(status.stream(), Stream.of("storage-stuck")).toList())
                .refused(2, "USAGE");
    }

    @Test
    void theCommandOfTheReadmePrintsWhatItShows() throws IOException {
        List<String> shown =
                Files.readAllLines(Path.of("README.md")).stream()
                        .dropWhile(line -> !line.startsWith("$ reseat "))
                        .takeWhile(line -> !line.equals("```"))
                        .toList();

        Result result =
                new CommandUser(folder).run(shown.getFirst().replace("$ reseat ", "")).ends(0);

        List<String> output = shown.stream().skip(1).filter(line -> !line.equals("…")).toList();
        assertTrue(output.getLast().contains("verified"), output::toString);
        output.forEach(line -> result.says(line.replaceFirst("^Run \\w+", "")));
    }

    @Test
    void theManualNamesEveryCodeAndOnlyOptionsThatExist() throws IOException {
        String page =
                Files.readString(Path.of("src/docs/automation.md"))
                        + Files.readString(Path.of("src/docs/json.md"));
        Stream.of(
                        CommandFailure.Code.values(),
                        Refusal.Code.values(),
                        Health.Concern.values(),
                        HistoryCheck.Code.values(),
                        DeclaredVersion.State.values(),
                        Verdict.Word.values())
                .flatMap(Stream::of)
                .forEach(code -> assertTrue(page.contains(code.name() + "`"), code::name));
        Set<String> options = new HashSet<>();
        Commands.NAMES.forEach(name ->
                options.addAll(Commands.definition(name).getCommandSpec().optionsMap().keySet()));
        Pattern.compile("--[a-z][a-z-]+")
                .matcher(page)
                .results()
                .forEach(m -> assertTrue(options.contains(m.group()), m::group));
    }
}
