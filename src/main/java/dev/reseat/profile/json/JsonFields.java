package dev.reseat.profile.json;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import tools.jackson.databind.util.RawValue;

/// The fields of a JSON object.
///
/// @param texts texts, numbers and booleans by name
/// @param json all but texts, as the file has it: a newer version may need it
public record JsonFields(Map<String, String> texts, Map<String, String> json) {
    public static final JsonFields NONE = new JsonFields(Map.of(), Map.of());

    private static final int NEWEST = 1;

    /// Reads one object, or the objects of a list.
    ///
    /// @throws IOException if it is anything else; the message is a clause about the file
    public static List<JsonFields> parse(String text, int most) throws IOException {
        return JsonReader.read(
                text,
                json ->
                        json.isList()
                                ? json.list(most, "entries", JsonFields::object)
                                : List.of(object(json)));
    }

    private static JsonFields object(JsonReader json) throws IOException {
        JsonFields found = new JsonFields(new HashMap<>(), new HashMap<>());
        json.fields(name -> {
            if (name.equals(FileKind.FIELD)) {
                FileKind.SETTINGS.check(json);
                return;
            }
            if (json.hasText()) {
                found.texts.put(name, json.text());
            }
            if (!json.isString()) {
                found.json.put(name, json.raw());
            }
        });
        return found;
    }

    /// Returns what to write for these texts. Numbers and the like keep their form if they haven't changed.
    public Map<String, Object> with(Map<String, String> now) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put(FileKind.FIELD, NEWEST);
        all.putAll(now);
        json.forEach((name, value) -> {
            if (Objects.equals(now.get(name), texts.get(name))) {
                all.put(name, new RawValue(value));
            }
        });
        all.put(FileKind.FIELD, NEWEST);
        return all;
    }

    /// Returns the fields with their usual names. A field keeps its name if another one has the usual name.
    public JsonFields renamed(UnaryOperator<String> usual) {
        JsonFields all = without(Set.of());
        Set<String> names = new TreeSet<>(texts.keySet());
        names.addAll(json.keySet());
        for (String name : names) {
            String other = usual.apply(name);
            if (!names.contains(other)
                    && !all.texts.containsKey(other)
                    && !all.json.containsKey(other)) {
                move(all.texts, name, other);
                move(all.json, name, other);
            }
        }
        return all;
    }

    private static void move(Map<String, String> fields, String from, String to) {
        String value = fields.remove(from);
        if (value != null) {
            fields.put(to, value);
        }
    }

    public JsonFields without(Set<String> names) {
        JsonFields rest = new JsonFields(new HashMap<>(texts), new HashMap<>(json));
        rest.texts().keySet().removeAll(names);
        rest.json().keySet().removeAll(names);
        return rest;
    }
}
