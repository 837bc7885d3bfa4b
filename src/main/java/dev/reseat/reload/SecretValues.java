package dev.reseat.reload;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.answer.PlannedRequest;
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

    @Override
    public String toString() {
        return byName.size() + " secret values";
    }
}
