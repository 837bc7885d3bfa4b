package dev.reseat.reload;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Values of a plugin's arguments and environment variables. They can be secrets, so they exist only in memory and in the
/// request that is sent. Plans, journals and copied commands have placeholders such as `${HTTPS_PROXY}`.
public final class SecretValues {
    public static final SecretValues NONE = new SecretValues(Map.of());

    public static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

    /// Shorter values are common words, and replacing them would garble an error text.
    private static final int SHORTEST = 4;

    private final Map<String, String> byName;

    private SecretValues(Map<String, String> byName) {
        this.byName = Map.copyOf(byName);
    }

    public static SecretValues of(List<String> arguments, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(variables);
        for (int i = 0; i < arguments.size(); i++) {
            all.put(argument(i + 1), arguments.get(i));
        }
        return new SecretValues(all);
    }

    /// Returns the values of the first arguments, for a comparison only.
    public List<String> arguments(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> byName.getOrDefault(argument(n), ""))
                .toList();
    }

    static String argument(int number) {
        return "argument_" + number;
    }

    static String placeholder(String name) {
        return "${" + name + "}";
    }

    /// Fills in the values, for sending only.
    public PlannedRequest fill(PlannedRequest wire) {
        String body =
                PLACEHOLDER
                        .matcher(wire.body())
                        .replaceAll(m -> Matcher.quoteReplacement(value(m.group(1), m.group())));
        return new PlannedRequest(wire.method(), wire.path(), wire.headers(), body);
    }

    private String value(String name, String placeholder) {
        String value = byName.get(name);
        if (value == null) {
            return placeholder;
        }
        String quoted = PlannedRequests.quoted(HiddenCharacters.inName(value));
        return quoted.substring(1, quoted.length() - 1);
    }

    /// Removes the values from an answer, because servers quote what they can't use.
    public Answer redact(Answer answer) {
        return switch (answer) {
            case Answer.Done d ->
                    new Answer.Done(
                            d.status(),
                            d.requestId(),
                            d.reloadId(),
                            d.warnings().stream().map(this::redact).toList());
            case Answer.Failed f -> new Answer.Failed(f.status(), redact(f.words()), f.items());
            case Answer.Refused r -> new Answer.Refused(r.status(), redact(r.words()), r.proof());
            case Answer.Lost l -> new Answer.Lost(redact(l.why()));
        };
    }

    private String redact(String words) {
        String safe = words;
        // One value can begin with another, so the longest come first.
        List<Map.Entry<String, String>> longestFirst =
                byName.entrySet().stream()
                        .sorted(Comparator.comparingInt(v -> -v.getValue().length()))
                        .toList();
        for (Map.Entry<String, String> v : longestFirst) {
            if (v.getValue().length() >= SHORTEST) {
                safe = safe.replace(v.getValue(), placeholder(v.getKey()));
            }
        }
        return safe;
    }

    @Override
    public String toString() {
        return byName.size() + " secret values";
    }
}
