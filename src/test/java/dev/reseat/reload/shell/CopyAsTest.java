package dev.reseat.reload.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.servers.TestProcess;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the copied text in a real shell. A script with the name of the real program prints what it receives.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it runs what is copied in a sh")
class CopyAsTest {
    private static final PlannedRequest WIRE =
            PlannedRequests.ofMounts(
                    List.of(new MountPath("it's a \"$HOME\" `id`\\/"), new MountPath("caf\u00e9/")),
                    ReloadScope.GLOBAL,
                    new Namespace("team 1's"));

    private static final List<String> VARIABLES =
            List.of(
                    "ADDR",
                    "NAMESPACE",
                    "CLIENT_TIMEOUT",
                    "MAX_RETRIES",
                    "AGENT_ADDR",
                    "DISABLE_REDIRECTS",
                    "WRAP_TTL");

    @TempDir Path bin;

    @Test
    void curlSendsTheSameBytesWhateverThePathHolds() throws Exception {
        String said = run("curl", CopyAs.BASH.curl(WIRE, Example.address("bao-0")));

        assertEquals(
                List.of(
                        "--request",
                        "POST",
                        "--retry",
                        "0",
                        "--no-location",
                        "--max-time",
                        "0",
                        "--globoff",
                        "-H",
                        "@-",
                        "-H",
                        "X-Vault-Request: true",
                        "-H",
                        "X-Vault-Inconsistent: fail",
                        "-H",
                        "X-Vault-Namespace: team 1's",
                        "-H",
                        "Content-Type: application/json",
                        "--data-binary",
                        WIRE.body(),
                        "https://bao-0.example.com:8200/v1/sys/plugins/reload/backend",
                        "input X-Vault-Token: hvs.from-the-environment"),
                said.lines().toList());
    }

    @Test
    void commandLineGetsTheSameBodyOnStandardInput() throws Exception {
        for (String program : List.of("vault", "bao")) {
            String said = run(program, CopyAs.BASH.cli(program, WIRE, Example.address("bao-0")));

            assertEquals(
                    List.of(
                            "write",
                            "sys/plugins/reload/backend",
                            "-",
                            "ADDR=https://bao-0.example.com:8200",
                            "NAMESPACE=team 1's",
                            "CLIENT_TIMEOUT=600s",
                            "MAX_RETRIES=0",
                            "AGENT_ADDR=",
                            "DISABLE_REDIRECTS=true",
                            "WRAP_TTL=",
                            "input " + WIRE.body()),
                    said.lines().toList());
        }
    }

    @Test
    void commandLineRemovesOnlyTheVersion() throws Exception {
        PlannedRequest wire =
                PlannedRequests.ofCatalog(
                        ReloadTarget.CatalogEntry.removed(
                                PluginType.AUTH, "corp sso", Example.build("v1.0.0")));

        String said = run("vault", CopyAs.BASH.cli("vault", wire, Example.address("bao-0")));

        assertEquals(
                List.of("delete", "sys/plugins/catalog/auth/corp sso", "version=v1.0.0"),
                said.lines().limit(3).toList());
    }

    /// A name from a server is kept as it is shown.
    @Test
    void aDirectionSignIsShownInTheCopyAndSentAsItIs() throws Exception {
        MountPath mount = new MountPath(HiddenCharacters.inName("\u202evk/"));
        Namespace team = new Namespace(HiddenCharacters.inName("100% o'\u202emaet"));
        PlannedRequest wire = PlannedRequests.ofMounts(List.of(mount), ReloadScope.LOCAL, team);

        String copied = CopyAs.BASH.curl(wire, Example.address("bao-0"));
        String said = run("curl", copied);

        assertEquals(
                0, copied.replace("\n", "").codePoints().filter(HiddenCharacters::hidden).count());
        assertTrue(said.contains("\nX-Vault-Namespace: 100% o'\u202emaet\n"), said);
        assertTrue(said.contains("\n{\"mounts\":[\"\\u202evk/\"]}\n"), said);
        assertTrue(CopyAs.http(wire).contains("100% o'⟨U+202E⟩maet"));
    }

    /// Reseat doesn't store them, and the server would accept a placeholder as the value.
    @Test
    void secretValuesOfARegistrationComeFromTheShellOrNothingIsSent() throws Exception {
        PlannedRequest wire =
                PlannedRequests.ofCatalog(
                        new ReloadTarget.CatalogEntry(
                                PluginType.SECRET,
                                "docs",
                                Example.build("v1.0.0"),
                                false,
                                "docs-1",
                                0,
                                List.of("PASSWORD"),
                                ""));
        String curl = CopyAs.BASH.curl(wire, Example.address("bao-0"));
        String cli = CopyAs.BASH.cli("vault", wire, Example.address("bao-0"));

        assertEquals(List.of("PLUGIN_PASSWORD"), CopyAs.variables(wire));
        String unset = run("curl", curl) + run("vault", cli);
        assertTrue(unset.contains("PLUGIN_PASSWORD") && !unset.contains("input"), unset);

        String set = "PLUGIN_PASSWORD='pa\\tss \"7\"\n'; ";
        String said = run("vault", set + cli);
        assertTrue(said.endsWith("\"env\":[\"PASSWORD=pa\\\\tss \\\"7\\\"\\u000a\"]}"), said);
        String arguments = run("curl", set + curl).replaceFirst("(?s)input .*", "");
        assertFalse(arguments.contains("PASSWORD") || arguments.contains("hvs."), arguments);
    }

    @Test
    void rootNamespaceIsNotNamed() {
        PlannedRequest wire = PlannedRequests.ofPlugin("corp", ReloadScope.LOCAL, Namespace.ROOT);

        assertFalse(CopyAs.BASH.curl(wire, Example.address("bao-0")).contains("Namespace"));
    }

    @Test
    void whatTheShellHasSetForOtherWorkChangesNothing() throws Exception {
        PlannedRequest wire = PlannedRequests.ofPlugin("corp", ReloadScope.LOCAL, Namespace.ROOT);
        for (String program : List.of("vault", "bao")) {
            String said = run(program, CopyAs.BASH.cli(program, wire, Example.address("bao-0")));

            assertTrue(said.lines().toList().contains("NAMESPACE="), said);
            assertFalse(said.contains("of other work"), said);
        }
    }

    @Test
    void httpShowsLineHeadersAndBody() {
        assertEquals(
                """
                POST /v1/sys/plugins/reload/backend
                X-Vault-Request: true
                X-Vault-Inconsistent: fail
                Content-Type: application/json

                {"plugin":"corp"}\
                """,
                CopyAs.http(PlannedRequests.ofPlugin("corp", ReloadScope.LOCAL, Namespace.ROOT)));
    }

    private static String variables(String program) {
        String prefix = program.equals("bao") ? "BAO_" : "VAULT_";
        return VARIABLES.stream()
                .map(v -> "echo \"" + v + "=${" + prefix + v + "-unset}\"\n")
                .collect(Collectors.joining());
    }

    /// Runs the text. The script prints each argument on a line, then the address and standard input.
    private String run(String program, String text) throws IOException, InterruptedException {
        String script =
                "#!/bin/sh\nprintf '%s\\n' \"$@\"\n"
                        + (program.equals("curl") ? "" : variables(program))
                        + "printf 'input '\ncat\n";
        Files.writeString(bin.resolve(program), script);
        Files.setPosixFilePermissions(
                bin.resolve(program), PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder builder = TestProcess.builder("/bin/sh", "-c", text);
        builder.environment().put("PATH", bin + ":/usr/bin:/bin");
        builder.environment().put("VAULT_TOKEN", "hvs.from-the-environment");
        for (String variable : VARIABLES) {
            builder.environment().put("VAULT_" + variable, "of other work");
            builder.environment().put("BAO_" + variable, "of other work");
        }
        Process shell = builder.redirectErrorStream(true).start();
        shell.getOutputStream().close();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(shell.waitFor(10, TimeUnit.SECONDS));
        return said;
    }

    @Test
    void aMountIsNeverAnOptionOfTheCommandLine() throws Exception {
        PlannedRequest wire =
                PlannedRequests.ofConnection(
                        new ReloadTarget.Connections.Config(new MountPath("-format=json/"), "a"),
                        "v1.0.0",
                        Namespace.ROOT);

        String said = run("vault", CopyAs.BASH.cli("vault", wire, Example.address("bao-0")));

        assertEquals(
                List.of("write", "/-format=json/config/a", "-"), said.lines().limit(3).toList());
    }

    @Test
    void noQuoteInANameEndsATextOfPowerShell() {
        PlannedRequest wire =
                PlannedRequests.ofVersion(new MountPath("a'‘’‚‛;b/"), "v1.0.0", Namespace.ROOT);

        String copied = CopyAs.POWERSHELL.cli("vault", wire, Example.address("bao-0"));

        assertTrue(
                copied.contains(
                        "vault.exe 'write' ('sys/mounts/a''' + [char]0x2018 + [char]0x2019 + [char]0x201A + [char]0x201B + ';b/tune') '-'"),
                copied);
        assertTrue(copied.chars().allMatch(c -> c < 127), copied);
    }
}
