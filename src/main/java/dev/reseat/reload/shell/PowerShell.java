package dev.reseat.reload.shell;

import dev.reseat.text.ShellWords;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats commands for PowerShell. They are ASCII, because version 5.1 reads scripts in the system's code page, where other
/// letters can become quotes. Programs have `.exe`, so that neither an alias nor a batch file gets the arguments.
final class PowerShell implements CopyAs {
    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");

    /// Any error ends the block, so that no half of a request is sent.
    private static final String BEGINNING =
            """
            & {
              trap { break }
              $OutputEncoding = New-Object Text.UTF8Encoding $false
            """;

    /// Defines a function that escapes the value of a variable for JSON.
    private static final String JSON =
            """
              function Get-Json($name) {
                $text = Get-Content "Env:$name" -ErrorAction Stop
                [regex]::Replace($text, '[^ -~]|["\\\\]', { '\\u{0:x4}' -f [int][char]$args[0].Value })
              }
            """;

    /// Passes all texts by standard input, because version 5.1 loses quotes in arguments.
    @Override
    public String curl(PlannedRequest wire, NodeAddress node) {
        String headers =
                wire.headers().stream()
                        .map(h -> "    'header', " + quoted(h.name() + ": " + h.value()) + "\n")
                        .collect(Collectors.joining());
        return beginning(wire)
                + """
                  $options = @(
                    'header', "X-Vault-Token: $env:VAULT_TOKEN"
                %s    'data-binary', $body
                    'url', %s
                  )
                  $lines = for ($i = 0; $i -lt $options.Count; $i += 2) {
                    '{0} = "{1}"' -f $options[$i], ($options[$i + 1] -replace '["\\\\]', '\\$0')
                  }
                  $lines | curl.exe %s --config -
                }\
                """
                        .formatted(
                                headers,
                                quoted(node.value() + wire.path()),
                                CommandParts.curlOptions(wire));
    }

    /// PowerShell can't set variables for one program only, so the block restores them.
    @Override
    public String cli(String program, PlannedRequest wire, NodeAddress node) {
        String prefix = program.toUpperCase(Locale.ROOT) + "_";
        StringBuilder settings = new StringBuilder();
        CommandParts.cliSettings(wire, node)
                .forEach((name, value) -> {
                    settings.append(setting(prefix + name, value));
                    // Windows has no empty variables, and without its own, bao takes that of vault.
                    if (value.isEmpty() && program.equals("bao")) {
                        settings.append(setting("VAULT_" + name, ""));
                    }
                });
        String passing = "";
        List<String> arguments = CommandParts.cliArguments(wire);
        String line = arguments.stream().map(PowerShell::quoted).collect(Collectors.joining(" "));
        if (arguments.stream().anyMatch(a -> a.contains("\"") || a.endsWith("\\"))) {
            // Versions of PowerShell escape these differently. This way, all pass them as they are.
            settings.append(setting("RESEAT_ARGUMENTS", commandLine(arguments)));
            line = "--% %RESEAT_ARGUMENTS%";
            passing = "  $PSNativeCommandArgumentPassing = 'Legacy'\n";
        }
        return beginning(wire)
                + passing
                + """
                  $settings = @{
                %s  }
                  $before = @{}
                  foreach ($name in $settings.Keys) { $before[$name] = Get-Content "Env:$name" -ErrorAction Ignore }
                  try {
                    foreach ($name in $settings.Keys) { Set-Item "Env:$name" $settings[$name] }
                    $body | %s.exe %s
                  } finally {
                    foreach ($name in $settings.Keys) { Set-Item "Env:$name" $before[$name] }
                  }
                }\
                """
                        .formatted(settings, program, line);
    }

    private static String setting(String name, String value) {
        return "    " + name + " = " + (value.isEmpty() ? "$null" : quoted(value)) + "\n";
    }

    /// Joins arguments as programs on Windows split them.
    private static String commandLine(List<String> arguments) {
        return arguments.stream()
                .map(a -> a.replaceAll("(\\\\++)(?=\"|\\z)", "$1$1").replace("\"", "\\\""))
                .collect(Collectors.joining("\" \"", "\"", "\""));
    }

    /// Opens the block and fills `$body`.
    private static String beginning(PlannedRequest wire) {
        List<String> texts = CommandParts.bodyTexts(wire);
        List<String> variables = CommandParts.variables(wire);
        StringBuilder body = new StringBuilder(json(texts.getFirst()));
        for (int i = 0; i < variables.size(); i++) {
            body.append(
                    " + (Get-Json %s) + %s".formatted(variables.get(i), json(texts.get(i + 1))));
        }
        return BEGINNING + (variables.isEmpty() ? "" : JSON) + "  $body = " + body + "\n";
    }

    private static String json(String text) {
        return quoted(
                text.chars()
                        .mapToObj(c -> c < 127 ? Character.toString(c) : "\\u%04x".formatted(c))
                        .collect(Collectors.joining()));
    }

    /// Quotes a text. Other characters than ASCII become numbers, including the four typographic quotes that also end a text.
    private static String quoted(String text) {
        List<String> parts = new ArrayList<>();
        Matcher other = NOT_ASCII.matcher(text);
        int done = 0;
        while (other.find()) {
            if (parts.isEmpty() || done < other.start()) {
                parts.add(ShellWords.powerShellQuoted(text.substring(done, other.start())));
            }
            other.group().chars().forEach(c -> parts.add("[char]0x%04X".formatted(c)));
            done = other.end();
        }
        parts.add(ShellWords.powerShellQuoted(text.substring(done)));
        return parts.size() == 1 ? parts.getFirst() : "(" + String.join(" + ", parts) + ")";
    }
}
