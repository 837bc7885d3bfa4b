package dev.reseat.vault.address;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Headers that a proxy before the server wants with every request. Their values are secrets: they stay in memory and only reach
/// addresses that the user entered.
///
/// @param values by name, in any case
public record ExtraHeaders(Map<String, String> values) {
    /// Servers give these a meaning of their own.
    private static final List<String> RESERVED = List.of("x-vault-", "host", "content-");

    public static final ExtraHeaders NONE = new ExtraHeaders(Map.of());

    /// @throws IllegalArgumentException if one can't be sent; the message is a clause without its value
    public ExtraHeaders {
        Map<String, String> checked = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.forEach((name, value) -> {
            if (!name.matches("[\\w!#$%&'*+.^`|~-]+")) {
                throw new IllegalArgumentException("a header can’t have this name");
            }
            if (RESERVED.stream().anyMatch(r -> name.regionMatches(true, 0, r, 0, r.length()))) {
                throw new IllegalArgumentException(name + " can’t be set there");
            }
            if (!value.strip().chars().allMatch(c -> c >= ' ' && c < 127)) {
                throw new IllegalArgumentException(
                        "the value of " + name + " has characters that no header can have");
            }
            checked.put(name, value.strip());
        });
        values = Collections.unmodifiableMap(checked);
    }

    /// Returns these headers with others, which replace those of the same name.
    public ExtraHeaders with(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(values);
        all.putAll(others);
        return new ExtraHeaders(all);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public Collection<String> secrets() {
        return values.values();
    }

    /// Shows the names only, so that no value can get into a log.
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
