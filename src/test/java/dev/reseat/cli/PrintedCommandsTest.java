package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.practice.state.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Every command that a failed reload prints has that reload's cluster, namespace and nodes, whichever way they were named.
/// `-Dseeds=200` plays more cases.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@Order(2) // starts early, because it takes long
class PrintedCommandsTest {
    private static final List<String> NAMESPACES = List.of("", "team", "team/app", "o'neil");
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final String OLD = "a".repeat(64);
    private static final String NEW = "b".repeat(64);

    private static final Pattern COMMAND =
            Pattern.compile("(?m)\\breseat(?:-console)? ((?:status|reload|back)\\b.*)$");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\\\'|[^ '])+");

    @TempDir private Path folder;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aPastedCommandHasTheTargetOfItsRun(int seed) throws IOException {
        // Neighboring seeds would begin with the same choice.
        Random random = new Random(new Random(seed).nextLong());
        boolean standbysRun = random.nextInt(4) > 0;
        String namespace = standbysRun ? any(random, NAMESPACES) : "";
        int entry = random.nextInt(NODES.size());
        String scope =
                standbysRun ? any(random, List.of("global", "this-node", "node")) : "this-node";
        String broken =
                !standbysRun
                        ? "n0"
                        : scope.equals("this-node") ? NODES.get(entry) : any(random, NODES);
        try (PracticeCluster cluster = start(standbysRun, namespace, broken)) {
            String address = cluster.addresses().get(entry).toString();
            CommandUser user = new CommandUser(folder).at(address, cluster.token());
            List<String> line =
                    new ArrayList<>(
                            List.of("reload", "--yes", "--json", "--accept", "FAILS_ON_NODE"));
            line.addAll(
                    scope.equals("node") ? List.of("--node", broken) : List.of("--scope", scope));
            List<String> status = new ArrayList<>(List.of("status"));
            nameTarget(random, standbysRun, address, namespace, user.environment, status);
            line.addAll(status.subList(1, status.size()));

            Result run =
                    user.run(with(line, any(random, List.of("--due", "--mount=one,two")))).ends(3);

            assertEquals(namespace, run.text("/plan/origin/namespace"), run::err);
            assertEquals(scope.equals("global") ? NODES : List.of(broken), nodes(run), run::err);
            List<List<String>> printed = printed(run.err());
            assertFalse(run.json().path("next").isEmpty(), run::err);
            for (JsonNode next : run.json().path("next")) {
                assertTrue(
                        printed.contains(
                                next.path("arguments")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList()),
                        run::err);
            }
            // The hints of a later command count too.
            printed.addAll(printed(user.run(with(line, "--due", "--dry-run")).err()));
            printed.addAll(printed(user.run(with(status, "--json")).err()));

            cluster.copyPrograms(broken);
            for (List<String> command : printed) {
                CommandUser later = new CommandUser(folder).at(address, cluster.token());
                assertSameTarget(run, broken, command, later);
                later.environment.put("VAULT_NAMESPACE", namespace.isEmpty() ? "team" : "/");
                assertSameTarget(run, broken, command, later);
                if (!command.contains("--connection")) {
                    later.environment.put(
                            "VAULT_ADDR", cluster.addresses().get((entry + 1) % 3).toString());
                    later.run(trial(command)).refused(2, "USAGE");
                }
            }
        }
    }

    private static void assertSameTarget(
            Result run, String broken, List<String> command, CommandUser user) {
        Result pasted = user.run(trial(command));
        String both = command + "\n" + pasted.err();
        assertEquals(run.json().path("connection"), pasted.json().path("connection"), both);
        if (!command.getFirst().equals("status")) {
            assertEquals(
                    run.text("/plan/origin/namespace"),
                    pasted.text("/plan/origin/namespace"),
                    both);
            // A way back sets the version for the whole cluster, and a repair leaves out healthy
            // nodes.
            if (command.getFirst().equals("reload")) {
                assertEquals(
                        command.contains("--mount") ? List.of(broken) : nodes(run),
                        nodes(pasted),
                        both);
            }
        }
    }

    /// Names cluster and namespace in one of the ways that a user has, and sets others that must lose.
    private void nameTarget(
            Random random,
            boolean hasNamespaces,
            String address,
            String namespace,
            Map<String, String> environment,
            List<String> line)
            throws IOException {
        String decoy = hasNamespaces ? any(random, NAMESPACES) : "";
        String spelled = namespace.isEmpty() ? "/" : namespace + any(random, List.of("", "/"));
        boolean byOption = random.nextBoolean();
        if (byOption) {
            line.addAll(List.of("--namespace", spelled));
        }
        String own = byOption ? decoy : namespace;
        switch (random.nextInt(4)) {
            case 0 -> environment.put("VAULT_NAMESPACE", own);
            case 1 -> environment.putAll(Map.of("BAO_NAMESPACE", own, "VAULT_NAMESPACE", decoy));
            case 2 -> {
                environment.remove("VAULT_ADDR");
                environment.put("VAULT_NAMESPACE", own);
                line.addAll(List.of("--address", address));
            }
            default -> {
                Files.writeString(
                        folder.resolve("connections.json"),
                        "[{\"name\": \"my lab\", \"environment\": \"local\", \"address\": \"%s\", \"namespace\": \"%s\"}]"
                                .formatted(address, own));
                environment.put("VAULT_NAMESPACE", decoy);
                line.addAll(List.of("--connection", "my lab"));
            }
        }
    }

    /// Starts a cluster whose namespaces have the same mounts. In one they are set to a version that one node lacks.
    private static PracticeCluster start(boolean standbysRun, String due, String broken) {
        List<ClusterCopy.CopiedMount> mounts = new ArrayList<>();
        for (String namespace : standbysRun ? NAMESPACES : List.of("")) {
            String version = namespace.equals(due) ? "v1.1.0" : "v1.0.0";
            Stream.of("one/", "two/")
                    .map(path ->
                            new ClusterCopy.CopiedMount(
                                    namespace, path, "lab", version, "v1.0.0", OLD))
                    .forEach(mounts::add);
        }
        return PracticeCluster.start(
                standbysRun ? SimulatedServer.OPENBAO_2_7_2 : SimulatedServer.VAULT_2_0,
                new ClusterCopy(
                        NODES,
                        List.of(
                                new ClusterCopy.Plugin("secret", "lab", "v1.0.0", OLD, "old"),
                                new ClusterCopy.Plugin("secret", "lab", "v1.1.0", NEW, "new")),
                        mounts,
                        List.of()),
                Map.of(broken, Fault.LACKS_NEW_FILES),
                Set.of(NEW));
    }

    /// Finds the commands in a text, and splits them as the shell of this system does.
    private static List<List<String>> printed(String text) {
        return new ArrayList<>(
                COMMAND.matcher(text)
                        .results()
                        .map(command ->
                                WORD.matcher(command.group(1))
                                        .results()
                                        .map(PrintedCommandsTest::unquoted)
                                        .toList())
                        .toList());
    }

    private static String unquoted(MatchResult word) {
        return word.group().replaceAll("^'|'$", "").replace("'\\''", "'").replace("''", "'");
    }

    private static List<String> trial(List<String> command) {
        return command.getFirst().equals("status")
                ? with(command, "--json")
                : with(command, "--json", "--dry-run");
    }

    private static List<String> with(List<String> command, String... more) {
        return Stream.concat(command.stream(), Stream.of(more)).toList();
    }

    private static List<String> nodes(Result result) {
        return result.json()
                .at("/plan/nodes")
                .valueStream()
                .map(n -> n.path("name").asString())
                .sorted()
                .toList();
    }

    private static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
