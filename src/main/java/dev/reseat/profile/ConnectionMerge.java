package dev.reseat.profile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Rules for adding connections to the saved ones: names stay unique, and an import changes none.
public final class ConnectionMerge {
    private ConnectionMerge() {}

    /// Returns the imported connections that aren't saved yet, with unique names. Of two with the same name and address, a
    /// read-only one counts.
    public static List<SavedConnection> missing(
            List<SavedConnection> saved, List<SavedConnection> imported) {
        Set<Object> known = new HashSet<>();
        saved.forEach(s -> known.addAll(matchKeys(s)));
        Set<String> names = names(saved);
        List<SavedConnection> missing = new ArrayList<>();
        Map<Object, SavedConnection> strictest = new LinkedHashMap<>();
        imported.forEach(
                other -> strictest.merge(place(other), other, (a, b) -> a.readOnly() ? a : b));
        for (SavedConnection other : strictest.values()) {
            if (Collections.disjoint(known, matchKeys(other))) {
                SavedConnection unique = other.named(unique(other.name(), names));
                missing.add(unique);
                names.add(unique.name());
                known.addAll(matchKeys(unique));
            }
        }
        return missing;
    }

    /// Adds a number to the name of a connection if one of the others has it.
    public static SavedConnection uniquelyNamed(
            SavedConnection connection, List<SavedConnection> others) {
        return connection.named(unique(connection.name(), names(others)));
    }

    /// Two connections have one of these in common if they are alike, or if one is a changed version of the other.
    private static List<Object> matchKeys(SavedConnection connection) {
        return List.of(connection.likeness(), place(connection));
    }

    private static Object place(SavedConnection connection) {
        return List.of(connection.name(), connection.address(), connection.route().origin());
    }

    private static Set<String> names(List<SavedConnection> connections) {
        return connections.stream()
                .map(SavedConnection::name)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String unique(String name, Set<String> taken) {
        String free = name;
        for (int i = 2; taken.contains(free); i++) {
            free = name + " " + i;
        }
        return free;
    }
}
