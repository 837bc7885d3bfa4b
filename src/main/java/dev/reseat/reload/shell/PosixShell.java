package dev.reseat.reload.shell;

import static dev.reseat.text.ShellWords.posix;
import static dev.reseat.text.ShellWords.posixQuoted;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Formats commands for POSIX shells. Their `printf` is built in, so its arguments are in no process list.
final class PosixShell implements CopyAs {
    private static final String NEXT_LINE = " \\\n  ";

    /// Defines a function that escapes a value for JSON.
    private static final String JSON =
            """
            json() { value="$1" LC_ALL=C awk 'BEGIN {
              for (i = 1; i < 32; i++) as[sprintf("%c", i)] = sprintf("\\\\u%04x", i)
              as["\\\\"] = "\\\\\\\\"; as["\\""] = "\\\\\\""; text = ENVIRON["value"]
              for (i = 1; i <= length(text); i++) { c = substr(text, i, 1); printf "%s", (c in as) ? as[c] : c }
            }'; }
            """;

    /// Writes token and body as options for curl, which has only one standard input for both.
    private static final String CURL_INPUT =
            """
            token=$(json "X-Vault-Token: $VAULT_TOKEN") && body=$(json "$body") &&
            printf 'header = "%s"\\ndata-binary = "%s"\\n' "$token" "$body"\
            """;

    @Override
    public String curl(PlannedRequest wire, NodeAddress node) {
        String curl = " | curl " + CommandParts.curlOptions(wire) + NEXT_LINE;
        String headers =
                wire.headers().stream()
                        .map(h -> NEXT_LINE + "-H " + posixQuoted(h.name() + ": " + h.value()))
                        .collect(Collectors.joining());
        String url = NEXT_LINE + posixQuoted(node.value() + wire.path());
        if (!CommandParts.variables(wire).isEmpty()) {
            return withBody(wire, CURL_INPUT + curl + "--config -" + headers + url);
        }
        String data = NEXT_LINE + "--data-binary " + posixQuoted(wire.body());
        return "printf 'X-Vault-Token: %s\\n' \"$VAULT_TOKEN\""
                + curl
                + "-H @-"
                + headers
                + data
                + url;
    }

    @Override
    public String cli(String program, PlannedRequest wire, NodeAddress node) {
        String prefix = NEXT_LINE + program.toUpperCase(Locale.ROOT) + "_";
        StringBuilder cli = new StringBuilder(" |");
        CommandParts.cliSettings(wire, node)
                .forEach((name, value) -> cli.append(prefix + name + "=" + setting(value, node)));
        cli.append(NEXT_LINE).append(program);
        CommandParts.cliArguments(wire)
                .forEach(argument -> cli.append(' ').append(posix(argument)));
        return CommandParts.variables(wire).isEmpty()
                ? "printf '%s' " + posixQuoted(wire.body()) + cli
                : withBody(wire, "printf '%s' \"$body\"" + cli);
    }

    /// Runs a command after filling `$body`, in a subshell that keeps no value. Stops before if a variable isn't set.
    private static String withBody(PlannedRequest wire, String command) {
        List<String> texts = CommandParts.bodyTexts(wire);
        List<String> variables = CommandParts.variables(wire);
        StringBuilder script =
                new StringBuilder("(\n" + JSON + "body=" + posixQuoted(texts.getFirst()));
        for (int i = 0; i < variables.size(); i++) {
            script.append(
                    " &&\nbody=$body$(json \"${%s?}\")%s"
                            .formatted(variables.get(i), posixQuoted(texts.get(i + 1))));
        }
        return script + " &&\n" + command + "\n)";
    }

    /// An empty value needs no quotes. An address always has them, as it has for curl.
    private static String setting(String value, NodeAddress node) {
        if (value.isEmpty()) {
            return "";
        }
        return value.equals(node.value()) ? posixQuoted(value) : posix(value);
    }
}
