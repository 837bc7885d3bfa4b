package dev.reseat.bench;

import static java.util.stream.Collectors.joining;

import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ToolRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A healthy move on three nodes with the packaged `reseat`, beside a script that does the least, and sends with the
/// server's CLI or with `curl`. On OpenBao it measures both scopes that reach all nodes. Needs `packaging/image.sh` first.
public final class ReloadBenchmark {
    private static final int ROUNDS = 5;
    private static final String RELOAD = "sys/plugins/reload/backend";

    private static final String RESEAT =
            """
            exec target/image/bin/reseat reload $(printf -- '--mount %s/ ' $(echo $BATCHES | tr , ' ')) --to "$TO" \
            $(printf -- '--trust-node %s ' $NODES) --yes --json --data "$DATA" $SCOPE
            """;

    /// Lists the mounts, sends the same requests, and asks each node about each mount until it answers with the new build.
    private static final String SCRIPT =
            """
            set -e
            ask() { curl -sL -H "X-Vault-Token: $VAULT_TOKEN" "$@"; }
            "$CLI" secrets list > /dev/null
            for mount in $(echo $BATCHES | tr , ' '); do
                printf '{"plugin_version": "%s"}' "$TO" | send "sys/mounts/$mount/tune" > /dev/null
            done
            for batch in $BATCHES; do
                printf '{"scope": "global", "mounts": "%s"}' "$batch" | send sys/plugins/reload/backend > /dev/null
                for node in $NODES; do for mount in $(echo $batch | tr , ' '); do
                    until ask "$node/v1/$mount/info" | grep -q "$TO"; do sleep 0.02; done
                done; done
            done
            """;

    private static final String GLOBAL = "SCOPE='--scope global'\n";
    private static final String NODE_BY_NODE = "SCOPE='--scope node-by-node'\n";
    private static final String ONLY_SCOPE = "SCOPE=\n";
    private static final String BY_CLI = "send() { \"$CLI\" write \"$1\" -; }\n";
    private static final String BY_CURL = "send() { ask -f -d @- \"$VAULT_ADDR/v1/$1\"; }\n";

    private final RaftCluster cluster;
    private final ServerBinary binary;

    /// The first one runs.
    private List<PluginFile> versions =
            List.of(LabPlugins.engine("v1.0.0"), LabPlugins.engine("v1.1.0"));

    /// One move.
    ///
    /// @param whole milliseconds from the start of the process to its end
    /// @param working milliseconds from its first audited request to the verdict, or to the end of the script
    /// @param requests those in the audit files of all nodes
    private record Move(double whole, double working, int requests, long reloads) {}

    private ReloadBenchmark(RaftCluster cluster, ServerBinary binary) {
        this.cluster = cluster;
        this.binary = binary;
    }

    /// Measures both servers.
    public static void main(String[] args) {
        for (Product product : Product.values()) {
            ServerBinary binary = ServerBinary.standard(product);
            try (RaftCluster cluster = RaftCluster.start("bench-reload", binary, "")) {
                ReloadBenchmark benchmark = new ReloadBenchmark(cluster, binary);
                benchmark.versions.forEach(cluster::install);
                benchmark.measure(0, List.of("m0"));
                // The careful pace: a canary, five, and the rest.
                benchmark.measure(1, List.of("m0", names(1, 6), names(6, 12)));
            }
        }
        System.exit(0);
    }

    private static String names(int first, int end) {
        return IntStream.range(first, end).mapToObj(i -> "m" + i).collect(joining(","));
    }

    /// @param mounted how many of the mounts exist already
    private void measure(int mounted, List<String> batches) {
        List<String> mounts = List.of(String.join(",", batches).split(",", -1));
        mounts.stream().skip(mounted).forEach(m -> cluster.mount(m, versions.getFirst()));
        List<Move> cli = new ArrayList<>();
        List<Move> curl = new ArrayList<>();
        List<Move> reseat = new ArrayList<>();
        List<Move> nodeByNode = new ArrayList<>();
        boolean scopes = binary.product() == Product.OPENBAO;
        for (int round = 0; round < ROUNDS; round++) {
            cli.add(move(BY_CLI + SCRIPT, batches));
            curl.add(move(BY_CURL + SCRIPT, batches));
            reseat.add(move((scopes ? GLOBAL : ONLY_SCOPE) + RESEAT, batches));
            if (scopes) {
                nodeByNode.add(move(NODE_BY_NODE + RESEAT, batches));
            }
        }
        System.out.printf("%s %s, %d mounts%n", binary.product(), binary.version(), mounts.size());
        System.out.printf("    Reseat%s: %s%n", scopes ? ", global" : "", figures(reseat));
        compare(reseat, "the CLI", cli);
        compare(reseat, "curl", curl);
        if (scopes) {
            compareScopes(nodeByNode, reseat);
        }
    }

    private void compareScopes(List<Move> nodeByNode, List<Move> global) {
        if (nodeByNode.getFirst().reloads()
                != global.getFirst().reloads() * cluster.nodes().size()) {
            throw new IllegalStateException("node by node, not every node got each reload");
        }
        System.out.printf(
                "    Reseat, node by node: %s; ratio to global in the same round %s%n",
                figures(nodeByNode), ratio(nodeByNode, global));
    }

    private static String figures(List<Move> moves) {
        return "%s ms; whole command %s ms, %s requests"
                .formatted(
                        range(moves, Move::working, 0),
                        range(moves, Move::whole, 0),
                        range(moves, Move::requests, 0));
    }

    private static String ratio(List<Move> moves, List<Move> others) {
        List<Integer> rounds = IntStream.range(0, ROUNDS).boxed().toList();
        return range(rounds, i -> moves.get(i).working() / others.get(i).working(), 2);
    }

    private static void compare(List<Move> reseat, String sender, List<Move> script) {
        if (script.getFirst().reloads() != reseat.getFirst().reloads()) {
            throw new IllegalStateException("the script sends other reloads than Reseat");
        }

        System.out.printf(
                "    script that sends with %s: %s ms, ratio in the same round %s%n",
                sender, range(script, Move::working, 0), ratio(reseat, script));
    }

    private Move move(String script, List<String> batches) {
        versions = versions.reversed();
        ServerNode active = cluster.active();
        Map<String, String> environment =
                Map.of(
                        "CLI", binary.path().toString(),
                        "VAULT_ADDR", active.address().toString(),
                        "VAULT_TOKEN", cluster.rootToken(),
                        "NODES",
                                cluster.nodes().stream()
                                        .map(n -> n.address().toString())
                                        .collect(joining(" ")),
                        "BATCHES", String.join(" ", batches),
                        "TO", versions.getFirst().version(),
                        "DATA", active.pluginDirectory().resolveSibling("reseat").toString());
        List<Long> audited = cluster.nodes().stream().map(n -> n.audit().size()).toList();
        Instant begun = Instant.now();
        ToolRun run = ToolRun.of(List.of("sh", "-c", script), environment, Duration.ofMinutes(2));
        Instant ended = Instant.now();
        if (run.exit() != 0) {
            throw new IllegalStateException("a move failed: " + run.lastWords());
        }
        List<JsonNode> requests = new ArrayList<>();
        for (int n = 0; n < audited.size(); n++) {
            requests.addAll(cluster.nodes().get(n).audit().requestsSince(audited.get(n), ""));
        }
        Instant first =
                requests.stream()
                        .map(r -> Instant.parse(r.path("time").asString()))
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
        return new Move(
                Duration.between(begun, ended).toMillis(),
                Duration.between(first, run.out().isBlank() ? ended : verdictAt(run)).toMillis(),
                requests.size(),
                requests.stream()
                        .filter(r -> r.at("/request/path").asString().equals(RELOAD))
                        .count());
    }

    private static Instant verdictAt(ToolRun run) {
        JsonNode events = new JsonMapper().readTree(run.out()).path("events");
        return Instant.parse(events.get(events.size() - 1).path("at").asString());
    }

    private static <T> String range(List<T> all, ToDoubleFunction<T> value, int digits) {
        double[] sorted = all.stream().mapToDouble(value).sorted().toArray();
        String number = "%." + digits + "f";
        return String.format(
                Locale.ROOT,
                number + " (" + number + " to " + number + ")",
                sorted[sorted.length / 2],
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
