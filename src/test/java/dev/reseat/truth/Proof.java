package dev.reseat.truth;

import dev.reseat.servers.RaftCluster;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Plays seeded scenarios on a real cluster and prints how far Reseat's words hold.
///
/// `mvn -q test-compile exec:exec@truth -Dtruth.args="2.7.2 1 100"` plays the seeds 1 to 100 on
/// OpenBao 2.7.2, and `vault-2.0.1` on HashiCorp Vault. That leaves a file with which the next start needs no Maven:
/// `java @target/truth/again 2.7.2 101 200`.
public final class Proof {
    private Proof() {}

    /// Plays and prints; ends normally whatever the figures are.
    ///
    /// @param args version, first seed, last seed, `forwards` to go through kubectl, `logs` for restarts that only
    ///     logs can verify, and `listeners` for standbys that forward plain requests; all may come as one argument
    public static void main(String[] args) {
        String[] words = String.join(" ", args).strip().split("\\s+", -1);
        List<String> options = Stream.of(words).skip(3).toList();
        if (words.length < 3 || !List.of("forwards", "logs", "listeners").containsAll(options)) {
            throw new IllegalArgumentException(
                    "say version, first seed, last seed: 2.7.2 1 100 [forwards] [logs] [listeners]");
        }
        Report.writeAgain();
        long[] seeds =
                LongStream.rangeClosed(Long.parseLong(words[1]), Long.parseLong(words[2]))
                        .toArray();
        long[] connections = options.isEmpty() ? seeds : new long[0];
        System.out.println(play(words[0], options, seeds, connections));
    }

    /// Plays seeds one after the other, on one cluster as far as that stays whole.
    ///
    /// @param connections the seeds whose [ConnectionScenario] follows
    static Summary play(String version, long[] seeds, long... connections) {
        return play(version, List.of(), seeds, connections);
    }

    private static Summary play(
            String version, List<String> options, long[] seeds, long[] connections) {
        boolean forwards = options.contains("forwards");
        boolean logs = options.contains("logs");
        String more = options.contains("listeners") ? RaftCluster.FORWARD_PLAIN_REQUESTS : "";
        Summary summary = new Summary();
        try (Laboratory laboratory = Laboratory.start(version, forwards, logs, more)) {
            for (long seed : seeds) {
                Scenario scenario = Scenario.of(seed, laboratory.product());
                play(laboratory, logs ? scenario.unchanged() : scenario, summary);
                if (logs) {
                    BuiltinRound.play(laboratory, seed, summary);
                }
            }
            for (long seed : connections) {
                ConnectionScenario.of(seed, laboratory.product())
                        .ifPresent(scenario -> ConnectionRound.play(laboratory, scenario, summary));
            }
        }
        return summary;
    }

    private static void play(Laboratory laboratory, Scenario scenario, Summary summary) {
        try {
            Played played = Player.play(laboratory, scenario);
            Report report = new Report(played, Judgement.of(played));
            summary.add(report);
            report.write();
            System.out.println(report.lines());
        } catch (RuntimeException | AssertionError e) {
            String why =
                    "%4d  %s  %s | %s | could not be played: %s"
                            .formatted(
                                    scenario.seed(),
                                    laboratory.version(),
                                    scenario.label(scenario.scope()),
                                    scenario.fault().label(),
                                    e);
            summary.addBroken(why);
            System.out.println(why);
        }
    }
}
