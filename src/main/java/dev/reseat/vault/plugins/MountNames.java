package dev.reseat.vault.plugins;

import dev.reseat.text.Blanks;
import dev.reseat.text.HiddenCharacters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the mounts in a user's list. Commas and line ends separate names, and blanks around a name don't count. But a path
/// can have commas and blanks too.
public final class MountNames {
    /// A script that joins the lines of a Windows file leaves a carriage return before each comma.
    private static final Pattern LINE_END_AT_COMMA = Pattern.compile("(?<![\r\n])[\r\n]++,");

    private final Map<String, MountPath> byText = new HashMap<>();
    private final Map<String, List<Name>> byCore = new HashMap<>();
    private final Set<MountPath> mounts = new LinkedHashSet<>();
    private final Set<String> unknown = new LinkedHashSet<>();

    /// The mounts of a list.
    ///
    /// @param mounts in the user's order, each once
    /// @param unknown the names that no mount has, as paths
    public record Found(List<MountPath> mounts, List<String> unknown) {}

    /// A name is empty, or fits two mounts. The message is for the user.
    public static final class UnclearException extends Exception {
        private static final long serialVersionUID = 1;

        private UnclearException(String sentences) {
            super(sentences);
        }
    }

    /// A name in three parts: blanks, its core, and then blanks and slashes.
    private record Name(String lead, String core, String tail) {
        static Name of(String text) {
            int end = text.length();
            while (end > 0 && (Blanks.is(text.charAt(end - 1)) || text.charAt(end - 1) == '/')) {
                end--;
            }
            int start = end - Blanks.strip(text.substring(0, end)).length();
            return new Name(
                    text.substring(0, start), text.substring(start, end), text.substring(end));
        }

        /// Returns true if this name has all blanks of a path with the same core.
        boolean covers(Name path) {
            return lead.endsWith(path.lead)
                    && tail.startsWith(path.tail.substring(0, path.tail.length() - 1));
        }

        String text() {
            return lead + core + tail;
        }
    }

    private MountNames(Collection<MountPath> known) {
        for (MountPath path : known) {
            // Users give a hidden character as it is, or as Reseat shows it.
            for (String text : List.of(path.value(), HiddenCharacters.original(path.value()))) {
                if (byText.putIfAbsent(text, path) == null) {
                    Name name = Name.of(text);
                    byCore.computeIfAbsent(name.core(), _ -> new ArrayList<>()).add(name);
                }
            }
        }
    }

    /// Reads the values of an option. Each is a name or a list.
    public static Found read(List<String> values, Collection<MountPath> known)
            throws UnclearException {
        MountNames list = new MountNames(known);
        for (String value : values) {
            list.addValue(value);
        }
        return new Found(List.copyOf(list.mounts), List.copyOf(list.unknown));
    }

    private void addValue(String value) throws UnclearException {
        if (addExact(value)) {
            return;
        }
        String text = value.startsWith("\uFEFF") ? value.substring(1) : value;
        text = LINE_END_AT_COMMA.matcher(text).replaceAll(",");
        // A slash that a script has added after a line end is no name.
        List<String> lines = text.lines().filter(l -> !Name.of(l).core().isEmpty()).toList();
        if (lines.isEmpty()) {
            throw empty();
        }
        for (String line : lines) {
            if (!addExact(line) && !addPadded(line)) {
                addSeparated(line);
            }
        }
    }

    private void addSeparated(String line) throws UnclearException {
        List<String> names = List.of(line.split(",", -1));
        int count = names.size();
        // Scripts end each name with a comma, the last one too.
        while (count > 1 && blank(names.get(count - 1))) {
            count--;
        }
        for (int i = 0; i < count; i++) {
            String name = names.get(i);
            if (Name.of(name).core().isEmpty()) {
                throw empty();
            }
            // A blank beside a comma can belong to the name or to the comma.
            boolean doubtful =
                    (i > 0 && Blanks.is(name.charAt(0)))
                            || (i < names.size() - 1 && Blanks.is(name.charAt(name.length() - 1)));
            if ((doubtful || !addExact(name)) && !addPadded(name)) {
                unknown.add(MountPath.slashed(Blanks.strip(name)));
            }
        }
    }

    private boolean addExact(String name) {
        Optional<MountPath> exact = Optional.ofNullable(byText.get(MountPath.slashed(name)));
        exact.ifPresent(mounts::add);
        return exact.isPresent();
    }

    /// Adds the mount that has this name without some blanks at its ends. Returns false if there is none.
    private boolean addPadded(String text) throws UnclearException {
        Name typed = Name.of(text);
        List<Name> fitting =
                byCore.getOrDefault(typed.core(), List.of()).stream()
                        .filter(typed::covers)
                        .toList();
        // A slash shows where the name ends.
        List<Name> ended = fitting.stream().filter(n -> typed.tail().startsWith(n.tail())).toList();
        List<MountPath> meant =
                (ended.isEmpty() ? fitting : ended)
                        .stream().map(n -> byText.get(n.text())).toList();
        if (meant.size() > 1) {
            throw new UnclearException(
                    "A name fits both “%s” and “%s”, which differ only by blanks. Give the exact name, in an option of its own."
                            .formatted(meant.get(0), meant.get(1)));
        }
        mounts.addAll(meant);
        return !meant.isEmpty();
    }

    private static boolean blank(String text) {
        return Blanks.strip(text).isEmpty();
    }

    private static UnclearException empty() {
        return new UnclearException(
                "A name is empty. Check the variable or the list that it comes from.");
    }
}
