package dev.reseat.tunnel;

import static dev.reseat.tunnel.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.reseat.servers.Await;
import dev.reseat.servers.UserPrograms;
import dev.reseat.tunnel.TunnelFailure.Kind;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Starts scripts in the place of kubectl.
@DisabledOnOs(OS.WINDOWS)
class ProgramsTest {
    private static final Tunnel.Kubernetes POD =
            new Tunnel.Kubernetes("staging", "vault", "vault-0");
    private static final String LISTENS = "echo 'Forwarding from 127.0.0.1:4711 -> 8200'\n";
    private static final String STAYS = "exec /bin/sleep 600";

    private final UserPrograms user;
    private final Programs programs;
    private final Kubectl kubectl;

    ProgramsTest(@TempDir Path home) {
        user = new UserPrograms(home);
        programs = new Programs(user.environment());
        kubectl = new Kubectl(programs, Prompts.NONE);
    }

    private static List<String> output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @Test
    void argumentsStayText() throws IOException {
        user.install("kubectl", "printf '%s\\n' \"$@\"");
        List<String> arguments = List.of("a b", "$HOME", "*", "'; exit 3", "");

        assertEquals(arguments, output(programs.start("kubectl", arguments, Map.of(), true)));
    }

    @Test
    void reseatsSecretStaysBehind() throws IOException {
        user.install("kubectl", "echo \"$RESEAT_SECRET|$KUBECONFIG\"");
        Map<String, String> environment = new HashMap<>(user.environment());
        environment.putAll(Map.of("RESEAT_SECRET", "s.token", "KUBECONFIG", "mine"));

        assertEquals(
                List.of("|mine"),
                output(new Programs(environment).start("kubectl", List.of(), Map.of(), true)));
    }

    @Test
    void perlGivesASessionWhereSetsidIsMissing() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/perl")), "needs perl");
        user.install("kubectl", "exec /usr/bin/perl -e 'print getpgrp'");

        Process process =
                new Programs(user.environment(), Programs.PERL_SETSID)
                        .start("kubectl", List.of(), Map.of(), true);

        assertEquals(List.of(String.valueOf(process.pid())), output(process));
    }

    @Test
    void aShortPathGetsTheUsualFoldersAtItsEnd() {
        String path =
                Programs.withUsualFolders(Map.of("PATH", "/usr/bin:/bin"), "/Users/a")
                        .getOrDefault("PATH", "");

        assertTrue(path.startsWith("/usr/bin:/bin:/opt/homebrew/bin:/usr/local/bin:"), path);
        assertTrue(path.contains(":/Users/a/.local/bin:"), path);
    }

    @Test
    void aRelativeFolderIsNotSearched() {
        Path folder = user.install("kubectl", LISTENS).resolveSibling("");
        String relative = Path.of("").toAbsolutePath().relativize(folder).toString();

        assertEquals(
                Kind.NO_PROGRAM,
                assertThrows(TunnelFailure.class, new Tunnels(Map.of("PATH", relative))::contexts)
                        .kind());
    }

    @Test
    void bothOutputsAreDrainedAndLittleIsKept() throws IOException {
        user.install(
                "kubectl",
                LISTENS
                        + """
                        i=0; while [ $((i += 1)) -le 5000 ]; do
                            echo 'Handling connection for 4711'; echo 'A warning of thirty characters' >&2
                        done
                        echo last
                        """
                        + STAYS);

        try (LocalForward forward = kubectl.forward(POD, 8200, false)) {
            TunnelProcess tunnel = ((ProcessForward) forward).process();
            Await.until("all is read", () -> tunnel.messages().endsWith("last"));
            assertEquals(20, tunnel.messages().lines().count());
        }
    }

    @Test
    void onlyASharedForwardIsEndedWhenItsStreamsFail() throws IOException {
        user.install(
                "kubectl",
                LISTENS
                        + "echo 'E1226 error creating error stream for port 4711: Timeout occurred'; echo last\n"
                        + STAYS);

        try (LocalForward own = kubectl.forward(POD, 8200, false);
                LocalForward shared = kubectl.forward(POD, 8200, true)) {
            Await.until("the shared forward ends", () -> !shared.alive());
            Await.until(
                    "all is read",
                    () -> ((ProcessForward) own).process().messages().endsWith("last"));
            assertTrue(own.alive());
        }
    }

    @Test
    void aSilentProgramMeetsItsLimitAndIsEndedByForce() throws IOException {
        user.install("kubectl", "trap '' TERM; echo deaf; " + STAYS);
        Process process = programs.start("kubectl", List.of(), Map.of(), true);
        assertEquals('d', process.getInputStream().read());

        try (TunnelProcess tunnel = new TunnelProcess(process)) {
            assertFails(
                    Kind.UNREACHABLE,
                    "Late.",
                    () -> tunnel.await(new CompletableFuture<>(), Duration.ZERO, "Late."));
        }
        assertFalse(process.isAlive());
    }

    @Test
    void anUnknownErrorIsQuoted() {
        user.install("kubectl", "echo 'error: error loading config file: 100% broken' >&2; exit 1");

        assertFails(
                Kind.OTHER,
                "kubectl failed: error: error loading config file: 100% broken",
                user.tunnels()::contexts);
    }

    @Test
    void aBadNameStartsNothing() {
        Tunnels tunnels = user.tunnels();
        List<Executable> calls =
                List.of(
                        () -> tunnels.namespaces("--help", Prompts.NONE),
                        () -> tunnels.installations("staging", "-A", Prompts.NONE),
                        () ->
                                tunnels.addressOf(
                                        new Tunnel.Kubernetes("staging", "vault", "../x"),
                                        Prompts.NONE),
                        () ->
                                tunnels.open(
                                        new Tunnel.Kubernetes("", "vault", "vault-0"),
                                        Prompts.NONE),
                        () -> tunnels.open(new Tunnel.Ssh("-V"), Prompts.NONE),
                        () ->
                                kubectl.forward(
                                        new Tunnel.Kubernetes("staging", "vault", "a b"),
                                        8200,
                                        false));

        calls.forEach(call ->
                assertEquals(Kind.BAD_NAME, assertThrows(TunnelFailure.class, call).kind()));
    }
}
