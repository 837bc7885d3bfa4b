package dev.reseat.ui.reload.version;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.SecretValues;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.PluginBlock;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.PluginType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// What the user enters to register a version. Pure.
///
/// @param command name of the program's file on the servers
/// @param arguments one in each line
/// @param variables `NAME=value` in each line
/// @param image container image in place of a program; may be empty
record VersionForm(
        PluginType type,
        String name,
        String version,
        String sha256,
        String command,
        String arguments,
        String variables,
        String image) {
    private static final Pattern VERSION =
            Pattern.compile("v?\\d+\\.\\d+\\.\\d+(-[0-9A-Za-z.-]+)?(\\+[0-9A-Za-z.-]+)?");
    private static final Pattern SUM = Pattern.compile("(sha256:)?[0-9a-fA-F]{64}");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*=.*");

    /// Returns why this can't be registered, as a sentence. Empty if it can.
    Optional<String> problem() {
        return problem(EntrySource.API);
    }

    /// Returns why this can't get into the catalog in that way, as a sentence. Empty if it can.
    Optional<String> problem(EntrySource way) {
        boolean download = way == EntrySource.DECLARED_IMAGE;
        Map<String, Boolean> wrong = new LinkedHashMap<>();
        wrong.put("version.number.wrong", !VERSION.matcher(version.strip()).matches());
        wrong.put("version.number.builtin", version.contains("+builtin"));
        wrong.put("version.sum.wrong", !SUM.matcher(sha256.strip()).matches());
        wrong.put("version.binary.missing", download && command.isBlank());
        wrong.put("version.image.missing", download && image.isBlank());
        wrong.put("version.command.missing", command.isBlank() && image.isBlank());
        wrong.put(
                "version.command.folder",
                !download && (command.contains("/") || command.contains("\\")));
        wrong.put(
                "version.variable.wrong",
                lines(variables).stream().anyMatch(v -> !VARIABLE.matcher(v).matches()));
        return wrong.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(e -> Messages.text(e.getKey()))
                .findFirst();
    }

    /// Returns the version as servers list it: `v1.0.0`.
    String listedVersion() {
        String bare = version.strip();
        return bare.startsWith("v") ? bare : "v" + bare;
    }

    /// Returns the entry without the values of arguments and variables.
    CatalogEntry entry() {
        String sum = sha256.strip().toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "");
        return new CatalogEntry(
                type,
                name,
                new PluginBuild(listedVersion(), sum),
                false,
                image.isBlank() ? command.strip() : "",
                lines(arguments).size(),
                List.copyOf(values().keySet()),
                image.strip());
    }

    /// Returns the block that declares this version instead.
    PluginBlock block() {
        return new PluginBlock(
                type,
                name,
                entry().build(),
                command.strip(),
                image.strip(),
                lines(arguments),
                lines(variables));
    }

    SecretValues secrets() {
        return SecretValues.of(lines(arguments), values());
    }

    private Map<String, String> values() {
        Map<String, String> all = new LinkedHashMap<>();
        for (String line : lines(variables)) {
            int cut = line.indexOf('=');
            all.put(line.substring(0, cut), line.substring(cut + 1));
        }
        return all;
    }

    private static List<String> lines(String text) {
        return text.lines().filter(l -> !l.isBlank()).toList();
    }
}
