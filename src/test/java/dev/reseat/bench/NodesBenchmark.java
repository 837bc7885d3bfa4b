package dev.reseat.bench;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.TestProcess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/// Reading what every node of a real cluster runs, beside `curl` of the same lists from all nodes at once.
public final class NodesBenchmark {
    private static final int EXTERNAL = 30;
    private static final int ROUNDS = 7;

    private NodesBenchmark() {}

    /// Fills a cluster of three nodes and measures.
    ///
    /// @param args the number of builtin mounts; 14000 without
    public static void main(String[] args) throws Exception {
        int count = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        try (RaftCluster cluster = RaftCluster.start("bench-nodes")) {
            PluginFile plugin = LabPlugins.engine("v1.0.0");
            cluster.install(plugin);
            for (int i = 0; i < EXTERNAL; i++) {
                cluster.setUp().mount("external-" + i, plugin);
            }
            ManyMounts.make(cluster.api(), count);
            measure(cluster);
        }
        System.exit(0);
    }

    private static void measure(RaftCluster cluster) throws Exception {
        List<double[]> rounds = new ArrayList<>();
        try (Operator operator = Operator.at(cluster)) {
            operator.read();
            for (int i = 0; i < ROUNDS; i++) {
                double lists = time(() -> curls(cluster));
                double nodes = time(() -> operator.cluster().readExternalMounts());
                operator.cluster().clearCaches();
                double everything = time(operator::read);
                double usual = time(operator::read);
                rounds.add(new double[] {lists, nodes, everything, usual});
            }
        }
        String[] names = {
            "curl of the lists of all nodes at once",
            "what every node runs",
            "a refresh that reads and probes every node",
            "the next refresh"
        };
        double floor = median(rounds, 0);
        for (int i = 0; i < names.length; i++) {
            double ms = median(rounds, i);
            System.out.printf(
                    Locale.ROOT, "%-45s %6.0f ms  %.2f of curl%n", names[i], ms, ms / floor);
        }
    }

    private static Object curls(RaftCluster cluster) throws Exception {
        List<Process> running = new ArrayList<>();
        for (ServerNode node : cluster.nodes()) {
            running.add(
                    TestProcess.builder(
                                    "curl",
                                    "-s",
                                    "-o",
                                    "/dev/null",
                                    "-H",
                                    "X-Vault-Token: " + cluster.rootToken(),
                                    node.address() + "/v1/sys/mounts")
                            .start());
        }
        for (Process p : running) {
            p.waitFor();
        }
        return running;
    }

    private static double time(Callable<?> work) throws Exception {
        long start = System.nanoTime();
        work.call();
        return (System.nanoTime() - start) / 1e6;
    }

    private static double median(List<double[]> rounds, int column) {
        double[] sorted = rounds.stream().mapToDouble(r -> r[column]).toArray();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
