package dev.reseat.bench;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.PodCluster;
import dev.reseat.servers.TestProcess;
import dev.reseat.servers.UserPrograms;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/// Compares the time from *Sign in* to all nodes with three forwards by hand and `curl`, on the same pods and in turns.
///
/// `mvn -q test-compile exec:exec@benchmark -Dbench=Forwards`
public final class ForwardsBenchmark {
    /// Opens a forward to each pod and reads its health and its mounts. `$1` is `;` for one after the other, `&` for all at once.
    private static final String BY_HAND =
            """
            node() {
                coproc exec kubectl port-forward "pod/$1" :8200
                read -r _ _ address _ <&"${COPROC[0]}"
                curl -sS --cacert "$CA" -H "X-Vault-Token: $TOKEN" -o /dev/null -o /dev/null \\
                    "https://$address/v1/sys/health" "https://$address/v1/sys/mounts" && echo read
                kill "$COPROC_PID"
            }
            eval "(node vault-0) $1 (node vault-1) $1 (node vault-2) $1 wait"
            """;

    private static final int ROUNDS = 9;

    private ForwardsBenchmark() {}

    /// Prints the milliseconds of each round, and the medians.
    public static void main(String[] none) throws IOException {
        List<Long> reseat = new ArrayList<>();
        List<Long> inTurn = new ArrayList<>();
        List<Long> atOnce = new ArrayList<>();
        try (PodCluster pods = PodCluster.start("benchmark", BaoBinary.standard())) {
            pods.raft().settled();
            // Fills kubectl's cache of the API, which every user has.
            var _ = byHand(pods, "&");
            for (int round = ROUNDS; round > 0; round--) {
                reseat.add(withReseat(pods));
                inTurn.add(byHand(pods, ";"));
                atOnce.add(byHand(pods, "&"));
            }
        }
        print("Reseat", reseat, reseat);
        print("by hand, one after the other", inTurn, reseat);
        print("by a script, all at once", atOnce, reseat);
    }

    private static void print(String name, List<Long> times, List<Long> reseat) {
        System.out.printf(
                Locale.ROOT,
                "%s: median %d ms, Reseat takes %.2f times that, %s%n",
                name,
                median(times),
                1.0 * median(reseat) / median(times),
                times);
    }

    private static long median(List<Long> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    private static long withReseat(PodCluster pods) {
        pods.api().user().awaitNoneRunning();
        AtomicLong shown = new AtomicLong(-1);
        long begun = System.nanoTime();
        try (Operator operator =
                Operator.through(pods.api().user(), pods.server(), pods.raft().rootToken())) {
            operator.cluster()
                    .read(snapshot -> {
                        if (showsAll(snapshot)) {
                            shown.compareAndSet(-1, millisSince(begun));
                        }
                    });
        }
        if (shown.get() < 0) {
            throw new AssertionError("not all nodes were read");
        }
        return shown.get();
    }

    static boolean showsAll(ClusterSnapshot snapshot) {
        return snapshot.secrets().known().isPresent()
                && snapshot.nodes().known().orElse(List.of()).stream()
                                .filter(node -> node.seal() == SealStatus.UNSEALED)
                                .count()
                        == 3;
    }

    private static long byHand(PodCluster pods, String between) throws IOException {
        UserPrograms user = pods.api().user();
        user.awaitNoneRunning();
        ProcessBuilder builder =
                TestProcess.builder("bash", "-c", BY_HAND, "by-hand", between)
                        .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(user.environment());
        builder.environment().merge("PATH", ":/usr/bin:/bin", String::concat);
        builder.environment().put("CA", NodeCertificate.authority().toString());
        builder.environment().put("TOKEN", pods.raft().rootToken());
        long begun = System.nanoTime();
        String output =
                new String(
                        builder.start().getInputStream().readNBytes("read\n".length() * 3),
                        StandardCharsets.UTF_8);
        if (!output.equals("read\n".repeat(3))) {
            throw new AssertionError(output);
        }
        return millisSince(begun);
    }

    static long millisSince(long begun) {
        return (System.nanoTime() - begun) / 1_000_000;
    }
}
