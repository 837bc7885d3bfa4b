package dev.reseat.bench;

import dev.reseat.servers.Product;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The part of [FarBenchmark] to measure. Each kind of word that is missing has its default.
///
/// @param words such as `250 tls status rounds=3`; a number is a round trip in milliseconds
record FarSelection(List<String> words) {
    private static final String NUMBER = "\\d{1,4}";
    private static final String ROUNDS = "rounds=";

    enum Listener {
        PLAIN,
        TLS
    }

    enum Work {
        STATUS("status --check", 3),
        BOARD("from Sign in to the first board", 3),
        ALL("a move of all", 1),
        ONE("a move of one mount", 1),
        VERDICT("from the confirmation to the verdict, a move of one mount", 1),
        RELOAD("a plain reload of one mount", 1);

        private final String title;
        private final int rounds;

        Work(String title, int rounds) {
            this.title = title;
            this.rounds = rounds;
        }

        String title() {
            return title;
        }
    }

    FarSelection {
        List<String> known =
                Stream.<Enum<?>[]>of(Product.values(), Listener.values(), Work.values())
                        .flatMap(Arrays::stream)
                        .map(FarSelection::word)
                        .toList();
        for (String word : words) {
            if (!known.contains(word) && !word.matches(NUMBER + "|" + ROUNDS + "[1-9]\\d?")) {
                throw new IllegalArgumentException(
                        word + " is no round trip in ms, no rounds=N, and none of " + known);
            }
        }
    }

    static FarSelection of(String text) {
        return new FarSelection(
                Stream.of(text.split("[\\s,]+", -1)).filter(w -> !w.isEmpty()).toList());
    }

    List<Product> products() {
        return named(Product.values(), List.of(Product.OPENBAO));
    }

    List<Listener> listeners() {
        return named(Listener.values(), List.of(Listener.values()));
    }

    List<Work> works() {
        return named(Work.values(), List.of(Work.values()));
    }

    List<Duration> roundTrips() {
        List<String> named = words.stream().filter(word -> word.matches(NUMBER)).toList();
        return (named.isEmpty() ? List.of("80", "250") : named)
                .stream().map(millis -> Duration.ofMillis(Long.parseLong(millis))).toList();
    }

    int rounds(Work work) {
        return words.stream()
                .filter(word -> word.startsWith(ROUNDS))
                .map(word -> Integer.parseInt(word.substring(ROUNDS.length())))
                .findFirst()
                .orElse(work.rounds);
    }

    private <T extends Enum<T>> List<T> named(T[] all, List<T> otherwise) {
        List<T> named = Stream.of(all).filter(one -> words.contains(word(one))).toList();
        return named.isEmpty() ? otherwise : named;
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
