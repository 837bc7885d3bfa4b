package dev.reseat.bench;

import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.TestAuthority;
import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The packaged `reseat status --json`, beside the three lists of `bao` in the same run. Needs `packaging/image.sh` first.
public final class StatusBenchmark {
    private static final int ROUNDS = 9;
    private static final String RESEAT = "target/image/bin/reseat status --json --data \"$DATA\"";

    /// The three lists.
    static final String PEER =
            "\"$CLI\" secrets list && \"$CLI\" auth list && \"$CLI\" plugin list";

    private StatusBenchmark() {}

    /// Measures a new server, and again after filling it, without and with TLS.
    ///
    /// @param args the number of mounts; 14000 without
    public static void main(String[] args) throws Exception {
        int count = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "bench-status");
        TestAuthority authority = TestAuthority.in(folder);
        try (DevServer server =
                DevServer.startWithTls(
                        "bench-status", authority.sign("server", "-1d", 5, "ip:127.0.0.1"))) {
            Map<String, String> plain =
                    Map.of(
                            "CLI", BaoBinary.standard().path().toString(),
                            "BAO_ADDR", server.node().address().toString(),
                            "BAO_TOKEN", server.rootToken(),
                            "DATA", folder.resolve("reseat").toString());
            Map<String, String> tls = new HashMap<>(plain);
            tls.put("BAO_ADDR", server.tls(0).toString());
            tls.put("BAO_CACERT", authority.certificate().toString());
            // A user has a history, which each command opens.
            run(plain, "target/image/bin/reseat reload --mount secret/ --yes --data \"$DATA\"");
            measure("a new server", plain);
            measure("a new server, TLS", tls);
            ManyMounts.make(server.api(), count);
            measure(count + " mounts", plain);
            measure(count + " mounts, TLS", tls);
        }
    }

    private static void measure(String title, Map<String, String> environment) throws Exception {
        List<Used> peer = new ArrayList<>();
        List<Used> reseat = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            peer.add(run(environment, PEER));
            reseat.add(run(environment, "exec " + RESEAT));
        }
        System.out.printf(
                "%s: bao %s ms, reseat %s ms and %d MB, ratio in the same round %s%n",
                title,
                Figures.range(peer, Used::millis, 0),
                Figures.range(reseat, Used::millis, 0),
                reseat.stream().mapToLong(Used::kilobytes).max().orElseThrow() / 1024,
                Figures.ratio(reseat, peer, Used::millis));
    }

    /// @param kilobytes the peak of resident memory
    private record Used(double millis, long kilobytes) {}

    private static Used run(Map<String, String> environment, String command) throws Exception {
        ProcessBuilder builder =
                TestProcess.builder("sh", "-c", command)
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
