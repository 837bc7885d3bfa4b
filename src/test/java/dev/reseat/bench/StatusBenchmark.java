package dev.reseat.bench;

import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The packaged `reseat status --json`, beside the three lists of `bao` in the same run. Needs `packaging/image.sh` first.
public final class StatusBenchmark {
    private static final int ROUNDS = 9;
    private static final String RESEAT = "target/image/bin/reseat status --json --data \"$DATA\"";
    private static final String PEER =
            "\"$BAO\" secrets list && \"$BAO\" auth list && \"$BAO\" plugin list";

    private StatusBenchmark() {}

    /// Measures a new server, and again after filling it.
    ///
    /// @param args the number of mounts; 14000 without
    public static void main(String[] args) throws Exception {
        int count = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        try (DevServer server = DevServer.start("bench-status")) {
            Map<String, String> environment =
                    Map.of(
                            "BAO", BaoBinary.standard().path().toString(),
                            "BAO_ADDR", server.node().address().toString(),
                            "BAO_TOKEN", server.rootToken(),
                            "DATA",
                                    server.node()
                                            .pluginDirectory()
                                            .resolveSibling("reseat")
                                            .toString());
            // A user has a history, which each command opens.
            run(
                    environment,
                    "target/image/bin/reseat reload --mount secret/ --yes --data \"$DATA\"");
            measure("a new server", environment);
            ManyMounts.make(server.api(), count);
            measure(count + " mounts", environment);
        }
    }

    private static void measure(String title, Map<String, String> environment) throws Exception {
        List<Used> peer = new ArrayList<>();
        List<Used> reseat = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            peer.add(run(environment, PEER));
            reseat.add(run(environment, "exec " + RESEAT));
        }
        double[] ratios =
                IntStream.range(0, ROUNDS)
                        .mapToDouble(i -> reseat.get(i).millis() / peer.get(i).millis())
                        .sorted()
                        .toArray();
        System.out.printf(
                "%s: bao %.0f ms, reseat %.0f ms and %d MB, ratio in the same round %.2f (%.2f to %.2f)%n",
                title,
                median(peer),
                median(reseat),
                reseat.stream().mapToLong(Used::kilobytes).max().orElseThrow() / 1024,
                ratios[ROUNDS / 2],
                ratios[0],
                ratios[ROUNDS - 1]);
    }

    private static double median(List<Used> all) {
        return all.stream().mapToDouble(Used::millis).sorted().toArray()[ROUNDS / 2];
    }

    /// @param kilobytes the peak of resident memory
    private record Used(double millis, long kilobytes) {}

    private static Used run(Map<String, String> environment, String command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("VAULT_") || name.startsWith("BAO_"));
        builder.environment().putAll(environment);
        long began = System.nanoTime();
        Process process = builder.start();
        long peak = 0;
        while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peak(process.pid()));
        }
        if (process.exitValue() != 0) {
            throw new IllegalStateException(command + " ended with " + process.exitValue());
        }
        return new Used((System.nanoTime() - began) / 1e6, peak);
    }

    private static long peak(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException _) {
            // It has ended.
            return 0;
        }
    }
}
