package dev.reseat.truth;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.session.Scope;
import dev.reseat.truth.Truth.Spot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Tells what happened in one run: one line, its disagreements, and all details in a file.
record Report(Played played, Judgement judgement) {
    static final Path FOLDER = Path.of("target", "truth");

    /// One line, and one more for each disagreement.
    String lines() {
        StringBuilder lines = new StringBuilder(line());
        if (!played.settled().crashed().isEmpty()) {
            lines.append("\n    crashed: ").append(played.settled().crashed());
        }
        if (!played.advice().taken().isEmpty()) {
            lines.append("\n    followed: ").append(String.join(", ", played.advice().taken()));
        }
        judgement.disagreements().forEach(p -> lines.append("\n    ").append(p));
        judgement.limits().forEach(l -> lines.append("\n    limit: ").append(l.label()));
        if (judgement.outcome() != Outcome.RIGHT) {
            lines.append("\n    all of it: ").append(file());
        }
        return lines.toString();
    }

    private String line() {
        Scenario scenario = played.scenario();
        String word = played.run().verdict().map(v -> v.word().label()).orElse("not sendable");

        return "%4d  %s  %s | %s | %s%s | %s | %.1f s | %s"
                .formatted(
                        scenario.seed(),
                        played.version(),
                        scenario.label(),
                        Scope.of(played.plan().choice()).label(),
                        scenario.fault().label(),
                        played.where().isEmpty() ? "" : " (" + played.where() + ")",
                        word,
                        played.seconds(),
                        judgement.outcome().label());
    }

    private Path file() {
        return FOLDER.resolve(played.version() + "-seed-" + played.scenario().seed() + ".txt");
    }

    /// Writes the arguments that start [Proof] without Maven.
    static void writeAgain() {
        String classPath = System.getProperty("java.class.path");
        write(FOLDER.resolve("again"), "-cp \"" + classPath + "\" " + Proof.class.getName() + "\n");
    }

    /// Writes all that is known of the run to its file.
    void write() {
        write(file(), whole());
    }

    /// Creates an empty folder for a history.
    static Path newHistory() {
        try {
            return Files.createTempDirectory(Files.createDirectories(FOLDER), "history");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Path file, String text) {
        try {
            Files.createDirectories(FOLDER);
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String whole() {
        StringBuilder whole = new StringBuilder(lines()).append("\n\n");
        whole.append(played.advice().printed());
        whole.append("active: ").append(played.active()).append(", nodes: ").append(played.nodes());
        whole.append("\nchecks:\n");
        played.plan().checks().forEach(c -> whole.append("  ").append(c).append('\n'));
        whole.append("interrupted: ").append(played.plan().interrupted()).append("\nsteps:\n");
        played.plan()
                .steps()
                .forEach(s ->
                        whole.append(
                                "  %s\n    %s\n"
                                        .formatted(s, played.run().steps().get(s.number()))));
        played.run()
                .verdict()
                .ifPresent(v ->
                        whole.append(
                                "verdict: %s: %s %s\n"
                                        .formatted(v.word(), v.sentence(), v.beside())));
        whole.append("set: ").append(played.set()).append('\n');
        whole.append("outside: ").append(played.run().otherMounts()).append("\n\n");
        whole.append(
                "truth: before (%s)\n  at the verdict (%s)\n  settled (%s)\n\n"
                        .formatted(
                                played.before().at(), played.atOnce().at(), played.settled().at()));
        played.settled().all().keySet().forEach(spot -> whole.append(spot(spot)));
        whole.append("\nevents:\n");
        for (ReloadEvent event : played.events()) {
            whole.append("  ").append(event).append('\n');
        }
        return whole.toString();
    }

    private String spot(Spot spot) {
        return "%s%s\n  said   %s\n  before %s\n  then   %s\n  later  %s\n"
                .formatted(
                        spot,
                        tuned(spot),
                        said(spot),
                        played.before().at(spot),
                        played.atOnce().at(spot),
                        played.settled().at(spot));
    }

    private String tuned(Spot spot) {
        return played.scenario().mounts().stream()
                .filter(m -> m.location().equals(spot.mount()))
                .map(m -> " (" + m.plugin() + " " + m.running() + ", next " + m.next() + ")")
                .findFirst()
                .orElse("");
    }

    private String said(Spot spot) {
        for (int mount = 0; mount < played.plan().mounts().size(); mount++) {
            for (int node = 0; node < played.plan().nodes().size(); node++) {
                if (Objects.equals(spot, played.spot(mount, node))) {
                    return played.run().cells().at(mount, node).state().toString();
                }
            }
        }
        return "no cell";
    }
}
