package dev.reseat.bench;

import dev.reseat.bench.Moves.Timed;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerBinary;
import java.util.ArrayList;
import java.util.List;

/// A healthy move on three nodes with the packaged `reseat`, beside a script that does the least, and sends with the
/// server's CLI or with `curl`. On OpenBao it measures both scopes that reach all nodes. Needs `packaging/image.sh` first.
public final class ReloadBenchmark {
    private static final int ROUNDS = 5;

    private ReloadBenchmark() {}

    /// Measures both servers.
    public static void main(String[] args) {
        for (Product product : Product.values()) {
            ServerBinary binary = ServerBinary.standard(product);
            try (RaftCluster cluster = RaftCluster.start("bench-reload", binary, "")) {
                Moves moves = new Moves(cluster, binary);
                measure(moves, binary, Moves.ONE);
                measure(moves, binary, Moves.TWELVE);
            }
        }
        System.exit(0);
    }

    private static void measure(Moves moves, ServerBinary binary, List<String> batches) {
        moves.mount(batches);
        List<Timed> cli = new ArrayList<>();
        List<Timed> curl = new ArrayList<>();
        List<Timed> reseat = new ArrayList<>();
        List<Timed> nodeByNode = new ArrayList<>();
        boolean scopes = binary.product() == Product.OPENBAO;
        for (int round = 0; round < ROUNDS; round++) {
            cli.add(moves.time(Moves.BY_CLI + Moves.SCRIPT, batches));
            curl.add(moves.time(Moves.BY_CURL + Moves.SCRIPT, batches));
            reseat.add(
                    moves.time((scopes ? Moves.GLOBAL : Moves.ONLY_SCOPE) + Moves.RESEAT, batches));
            if (scopes) {
                nodeByNode.add(moves.time(Moves.NODE_BY_NODE + Moves.RESEAT, batches));
            }
        }
        System.out.printf(
                "%s %s, %d mounts%n",
                binary.product(), binary.version(), Moves.mounts(batches).size());
        System.out.printf("    Reseat%s: %s%n", scopes ? ", global" : "", figures(reseat));
        compare(reseat, "the CLI", cli);
        compare(reseat, "curl", curl);
        if (scopes) {
            moves.requireEveryNode(nodeByNode.getFirst(), reseat.getFirst());
            System.out.printf(
                    "    Reseat, node by node: %s; ratio to global in the same round %s%n",
                    figures(nodeByNode), Figures.ratio(nodeByNode, reseat, Timed::working));
        }
    }

    private static String figures(List<Timed> moves) {
        return "%s ms; whole command %s ms, %s requests"
                .formatted(
                        Figures.range(moves, Timed::working, 0),
                        Figures.range(moves, Timed::whole, 0),
                        Figures.range(moves, Timed::requests, 0));
    }

    private static void compare(List<Timed> reseat, String sender, List<Timed> script) {
        Moves.requireSameReloads(reseat.getFirst(), script.getFirst());
        System.out.printf(
                "    script that sends with %s: %s ms, ratio in the same round %s%n",
                sender,
                Figures.range(script, Timed::working, 0),
                Figures.ratio(reseat, script, Timed::working));
    }
}
