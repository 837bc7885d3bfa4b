package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.Example;
import dev.reseat.practice.http.Answer;
import dev.reseat.practice.http.Request;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.vault.plugins.TemporaryName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs commands with `--yes` alone. None asks a node for a mount that it can save, and none takes down what its trial could protect.
class DefaultsDoNoHarmTest {
    private static final List<String> VERSIONS = List.of("v1.0.0", "v1.1.0");

    @TempDir private Path folder;
    private final List<Request> changes = new CopyOnWriteArrayList<>();
    private final List<String> mountRequests = new CopyOnWriteArrayList<>();

    enum Build {
        HEALTHY(PluginFile.Trouble.NONE),
        NOT_EXECUTABLE(new PluginFile.Trouble.NotExecutable()),
        FAILS_TO_SET_UP(new PluginFile.Trouble.SetupFails("no licence"));

        @SuppressWarnings("ImmutableEnumChecker") // records of texts
        private final PluginFile.Trouble trouble;

        Build(PluginFile.Trouble trouble) {
            this.trouble = trouble;
        }
    }

    private PracticeCluster start(SimulatedServer server, int nodes, Build next) {
        List<CatalogRow> rows = new ArrayList<>();
        Map<String, PluginFile> files = new HashMap<>();
        for (String version : VERSIONS) {
            String sha256 = Example.build(version).sha256();
            boolean old = version.equals(VERSIONS.getFirst());
            rows.add(CatalogRow.external("secret", "lab", version, sha256, "lab_" + version));
            files.put(
                    "lab_" + version,
                    new PluginFile(
                            sha256,
                            Duration.ZERO,
                            old ? PluginFile.Trouble.NONE : next.trouble,
                            true));
        }
        Inventory inventory =
                new Inventory(
                        IntStream.range(0, nodes).mapToObj(n -> "node-" + n).toList(),
                        rows,
                        List.of(new Mount("", "billing/", "lab", VERSIONS.getFirst(), "")),
                        Map.of(),
                        files,
                        Map.of());
        return PracticeCluster.start(
                server,
                BadDay.ALL_WELL,
                inventory,
                node ->
                        request -> {
                            Answer answer = node.answer(request);
                            if (!request.method().equals("GET")
                                    && !request.path().endsWith("capabilities-self")) {
                                changes.add(request);
                            }
                            if (request.method().equals("POST")
                                    && request.path().startsWith("/v1/sys/mounts/reseat")) {
                                mountRequests.add(
                                        request.header("X-Vault-No-Request-Forwarding").isPresent()
                                                        && answer.status() != 204
                                                ? "harmless"
                                                : "saved");
                            }
                            return answer;
                        });
    }

    private CommandUser user(PracticeCluster practice) {
        return new CommandUser(folder).at(practice);
    }

    private static Result run(CommandUser user, PracticeCluster practice, String line) {
        return user.json(line + CommandUser.trusting(practice.addresses()));
    }

    @ParameterizedTest
    @CsvSource({
        "1, HEALTHY, ''",
        "1, NOT_EXECUTABLE, FAILS_ON_NODE",
        "1, FAILS_TO_SET_UP, REHEARSAL_UNCLEAR",
        "3, HEALTHY, ''",
        "3, NOT_EXECUTABLE, FAILS_ON_NODE",
        "3, FAILS_TO_SET_UP, FAILS_ON_NODE"
    })
    void aMoveMakesNoMountAndStopsForABuildThatDoesNotStart(
            int nodes, Build build, String override) {
        try (PracticeCluster practice = start(SimulatedServer.OPENBAO_2_7_2, nodes, build)) {
            CommandUser user = user(practice);

            Result move =
                    run(user, practice, "reload --mount billing/ --to v1.1.0 --ticket CHG-7 --yes")
                            .ends(override.isEmpty() ? 0 : 3);

            assertEquals(override, String.join("", move.texts("/accept")));
            assertEquals(Collections.nCopies(nodes - 1, "harmless"), mountRequests);
            assertFalse(
                    run(user, practice, "status --check")
                            .ends(0)
                            .out()
                            .contains(TemporaryName.PREFIX));
            String trial =
                    user.json("history").text("/runs/%d/run".formatted(override.isEmpty() ? 1 : 0));
            String shown = user.run(List.of("history", trial)).out();
            assertTrue(
                    shown.contains("Trial of lab v1.1.0") && shown.contains("Ticket: CHG-7"),
                    shown);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENBAO_2_7_2", "VAULT_2_0", "VAULT_1_15"})
    void aPlainReloadChecksItsFileWithOneRequestAndStopsIfThatIsOverwritten(SimulatedServer server)
            throws IOException {
        try (PracticeCluster practice = start(server, 1, Build.HEALTHY)) {
            CommandUser user = user(practice);
            run(user, practice, "reload --mount billing/ --dry-run").ends(0);
            assertEquals(List.of(), changes);

            Path report = folder.resolve("report.md");
            Result plain =
                    user.run(
                                    List.of(
                                            "reload",
                                            "--mount",
                                            "billing/",
                                            "--yes",
                                            "--report",
                                            report.toString()))
                            .ends(0);
            assertEquals(2, changes.size());
            assertFalse(
                    plain.out().contains("warning") || plain.out().contains("Trying"), plain::out);
            assertFalse(user.run(List.of("history")).out().contains("Trial"));
            String page = Files.readString(report).replace("\\", "");
            assertTrue(
                    page.contains("has its sha256") && page.contains(changes.getFirst().path()),
                    page);

            practice.copyProgram("lab_v1.0.0", Example.build("v9.0.0").sha256());
            Result refused = run(user, practice, "reload --mount billing/ --yes").ends(3);
            assertEquals(List.of("FAILS_ON_NODE"), refused.texts("/accept"));
            assertEquals(3, changes.size());
            run(user, practice, "status --check").ends(0);
        }
    }

    @Test
    void aMoveOnVaultWithAFileForEachVersionSendsNothingFirst() {
        try (PracticeCluster practice = start(SimulatedServer.VAULT_2_0, 3, Build.HEALTHY)) {
            run(user(practice), practice, "reload --mount billing/ --to v1.1.0 --yes").ends(0);

            assertEquals(
                    List.of("/v1/sys/mounts/billing/tune", "/v1/sys/plugins/reload/backend"),
                    changes.stream().map(Request::path).toList());
        }
    }
}
