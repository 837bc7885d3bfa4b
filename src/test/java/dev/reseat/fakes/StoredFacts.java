package dev.reseat.fakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Compares a document that a release has written with today's. Objects may have gained fields.
public final class StoredFacts {
    /// A trait that releases up to 0.9.11 have stored, and that no server has.
    private static final String DROPPED = "localSpreads";

    private StoredFacts() {}

    /// Compares all values of a run. Only a cell's reason may have other words, and still quotes the same errors.
    ///
    /// @param skipped the names of fields that may differ
    public static void assertRunKept(JsonNode then, JsonNode now, Set<String> skipped) {
        String run = then.at("/plan/id").asString();
        Set<String> alsoWhy = new HashSet<>(skipped);
        alsoWhy.add("why");
        for (String part : then.propertyNames()) {
            Set<String> free = part.equals("cells") ? alsoWhy : skipped;
            assertKept(then.path(part), now.path(part), free, run + "/" + part);
        }
        for (int i = 0; i < then.path("cells").size(); i++) {
            String before = then.at("/cells/" + i + "/why").asString();
            String after = now.at("/cells/" + i + "/why").asString();
            assertEquals(before.isEmpty(), after.isEmpty(), run + ": " + before);
            for (String error : then.path("events").findValuesAsString("words")) {
                assertTrue(!before.contains(error) || after.contains(error), run + ": " + error);
            }
        }
    }

    /// Compares all values.
    ///
    /// @param skipped the names of fields that may differ
    public static void assertKept(JsonNode then, JsonNode now, Set<String> skipped, String where) {
        if (then.isObject()) {
            for (String name : then.propertyNames()) {
                if (!skipped.contains(name) && !name.equals(DROPPED)) {
                    assertKept(then.path(name), now.path(name), skipped, where + "/" + name);
                }
            }
        } else if (then.isArray() && now.isArray() && then.size() == now.size()) {
            for (int i = 0; i < then.size(); i++) {
                assertKept(then.path(i), now.path(i), skipped, where + "/" + i);
            }
        } else {
            assertEquals(then, now, where);
        }
    }
}
