package dev.reseat.bench;

import dev.reseat.servers.DevServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Times the packaged `reseat` and a script in turn, from start to end, on one server.
final class Commands {
    private static final int ROUNDS = 9;

    private final DevServer server;
    private final Map<String, String> environment = new HashMap<>();

    /// @param kilobytes the peak of resident memory
    /// @param requests those in the audit file
    private record Used(double millis, long kilobytes, int requests) {}

    Commands(DevServer server, ServerBinary binary) {
        this.server = server;
        environment.put("CLI", binary.path().toString());
        environment.put("VAULT_ADDR", server.node().address().toString());
        environment.put("VAULT_TOKEN", server.rootToken());
        environment.put(
                "DATA", server.node().pluginDirectory().resolveSibling("reseat").toString());
    }

    /// Returns the script that runs Reseat with these arguments.
    static String reseat(String arguments) {
        return "exec target/image/bin/reseat " + arguments + " --data \"$DATA\"";
    }

    /// Sets a variable for the later commands.
    Commands with(String name, Object value) {
        environment.put(name, value.toString());
        return this;
    }

    /// Records a reload, because a user has a history, which each command opens.
    void startHistory() throws Exception {
        run(reseat("reload --mount secret/ --yes"), 0);
    }

    /// Prints the times of both scripts, and their ratio.
    void compare(String title, String reseat, String peer) throws Exception {
        compare(title, reseat, 0, peer);
    }

    /// @param exitCode the one that Reseat must end with
    void compare(String title, String reseat, int exitCode, String peer) throws Exception {
        List<Used> byPeer = new ArrayList<>();
        List<Used> byReseat = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            byPeer.add(run(peer, 0));
            byReseat.add(run(reseat, exitCode));
        }
        System.out.printf(
                "%s: Reseat %s ms, %d MB, %s requests; script %s ms, %s requests; ratio in the same round %s%n",
                title,
                Figures.range(byReseat, Used::millis, 0),
                byReseat.stream().mapToLong(Used::kilobytes).max().orElseThrow() / 1024,
                Figures.range(byReseat, Used::requests, 0),
                Figures.range(byPeer, Used::millis, 0),
                Figures.range(byPeer, Used::requests, 0),
                Figures.ratio(byReseat, byPeer, Used::millis));
    }

    private Used run(String command, int exitCode) throws Exception {
        ProcessBuilder builder =
                TestProcess.builder("sh", "-c", command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("VAULT_") || name.startsWith("BAO_"));
        builder.environment().putAll(environment);
        long audited = server.node().audit().size();
        long began = System.nanoTime();
        Process process = builder.start();
        long peak = 0;
        while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peak(process.pid()));
        }
        double millis = (System.nanoTime() - began) / 1e6;
        if (process.exitValue() != exitCode) {
            throw new IllegalStateException(command + " ended with " + process.exitValue());
        }
        return new Used(millis, peak, server.node().audit().requestsSince(audited, "").size());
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
