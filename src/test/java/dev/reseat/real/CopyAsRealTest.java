package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.shell.CopyAs;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.Reply;
import dev.reseat.servers.TestProcess;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Runs copied commands in real shells, and asks the server what arrived. PowerShell runs only where `pwsh` is on the path.
@RealServer
@RealPlugins
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CopyAsRealTest {
    private static final String TEAM = "prüf";
    private static final PluginFile ENGINE = LabPlugins.engine("v1.0.0");

    private static final List<String> MOUNTS =
            List.of(
                    "x’;echo hello;’/",
                    "q\"&echo hello&\"/",
                    "it's ‘a‚ ‛$(echo hello)`n/",
                    "a\\\" b%PATH%!é/");

    private static final List<String> VALUES =
            List.of(
                    "pa\\tss",
                    "C:\\new\\bin\\",
                    "pa\"ss",
                    "{\"a\":1}",
                    "x\"],\"command\":\"other\",\"z\":[\"",
                    "- $HOME `id` 100% 'two'\tlines\r\n\n.");

    private DevServer server;

    @BeforeAll
    void start() {
        server = DevServer.start("copy-as");
        ENGINE.installInto(server.node().pluginDirectory());
        server.api().post("sys/namespaces/pr%C3%BCf", Map.of()).ok();
        for (String mount : MOUNTS) {
            server.api().post(inTeam(mount).replaceFirst("/tune$", ""), Map.of("type", "kv")).ok();
        }
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static String tunePath(String mount) {
        return PlannedRequests.ofVersion(
                        new MountPath(HiddenCharacters.inName(mount)), "", Namespace.ROOT)
                .path();
    }

    private static String inTeam(String mount) {
        return tunePath(mount).replaceFirst("/v1/", "pr%C3%BCf/");
    }

    /// `Legacy` passes arguments as Windows PowerShell 5.1 does.
    @ParameterizedTest
    @CsvSource({"sh, curl", "sh, bao", "Legacy, curl", "Legacy, bao", "Standard, bao"})
    void namesAndValuesArriveAsTheyAre(String shell, String program, @TempDir Path folder)
            throws Exception {
        String name = shell + "-" + program;
        List<PlannedRequest> requests = new ArrayList<>();
        for (String mount : MOUNTS) {
            String body = "{\"description\":" + PlannedRequests.quoted(name + mount) + "}";
            requests.add(
                    PlannedRequests.request("POST", tunePath(mount), new Namespace(TEAM), body));
        }
        requests.add(registration(name, VALUES.size()));
        requests.add(registration(name + "-gone", 0));
        requests.add(
                PlannedRequests.ofCatalog(
                        CatalogEntry.removed(PluginType.SECRET, name + "-gone", build())));
        requests.add(registration(name + "-unset", VALUES.size() + 1));

        String said = run(shell, program, requests, folder);

        assertFalse(said.lines().anyMatch(line -> line.startsWith("hello")), said);
        assertTrue(said.contains("namespace other, address unset"), said);
        for (String mount : MOUNTS) {
            assertEquals(
                    name + mount,
                    server.api().get(inTeam(mount)).ok().data().path("description").asString(),
                    said);
        }
        JsonNode registered = entry(name).ok().data();
        assertEquals(
                VALUES, registered.path("args").valueStream().map(JsonNode::asString).toList());
        assertEquals(ENGINE.command(), registered.path("command").asString());
        assertEquals(404, entry(name + "-gone").status(), said);
        assertEquals(404, entry(name + "-unset").status(), said);
        assertTrue(said.contains("PLUGIN_argument_" + (VALUES.size() + 1)), said);
    }

    private Reply entry(String name) {
        return server.api().get("sys/plugins/catalog/secret/" + name + "?version=v1.0.0");
    }

    private static PluginBuild build() {
        return new PluginBuild("v1.0.0", ENGINE.sha256());
    }

    private static PlannedRequest registration(String name, int arguments) {
        return PlannedRequests.ofCatalog(
                new CatalogEntry(
                        PluginType.SECRET,
                        name,
                        build(),
                        false,
                        ENGINE.command(),
                        arguments,
                        List.of(),
                        ""));
    }

    /// Prints the shell's own variables before the last request, which ends a script.
    private String run(String shell, String program, List<PlannedRequest> requests, Path folder)
            throws IOException, InterruptedException {
        boolean posix = shell.equals("sh");
        Optional<Path> interpreter = onPath(posix ? "sh" : "pwsh");
        Optional<Path> binary =
                program.equals("curl") ? onPath("curl") : Optional.of(BaoBinary.standard().path());
        assumeTrue(interpreter.isPresent() && binary.isPresent(), "a shell or curl is missing");
        Files.createSymbolicLink(
                folder.resolve(posix ? program : program + ".exe"), binary.orElseThrow());
        CopyAs form = posix ? CopyAs.BASH : CopyAs.POWERSHELL;
        NodeAddress node = new NodeAddress(server.api().address().toString());
        List<String> commands = new ArrayList<>();
        requests.forEach(r ->
                commands.add(
                        program.equals("curl") ? form.curl(r, node) : form.cli(program, r, node)));
        commands.add(
                commands.size() - 1,
                posix
                        ? "echo \"namespace $VAULT_NAMESPACE, address ${BAO_ADDR-unset}\""
                        : "\"namespace $env:VAULT_NAMESPACE, address $($env:BAO_ADDR ?? 'unset')\"");
        commands.addFirst(posix ? "" : "$PSNativeCommandArgumentPassing = '" + shell + "'");
        Path script = Files.writeString(folder.resolve("copied.ps1"), String.join("\n", commands));
        ProcessBuilder builder =
                TestProcess.builder(interpreter.orElseThrow().toString(), script.toString());
        Map<String, String> environment = new HashMap<>();
        environment.put("PATH", folder + ":/usr/bin:/bin");
        environment.put("HOME", folder.toString());
        environment.put("POWERSHELL_TELEMETRY_OPTOUT", "1");
        environment.put("VAULT_TOKEN", server.rootToken());
        environment.put("VAULT_NAMESPACE", "other");
        for (int i = 0; i < VALUES.size(); i++) {
            environment.put("PLUGIN_argument_" + (i + 1), VALUES.get(i));
        }
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    private static Optional<Path> onPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
