package dev.reseat.bench;

import static java.util.stream.Collectors.joining;

import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ToolRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Moves mounts between two versions with shell scripts, at the addresses that the nodes announce, and times that.
final class Moves {
    /// Batches, each with its mounts between commas.
    static final List<String> ONE = List.of("m0");

    /// The careful pace: a canary, five, and the rest.
    static final List<String> TWELVE = List.of("m0", names(1, 6), names(6, 12));

    static final String ASK = "ask() { curl -sL -H \"X-Vault-Token: $VAULT_TOKEN\" \"$@\"; }\n";

    /// The options that each command of Reseat needs.
    static final String OPTIONS = "$(printf -- '--trust-node %s ' $NODES) --json --data \"$DATA\"";

    /// Follows one of the scopes.
    static final String RESEAT =
            "exec target/image/bin/reseat reload $(printf -- '--mount %s/ ' $MOUNTS) --to \"$TO\" --yes $CONFIRM $SCOPE "
                    + OPTIONS;

    static final String GLOBAL = "SCOPE='--scope global'\n";
    static final String NODE_BY_NODE = "SCOPE='--scope node-by-node'\n";
    static final String ONLY_SCOPE = "SCOPE=\n";

    /// Lists the mounts, sends the same requests, and asks each node about each mount until it answers with the new build.
    /// Follows one of the senders.
    static final String SCRIPT =
            ASK
                    + """
                    set -e
                    "$CLI" secrets list > /dev/null
                    for mount in $MOUNTS; do
                        printf '{"plugin_version": "%s"}' "$TO" | send "sys/mounts/$mount/tune" > /dev/null
                    done
                    for batch in $BATCHES; do
                        printf '{"scope": "global", "mounts": "%s"}' "$batch" | send sys/plugins/reload/backend > /dev/null
                        for node in $NODES; do for mount in $(echo $batch | tr , ' '); do
                            until ask "$node/v1/$mount/info" | grep -q "$TO"; do sleep 0.02; done
                        done; done
                    done
                    """;

    static final String BY_CLI = "send() { \"$CLI\" write \"$1\" -; }\n";
    static final String BY_CURL = "send() { ask -f -d @- \"$VAULT_ADDR/v1/$1\"; }\n";

    private static final String RELOAD = "sys/plugins/reload/backend";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final RaftCluster cluster;
    private final ServerBinary binary;
    private final List<PluginFile> versions =
            List.of(LabPlugins.engine("v1.0.0"), LabPlugins.engine("v1.1.0"));

    /// One run of a script.
    ///
    /// @param whole milliseconds from the start of the process to its end
    /// @param working milliseconds from its first audited request to the verdict, or to its end if it has none
    /// @param requests those in the audit files of all nodes
    record Timed(double whole, double working, int requests, long reloads) {}

    Moves(RaftCluster cluster, ServerBinary binary) {
        this.cluster = cluster;
        this.binary = binary;
        versions.forEach(cluster::install);
    }

    private static String names(int first, int end) {
        return IntStream.range(first, end).mapToObj(i -> "m" + i).collect(joining(","));
    }

    static List<String> mounts(List<String> batches) {
        return List.of(String.join(",", batches).split(",", -1));
    }

    /// Creates the mounts that are missing, on the version that the first one runs.
    void mount(List<String> batches) {
        JsonNode table = cluster.api().get("sys/mounts").data();
        List<String> mounts = mounts(batches);
        PluginFile version =
                table.has(mounts.getFirst() + "/")
                        ? running(mounts.getFirst())
                        : versions.getFirst();
        mounts.stream().filter(m -> !table.has(m + "/")).forEach(m -> cluster.mount(m, version));
    }

    PluginFile running(String mount) {
        String version = cluster.setUp().info(mount).version();
        return versions.stream().filter(v -> v.version().equals(version)).findFirst().orElseThrow();
    }

    /// Returns the version that a mount doesn't run.
    String other(String mount) {
        return versions.get(1 - versions.indexOf(running(mount))).version();
    }

    /// Runs a script with the variables that it may need. `TO` is the version that the first mount doesn't run.
    Timed time(String script, List<String> batches) {
        Map<String, String> environment = environment(batches);
        List<Long> audited = cluster.nodes().stream().map(n -> n.audit().size()).toList();
        Instant begun = Instant.now();
        ToolRun run = ToolRun.of(List.of("sh", "-c", script), environment, LIMIT);
        Instant ended = Instant.now();
        if (run.exit() != 0) {
            throw new IllegalStateException("a script failed: " + run.lastWords());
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
        return new Timed(
                Duration.between(begun, ended).toMillis(),
                Duration.between(first, verdictAt(run, ended)).toMillis(),
                requests.size(),
                requests.stream()
                        .filter(r -> r.at("/request/path").asString().equals(RELOAD))
                        .count());
    }

    private Map<String, String> environment(List<String> batches) {
        ServerNode active = cluster.active();
        Map<String, String> environment = new HashMap<>();
        environment.put("CLI", binary.path().toString());
        environment.put("VAULT_ADDR", active.announced().toString());
        environment.put("VAULT_TOKEN", cluster.rootToken());
        environment.put(
                "NODES",
                cluster.nodes().stream().map(n -> n.announced().toString()).collect(joining(" ")));
        environment.put("BATCHES", String.join(" ", batches));
        environment.put("MOUNTS", String.join(" ", mounts(batches)));
        environment.put("TO", other(mounts(batches).getFirst()));
        environment.put("DATA", active.pluginDirectory().resolveSibling("reseat").toString());
        if (active.announced().getScheme().equals("https")) {
            // With TLS, Reseat takes a new connection for production.
            environment.put("CONFIRM", "--confirm " + active.announced().getHost());
            environment.put("VAULT_CACERT", NodeCertificate.authority().toString());
            environment.put("CURL_CA_BUNDLE", NodeCertificate.authority().toString());
        }
        return environment;
    }

    private static Instant verdictAt(ToolRun run, Instant ended) {
        JsonNode events = new JsonMapper().readTree(run.out()).path("events");
        return events.isEmpty()
                ? ended
                : Instant.parse(events.get(events.size() - 1).path("at").asString());
    }

    /// Fails unless each node got as many reloads node by node as the active one got with the global scope.
    void requireEveryNode(Timed nodeByNode, Timed global) {
        if (nodeByNode.reloads() != global.reloads() * cluster.nodes().size()) {
            throw new IllegalStateException("node by node, not every node got each reload");
        }
    }

    static void requireSameReloads(Timed reseat, Timed script) {
        if (script.reloads() != reseat.reloads()) {
            throw new IllegalStateException("the script sends other reloads than Reseat");
        }
    }
}
