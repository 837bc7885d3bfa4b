package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.HeldServer;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.servers.Await;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.KubeStandIn;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.TestProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Signals reach a command in its own process while it changes a cluster.
@RealServer
@RealPlugins
@Order(2) // starts early, because it takes long
class CommandSignalsRealTest {
    private static final List<String> MOUNTS = List.of("one", "two", "three");
    private static final String RELOAD = "sys/plugins/reload/backend";

    @TempDir private Path folder;

    @Test
    void ctrlCLetsTheRequestAndItsTunnelLiveAndSendsNoOther() throws Exception {
        try (PracticeCluster practice = CommandUser.oneNode("vault-0", List.of("one/", "two/"));
                HeldServer held = new HeldServer(practice.activeAddress());
                KubeStandIn kubernetes = KubeStandIn.start("command-interrupted")) {
            kubernetes.put(
                    "vault-0", Product.OPENBAO, "http", URI.create(held.address()).getPort());
            CommandShell shell = new CommandShell(folder, "", practice.token());
            shell.install(
                    "kubectl",
                    "env HOME='%s' '%s'"
                            .formatted(
                                    kubernetes.user().home(),
                                    kubernetes.user().home().resolve("bin/kubectl")));
            Process command =
                    shell.start(
                            "exec reseat reload --kube-namespace vault --mount one --mount two --yes --confirm staging/vault --json > run.json");
            try {
                Await.until("a reload is out", () -> held.reloads() == 1 || !command.isAlive());
                TestProcess.builder("kill", "-s", "INT", "--", "-" + command.pid())
                        .start()
                        .waitFor();
                shell.await(command, "Stopping after this step");
                held.letGo();
                assertEquals(3, shell.end(command), shell::printed);
            } finally {
                command.destroyForcibly();
            }

            assertFalse(held.wasCut());
            assertEquals(1, held.reloads());
            JsonNode run = JsonMapper.shared().readTree(folder.resolve("run.json"));
            assertEquals(
                    List.of("BY_USER"),
                    run.path("events")
                            .valueStream()
                            .filter(e -> e.has("cause"))
                            .map(e -> e.path("code").asString())
                            .toList());
            assertEquals("UNFINISHED", run.at("/verdict/detail").asString(), shell::printed);
            assertTrue(shell.printed().contains("reseat reload --continue"), shell::printed);
            // The kubeconfig's current context may be another when the command is pasted.
            assertTrue(
                    shell.printed()
                            .contains(
                                    "--kube-context staging --kube-namespace vault --kube-pod vault-0 --namespace /"),
                    shell::printed);
            kubernetes.user().awaitNoneRunning();
        }
    }

    /// `-Dkills=50` plays more moments. They are random, and spread evenly over the move.
    @Test
    void aKilledMoveHasARecordOfEveryRequestAndTheNextCommandTellsWhatItLeft() throws Exception {
        int kills = Integer.getInteger("kills", 2);
        try (DevServer server = DevServer.start("command-killed")) {
            PluginFile old = LabPlugins.engine("v1.0.0");
            server.install(old, LabPlugins.engine("v1.1.0"));
            MOUNTS.forEach(path -> server.setUp().mount(path, old));
            CommandShell shell =
                    new CommandShell(
                            folder, server.node().address().toString(), server.rootToken());
            CommandUser user =
                    new CommandUser(shell.data()).at(server.node().address(), server.rootToken());
            String move =
                    "exec reseat reload --plugin "
                            + old.name()
                            + " --to v1.1.0 --pace one-by-one --yes --ticket ";
            long millis = Long.MAX_VALUE;
            for (int round = 0; round <= kills; round++) {
                long audited = server.node().audit().size();
                Process command = shell.start(move + round);
                shell.await(command, "Checks");
                long began = System.nanoTime();
                // The first round only measures how long a move takes.
                long moment =
                        round == 0
                                ? Await.PATIENCE.toMillis()
                                : (long) (millis * (round - Math.random()) / kills);
                command.waitFor(moment, TimeUnit.MILLISECONDS);
                command.destroyForcibly().waitFor();
                millis = round == 0 ? (System.nanoTime() - began) / 1_000_000 : millis;
                System.out.println(
                        (round == 0
                                        ? "not killed: "
                                        : "killed after " + moment + " of " + millis + " ms: ")
                                + check(server, user, round, audited));
                MOUNTS.forEach(path -> server.setUp().tune(path, "v1.0.0"));
                server.api().post(RELOAD, Map.of("plugin", old.name())).ok();
            }
        }
    }

    /// Returns what has happened.
    private static String check(DevServer server, CommandUser user, int round, long audited) {
        Result status = user.json("status").ends(0);
        String id = user.json("history").text("/runs/0/run");
        Optional<JsonNode> run =
                Optional.of(id)
                        .filter(i -> !i.isEmpty())
                        .map(i -> user.json("history " + i).json())
                        .filter(r -> r.at("/plan/origin/note").asString().equals("" + round));
        List<String> arrived =
                Stream.concat(
                                Stream.of(RELOAD),
                                MOUNTS.stream().map(path -> "sys/mounts/" + path + "/tune"))
                        .flatMap(
                                path -> server.node().audit().requestsSince(audited, path).stream())
                        .map(line -> line.has("request") ? line.path("request") : line)
                        .filter(request -> request.path("operation").asString().equals("update"))
                        .map(request ->
                                request.path("path").asString() + " " + request.path("data"))
                        .toList();
        assertEquals(
                Set.copyOf(arrived).size(), arrived.size(), "nothing is sent twice: " + arrived);
        List<String> recorded =
                new ArrayList<>(run.map(CommandSignalsRealTest::intended).orElse(List.of()));
        arrived.forEach(request ->
                assertTrue(
                        recorded.remove("/v1/" + request.split(" ", 2)[0]),
                        request + " has no record"));
        assertTrue(recorded.size() <= 1, "only the last request may not have left");

        List<String> due =
                status.json()
                        .path("mounts")
                        .valueStream()
                        .filter(m -> !m.path("state").asString().equals("OK"))
                        .map(m -> m.path("path").asString())
                        .toList();
        boolean told = !status.json().path("interrupted").isEmpty();
        assertTrue(told || due.isEmpty(), status::toString);
        assertTrue(
                run.map(r -> r.path("closed").asBoolean()).orElse(true), "the run has a verdict");
        due.forEach(path -> assertTrue(status.text("/notes/0").contains(path), status::toString));
        if (!status.text("/counts/due").equals("0")) {
            assertEquals(
                    List.of("LEFT_SET"), user.json("reload --due --yes").ends(3).texts("/accept"));
        }
        return arrived.size()
                + " requests, "
                + run.map(r -> r.at("/verdict/word").asString()).orElse("no run")
                + ", left "
                + due;
    }

    private static List<String> intended(JsonNode run) {
        return run.path("events")
                .valueStream()
                .filter(e -> e.path("kind").asString().equals("intended"))
                .map(e -> run.at("/plan/steps/" + e.path("step") + "/wire/path").asString())
                .toList();
    }
}
