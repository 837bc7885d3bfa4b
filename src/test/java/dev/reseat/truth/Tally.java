package dev.reseat.truth;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Counts runs of one kind as right, wrong or not judged, and each limit by its name.
final class Tally {
    private final String kind;
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(long seed, Judgement judgement, String lines) {}

    Tally(String kind) {
        this.kind = kind;
    }

    /// @param lines tell what happened
    void add(long seed, Judgement judgement, String lines) {
        entries.add(new Entry(seed, judgement, lines));
    }

    /// Returns the lines of each run with this outcome.
    List<String> with(Outcome outcome) {
        return entries.stream()
                .filter(e -> e.judgement().outcome() == outcome)
                .map(Entry::lines)
                .toList();
    }

    /// Returns no line without a run.
    List<String> lines() {
        if (entries.isEmpty()) {
            return List.of();
        }
        String counts =
                Stream.of(Outcome.values())
                        .map(o -> with(o).size() + " " + o.label())
                        .collect(joining(", "));
        List<String> lines = new ArrayList<>(List.of(entries.size() + " " + kind + ": " + counts));
        for (Limit limit : Limit.values()) {
            List<Long> seeds =
                    entries.stream()
                            .filter(e -> e.judgement().limits().contains(limit))
                            .map(Entry::seed)
                            .toList();
            if (!seeds.isEmpty()) {
                lines.add("  %d: %s, seeds %s".formatted(seeds.size(), limit.label(), seeds));
            }
        }
        return List.copyOf(lines);
    }
}
