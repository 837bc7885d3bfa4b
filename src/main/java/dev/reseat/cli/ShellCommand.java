package dev.reseat.cli;

import dev.reseat.text.ShellWords;
import dev.reseat.vault.address.Namespace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a command that the user can paste: into a POSIX shell, or into PowerShell on Windows.
final class ShellCommand {
    private final boolean windows;
    private final List<String> last;
    private final List<String> words = new ArrayList<>();

    /// @param data the folder that follows all other options; null for none
    ShellCommand(boolean windows, @Nullable Path data, String... first) {
        this.windows = windows;
        this.last = data == null ? List.of() : List.of("--data", data.toAbsolutePath().toString());

        words.addAll(List.of(first));
    }

    /// Adds nothing for null.
    ShellCommand option(String name, @Nullable Object value) {
        if (value != null) {
            String text = value.toString();
            words.addAll(text.startsWith("-") ? List.of(name + "=" + text) : List.of(name, text));
        }
        return this;
    }

    /// Gives an option another value. Returns false if it doesn't have the old one.
    boolean replace(String name, String old, String value) {
        int at = Collections.indexOfSubList(words, List.of(name, old));
        if (at >= 0) {
            words.set(at + 1, value);
        }
        return at >= 0;
    }

    ShellCommand namespace(Namespace namespace) {
        return option("--namespace", word(namespace));
    }

    /// Spells a namespace as `--namespace` takes it.
    static String word(Namespace namespace) {
        return namespace.root() ? "/" : namespace.path();
    }

    ShellCommand flag(String name, boolean given) {
        if (given) {
            words.add(name);
        }
        return this;
    }

    List<String> arguments() {
        return Stream.concat(words.stream(), last.stream()).toList();
    }

    String text() {
        return arguments().stream()
                .map(w -> quoted(w, windows))
                .collect(Collectors.joining(" ", windows ? "reseat-console " : "reseat ", ""));
    }

    static String quoted(String word, boolean windows) {
        return windows ? ShellWords.powerShell(word) : ShellWords.posix(word);
    }
}
