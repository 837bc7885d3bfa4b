package dev.reseat.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// Formats the results of a benchmark's rounds.
final class Figures {
    private Figures() {}

    /// Formats the median, and the lowest and the highest value if there are several.
    static <T> String range(List<T> rounds, ToDoubleFunction<T> value, int digits) {
        double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
        String number = "%." + digits + "f";
        if (sorted.length == 1) {
            return String.format(Locale.ROOT, number, sorted[0]);
        }
        return String.format(
                Locale.ROOT,
                number + " (" + number + " to " + number + ")",
                sorted[sorted.length / 2],
                sorted[0],
                sorted[sorted.length - 1]);
    }

    /// Formats the range of the rounds' own ratios.
    static <T> String ratio(List<T> rounds, List<T> peer, ToDoubleFunction<T> value) {
        return range(
                IntStream.range(0, rounds.size()).boxed().toList(),
                i -> value.applyAsDouble(rounds.get(i)) / value.applyAsDouble(peer.get(i)),
                2);
    }
}
