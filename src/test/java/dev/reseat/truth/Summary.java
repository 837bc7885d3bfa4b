package dev.reseat.truth;

import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The outcomes of many runs, and the figures that show what they have covered.
final class Summary {
    private final Tally runs = new Tally("runs");
    private final Tally rounds = new Tally("rounds with connections, builtins or upgrades");
    private final List<Played> played = new ArrayList<>();
    private final List<ReloadRun> builtins = new ArrayList<>();

    Tally runs() {
        return runs;
    }

    /// Counts a [ConnectionRound], [BuiltinRound] or [UpgradeRound], and prints its lines.
    void addRound(long seed, List<String> problems, String lines) {
        addRound(seed, new Judgement(problems, Set.of()), lines);
    }

    void addRound(long seed, Judgement judgement, String lines) {
        rounds.add(seed, judgement, lines);
        System.out.println(lines);
    }

    void addBuiltin(ReloadRun run) {
        builtins.add(run);
    }

    void add(Report report) {
        played.add(report.played());
        runs.add(report.played().scenario().seed(), report.judgement(), report.lines());
    }

    /// Returns the lines of the runs and rounds with these outcomes.
    List<String> with(Outcome... outcomes) {
        return Stream.of(outcomes)
                .flatMap(o -> Stream.concat(runs.with(o).stream(), rounds.with(o).stream()))
                .toList();
    }

    boolean passes() {
        return with(Outcome.WRONG).isEmpty()
                && !(runs.lines().isEmpty() ? rounds : runs).with(Outcome.RIGHT).isEmpty();
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(runs.lines());
        lines.addAll(rounds.lines());
        lines.add(harm("default scope", p -> p.scenario().reach() == Reach.DEFAULT));
        lines.add(harm("named scope", p -> p.scenario().reach() != Reach.DEFAULT));
        lines.add(
                harm(Distance.FAR.label(), p -> Distance.of(p.scenario().seed()) == Distance.FAR));
        lines.add(
                "with a client: %d runs, %d writes; with a migration: %d runs"
                        .formatted(
                                count(p -> p.saved() > 0),
                                played.stream().mapToInt(Played::saved).sum(),
                                count(p -> p.scenario().migrates())));
        lines.add("after the advice: " + ends());
        lines.add(
                "cells left unknown: "
                        + share(
                                played.stream()
                                        .mapToLong(p -> p.run().cells().counts().unknown())
                                        .sum(),
                                played.stream()
                                        .mapToLong(p -> p.run().placedCells().count())
                                        .sum()));
        lines.add(
                verified(
                        "external",
                        played.stream()
                                .filter(p -> p.scenario().fault() instanceof Fault.None)
                                .map(Played::run)
                                .toList()));
        if (!builtins.isEmpty()) {
            lines.add(verified("builtin", builtins));
        }
        return String.join("\n", lines);
    }

    private String harm(String kind, Predicate<Played> of) {
        return "%s: %d runs, %d with a crashed node, %d with a lost quorum"
                .formatted(
                        kind,
                        count(of),
                        count(of.and(p -> !p.settled().crashed().isEmpty())),
                        count(of.and(p -> !p.settled().quorum())));
    }

    private long count(Predicate<Played> which) {
        return played.stream().filter(which).count();
    }

    private Map<String, Long> ends() {
        return played.stream()
                .map(p -> p.advice().taken())
                .filter(taken -> !taken.isEmpty())
                .collect(Collectors.groupingBy(List::getLast, TreeMap::new, Collectors.counting()));
    }

    /// Tells how many runs are verified, and how many cells at the node that was asked and at the others.
    private static String verified(String kind, List<ReloadRun> runs) {
        long[] cells = new long[2];
        long[] verified = new long[2];
        for (ReloadRun run : runs) {
            run.placedCells()
                    .forEach(p -> {
                        Step step = run.plan().steps().get(run.stepOf(p.place()));
                        int where = run.plan().askedNode(step) == p.place().node() ? 0 : 1;
                        cells[where]++;
                        verified[where] += p.cell().state() instanceof CellState.Verified ? 1 : 0;
                    });
        }
        long whole =
                runs.stream()
                        .flatMap(r -> r.verdict().stream())
                        .filter(v -> v.word() == Verdict.Word.VERIFIED)
                        .count();
        return "verified, %s without faults: runs %s, cells at the asked node %s, at other nodes %s"
                .formatted(
                        kind,
                        share(whole, runs.size()),
                        share(verified[0], cells[0]),
                        share(verified[1], cells[1]));
    }

    private static String share(long part, long whole) {
        return whole == 0
                ? "none"
                : "%.1f %% (%d of %d)".formatted(100.0 * part / whole, part, whole);
    }
}
