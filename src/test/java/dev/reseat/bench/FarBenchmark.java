package dev.reseat.bench;

import dev.reseat.bench.FarSelection.Listener;
import dev.reseat.bench.FarSelection.Work;
import dev.reseat.bench.Moves.Timed;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerBinary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reseat behind a VPN, on three nodes with 12 mounts, beside scripts with the server's CLI that also check. Commands are timed from
/// their start to their end. Needs `packaging/image.sh` first.
///
/// `mvn -q test-compile exec:exec@benchmark -Dbench=Far -Dbench.only="250 tls status"`; [FarSelection] has the words.
public final class FarBenchmark {
    private static final String SCRIPT = "the script";
    private static final String GLOBAL = "Reseat, global";
    private static final String NODE_BY_NODE = "Reseat, node by node";
    private static final String STATUS =
            "exec target/image/bin/reseat status --check " + Moves.OPTIONS;

    /// Reads the three lists, and then asks all nodes at once about each mount, on one connection each.
    private static final String STATUS_BY_SCRIPT =
            Moves.ASK
                    + "{ "
                    + StatusBenchmark.PEER
                    + "; } > /dev/null || exit\n"
                    + """
                    for node in $NODES; do
                        ask -f --fail-early $(printf "$node/v1/%s/info " $MOUNTS) > /dev/null & asking="$asking $!"
                    done
                    for one in $asking; do wait $one || exit; done
                    """;

    /// The floor of a board: the nodes, then the mounts at all of them at once.
    private static final String BOARD_BY_CURL =
            Moves.ASK
                    + """
                    ask -f "$VAULT_ADDR/v1/sys/ha-status" > /dev/null || exit
                    for node in $NODES; do ask -f "$node/v1/sys/mounts" > /dev/null & asking="$asking $!"; done
                    for one in $asking; do wait $one || exit; done
                    """;

    private static final String RELOAD =
            "exec target/image/bin/reseat reload --mount $MOUNTS/ --yes $CONFIRM $SCOPE "
                    + Moves.OPTIONS;

    /// Notes when each node made the mount's backend, reloads it, and asks each node until it has a new one.
    private static final String RELOAD_BY_SCRIPT =
            Moves.ASK
                    + Moves.BY_CLI
                    + """
                    set -e
                    made() { ask "$1/v1/$MOUNTS/info" | grep -o '"backend_made":"[^"]*"'; }
                    before=$(for node in $NODES; do made $node; done)
                    printf '{"scope": "global", "mounts": "%s"}' "$MOUNTS" | send sys/plugins/reload/backend > /dev/null
                    for node in $NODES; do
                        until now=$(made $node) && ! echo "$before" | grep -qF "$now"; do sleep 0.02; done
                    done
                    """;

    private final RaftCluster cluster;
    private final Moves moves;
    private final WindowTimes window;

    private FarBenchmark(RaftCluster cluster, ServerBinary binary) {
        this.cluster = cluster;
        this.moves = new Moves(cluster, binary);
        this.window = new WindowTimes(cluster);
    }

    /// Prints the times of each work, with their ratios to the peer in the same round.
    public static void main(String[] args) {
        FarSelection selection = FarSelection.of(System.getProperty("bench.only", ""));
        for (Product product : selection.products()) {
            ServerBinary binary = ServerBinary.standard(product);
            for (Listener listener : selection.listeners()) {
                try (RaftCluster cluster =
                        listener == Listener.TLS
                                ? RaftCluster.relayedWithTls("bench-far", binary)
                                : RaftCluster.relayed("bench-far", binary)) {
                    new FarBenchmark(cluster, binary)
                            .measure(
                                    selection,
                                    "%s %s, %s"
                                            .formatted(
                                                    product,
                                                    binary.version(),
                                                    FarSelection.word(listener)));
                }
            }
        }
        System.exit(0);
    }

    private void measure(FarSelection selection, String title) {
        moves.mount(Moves.TWELVE);
        cluster.settled();
        // A user has a history, and an open window has loaded its classes.
        moves.time(Moves.ONLY_SCOPE + RELOAD, Moves.ONE);
        window.untilVerdict("m0", moves.other("m0"));
        for (Duration roundTrip : selection.roundTrips()) {
            System.out.printf("%s, round trip of %d ms%n", title, roundTrip.toMillis());
            for (Work work : selection.works()) {
                alignVersions();
                cluster.delay(roundTrip);
                print(work, rounds(work, selection.rounds(work)));
            }
        }
    }

    /// Takes the mount that moves alone back to the others' version, without delay.
    private void alignVersions() {
        cluster.delay(Duration.ZERO);
        if (!moves.running("m0").equals(moves.running("m1"))) {
            moves.time(Moves.BY_CLI + Moves.SCRIPT, Moves.ONE);
        }
    }

    /// Returns the milliseconds of each round, by who worked.
    private Map<String, List<Double>> rounds(Work work, int rounds) {
        Map<String, List<Double>> all = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            round(work)
                    .forEach(time ->
                            all.computeIfAbsent(time.who(), _ -> new ArrayList<>())
                                    .add(time.millis()));
        }
        return all;
    }

    private record Time(String who, double millis) {}

    /// The peer comes first.
    private List<Time> round(Work work) {
        return switch (work) {
            case STATUS ->
                    List.of(
                            new Time(SCRIPT, moves.time(STATUS_BY_SCRIPT, Moves.TWELVE).whole()),
                            new Time("Reseat", moves.time(STATUS, Moves.TWELVE).whole()));
            case BOARD -> board();
            case ALL -> change(Moves.BY_CLI + Moves.SCRIPT, Moves.RESEAT, Moves.TWELVE);
            case ONE -> change(Moves.BY_CLI + Moves.SCRIPT, Moves.RESEAT, Moves.ONE);
            case VERDICT ->
                    List.of(
                            new Time(
                                    SCRIPT,
                                    moves.time(Moves.BY_CLI + Moves.SCRIPT, Moves.ONE).whole()),
                            new Time("Reseat", window.untilVerdict("m0", moves.other("m0"))));
            case RELOAD -> change(RELOAD_BY_SCRIPT, RELOAD, Moves.ONE);
        };
    }

    private List<Time> board() {
        double floor = moves.time(BOARD_BY_CURL, Moves.TWELVE).whole();
        WindowTimes.Board board = window.untilBoard();
        return List.of(
                new Time("curl of the nodes and their mounts", floor),
                new Time("Reseat, nodes and mounts shown", board.shown()),
                new Time("Reseat, everything read", board.complete()));
    }

    private List<Time> change(String script, String reseat, List<String> batches) {
        Timed peer = moves.time(script, batches);
        boolean scopes = cluster.product() == Product.OPENBAO;
        Timed global = moves.time((scopes ? Moves.GLOBAL : Moves.ONLY_SCOPE) + reseat, batches);
        Moves.requireSameReloads(global, peer);
        if (!scopes) {
            return List.of(new Time(SCRIPT, peer.whole()), new Time("Reseat", global.whole()));
        }
        Timed nodeByNode = moves.time(Moves.NODE_BY_NODE + reseat, batches);
        moves.requireEveryNode(nodeByNode, global);
        return List.of(
                new Time(SCRIPT, peer.whole()),
                new Time(GLOBAL, global.whole()),
                new Time(NODE_BY_NODE, nodeByNode.whole()));
    }

    private static void print(Work work, Map<String, List<Double>> times) {
        System.out.printf("    %s%n", work.title());
        List<Double> peer = times.values().iterator().next();
        times.forEach((who, rounds) ->
                System.out.printf(
                        "        %s: %s ms, ratio %s%n",
                        who,
                        Figures.range(rounds, Double::doubleValue, 0),
                        Figures.ratio(rounds, peer, Double::doubleValue)));
        List<Double> global = times.get(GLOBAL);
        List<Double> nodeByNode = times.get(NODE_BY_NODE);
        if (global != null && nodeByNode != null) {
            System.out.printf(
                    "        node by node to global: ratio %s%n",
                    Figures.ratio(nodeByNode, global, Double::doubleValue));
        }
    }
}
