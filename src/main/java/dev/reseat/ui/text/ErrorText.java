package dev.reseat.ui.text;

import dev.reseat.text.OneLine;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/// Shortens the error texts of servers and plugins. Pure.
public final class ErrorText {
    /// Keeps the buttons below the cause in sight.
    private static final int LONGEST = 200;

    private ErrorText() {}

    /// Shortens the error of a remembered failure that ends a sentence.
    public static String shortenedIn(String sentence, FailedReloads failures) {
        return longest(failures, sentence::endsWith)
                .map(error ->
                        sentence.substring(0, sentence.length() - error.length())
                                + shortened(error))
                .orElse(sentence);
    }

    /// Finds the error of a remembered failure that a text quotes after a colon.
    public static Optional<String> quotedIn(String text, FailedReloads failures) {
        return longest(failures, error -> !error.isEmpty() && text.contains(": " + error));
    }

    private static Optional<String> longest(FailedReloads failures, Predicate<String> quoted) {
        return Stream.concat(failures.open(), failures.past().stream())
                .map(FailedReload::errorForUser)
                .filter(quoted)
                .max(Comparator.comparingInt(String::length));
    }

    /// Returns true if [#shortened] leaves something out.
    public static boolean isLong(String error) {
        return oneLine(error).codePoints().count() > LONGEST;
    }

    private static String oneLine(String error) {
        return OneLine.ofError(error);
    }

    /// Keeps a known cause. Otherwise leaves out the middle, because a server puts the cause at the end of its message.
    public static String shortened(String error) {
        String text = oneLine(error);
        if (!isLong(text)) {
            return text;
        }
        int tail = text.offsetByCodePoints(text.length(), -LONGEST * 3 / 4);
        Optional<MatchResult> known = PluginErrorGuide.causeIn(text);
        if (known.isEmpty()) {
            // leaves out the words that the cuts have split
            String head = text.substring(0, text.offsetByCodePoints(0, LONGEST / 4));
            return head.replaceFirst(" \\S*$", "")
                    + " … "
                    + text.substring(tail).replaceFirst("^\\S{0,20} ", "");
        }
        // Vault lists one error for each plugin protocol that it has tried.
        Optional<String> item =
                Stream.of(text.split(" \\* ", -1))
                        .filter(i -> i.length() < LONGEST && i.contains(known.get().group()))
                        .findFirst();
        if (item.isPresent()) {
            return "… " + item.get();
        }
        int start = known.get().start();
        if (start >= tail) {
            return "… "
                    + text.substring(Math.min(start, Math.max(tail, text.indexOf(' ', tail) + 1)));
        }
        int limit = text.offsetByCodePoints(start, LONGEST * 3 / 4);
        int end = Math.max(known.get().end(), text.lastIndexOf(' ', limit));
        return (start > 0 ? "… " : "")
                + text.substring(start, end)
                + (end < text.length() ? " …" : "");
    }
}
