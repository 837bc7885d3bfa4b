package dev.reseat.cli;

import dev.reseat.vault.plugins.PluginType;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The constants of an enum as options spell them, such as `node-by-node`.
class EnumOptions implements Iterable<String> {
    private final List<String> all;

    EnumOptions(Enum<?>[] constants) {
        all = Stream.of(constants).map(EnumOptions::of).toList();
    }

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns empty if the option isn't given.
    static <E extends Enum<E>> Optional<E> parse(String kind, @Nullable String typed, E[] constants)
            throws CommandFailure {
        List<String> words = new EnumOptions(constants).all;
        if (typed != null && !words.contains(typed)) {
            throw CommandFailure.unknown(kind, typed, words);
        }
        return Optional.ofNullable(typed).map(word -> constants[words.indexOf(word)]);
    }

    /// Parses `--type`.
    static Optional<PluginType> pluginType(@Nullable String typed) throws CommandFailure {
        if ("kms".equalsIgnoreCase(typed)) {
            throw new CommandFailure(
                    CommandFailure.Code.UNKNOWN_NAME,
                    "No API registers or reloads a plugin of the type kms: copy the file to every node, change its plugin block in the configuration, and restart the nodes one by one, standbys first.");
        }
        return parse("plugin type", typed, PluginType.values());
    }

    @Override
    public Iterator<String> iterator() {
        return all.iterator();
    }
}
