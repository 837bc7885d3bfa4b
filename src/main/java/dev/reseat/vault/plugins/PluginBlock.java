package dev.reseat.vault.plugins;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The `plugin` block that declares a version in OpenBao's configuration.
///
/// @param file name of the program in the plugin directory, or in the image; empty if the image names it
/// @param image empty for a file of the plugin directory
/// @param variables each as `NAME=value`
public record PluginBlock(
        PluginType type,
        String name,
        PluginBuild build,
        String file,
        String image,
        List<String> arguments,
        List<String> variables) {
    public PluginBlock {
        arguments = List.copyOf(arguments);
        variables = List.copyOf(variables);
    }

    /// Returns the block in HCL, with the values of arguments and variables.
    public String text() {
        Map<String, String> fields = new LinkedHashMap<>();
        if (image.isEmpty()) {
            fields.put("command", quoted(file));
        } else {
            fields.put("image", quoted(image));
            if (!file.isEmpty()) {
                fields.put("binary_name", quoted(file));
            }
        }
        fields.put("version", quoted(build.version()));
        fields.put("sha256sum", quoted(build.sha256()));
        if (!arguments.isEmpty()) {
            fields.put("args", list(arguments));
        }
        if (!variables.isEmpty()) {
            fields.put("env", list(variables));
        }
        return fields.entrySet().stream()
                .map(f -> "  " + f.getKey() + " = " + f.getValue() + "\n")
                .collect(
                        Collectors.joining(
                                "",
                                "plugin " + quoted(type.word()) + " " + quoted(name) + " {\n",
                                "}"));
    }

    /// Returns a copy with `VALUE` in place of each argument and each variable's value.
    public PluginBlock withoutValues() {
        return new PluginBlock(
                type,
                name,
                build,
                file,
                image,
                arguments.stream().map(_ -> "VALUE").toList(),
                variables.stream().map(v -> v.split("=", 2)[0] + "=VALUE").toList());
    }

    private static String list(List<String> texts) {
        return texts.stream().map(PluginBlock::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /// HCL reads what follows `${` by other rules, so that dollar sign is escaped too.
    private static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (Character.isISOControl(c) || text.startsWith("${", i)) {
                out.append("\\u%04x".formatted((int) c));
            } else {
                out.append(c);
            }
        }
        return out.append('"').toString();
    }

    /// Leaves out the values, because they can be secrets.
    @Override
    public String toString() {
        return "plugin block of " + name + " " + build.version();
    }
}
