package dev.reseat.truth;

import java.util.stream.LongStream;

/// Plays seeded scenarios on a real cluster and prints how far Reseat's words hold.
///
/// `mvn -q test-compile exec:exec@truth -Dtruth.args="2.7.2 1 100"` plays the seeds 1 to 100 on
/// OpenBao 2.7.2, and `vault-2.0.1` on HashiCorp Vault. That leaves a file with which the next start needs no Maven:
/// `java @target/truth/again 2.7.2 101 200`.
public final class Proof {
    private Proof() {}

    /// Plays and prints; ends normally whatever the figures are.
    ///
    /// @param args version, first seed, last seed, and `forwards` to go through kubectl; all may come as one argument
    public static void main(String[] args) {
        String[] words = String.join(" ", args).strip().split("\\s+", -1);
        boolean forwards = words.length == 4 && words[3].equals("forwards");
        if (words.length != 3 && !forwards) {
            throw new IllegalArgumentException(
                    "say version, first seed, last seed: 2.7.2 1 100 [forwards]");
        }
        Report.writeAgain();
        long[] seeds =
                LongStream.rangeClosed(Long.parseLong(words[1]), Long.parseLong(words[2]))
                        .toArray();
        System.out.println(play(words[0], forwards, seeds));
    }

    /// Plays seeds one after the other, on one cluster as far as that stays whole.
    static Summary play(String version, long... seeds) {
        return play(version, false, seeds);
    }

    private static Summary play(String version, boolean forwards, long... seeds) {
        Summary summary = new Summary();
        try (Laboratory laboratory = Laboratory.start(version, forwards)) {
            for (long seed : seeds) {
                play(laboratory, Scenario.of(seed, laboratory.product()), summary);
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
