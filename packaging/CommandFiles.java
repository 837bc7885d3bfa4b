import dev.reseat.cli.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the commands' man pages, and completion for bash and zsh, from picocli's definitions.
///
/// Argument: the folder that stands for `/usr/share`.
final class CommandFiles {
    private CommandFiles() {}

    public static void main(String[] args) throws Exception {
        Path share = Path.of(args[0]);
        var options = Class.forName("dev.reseat.app.Options").getDeclaredConstructor();
        options.setAccessible(true);
        CommandLine all = new CommandLine(options.newInstance());
        for (String name : Commands.NAMES) {
            CommandLine command = Commands.definition(name);
            all.addSubcommand(command);
            write(share.resolve("man/man1/reseat-" + name + ".1"), manPage(command.getCommandSpec()));
        }
        write(share.resolve("bash-completion/completions/reseat"), AutoComplete.bash("reseat", all));
        write(share.resolve("zsh/site-functions/_reseat"), zsh(all));
    }

    private static void write(Path file, String text) throws Exception {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static String description(CommandSpec command) {
        return String.join(" ", command.usageMessage().description());
    }

    private static String description(ArgSpec argument) {
        return String.join(" ", argument.description());
    }

    private static String manPage(CommandSpec command) {
        StringBuilder page = new StringBuilder(".TH RESEAT\\-%S 1 \"\" \"Reseat\" \"User commands\"\n".formatted(command.name()));
        page.append(".SH NAME\n").append(roff("reseat-" + command.name() + " - " + description(command)));
        String parameters = command.positionalParameters().stream()
                .map(p -> p.required() ? " " + p.paramLabel() + (p.isMultiValue() ? "..." : "") : " [" + p.paramLabel() + "]")
                .collect(Collectors.joining());
        page.append(".SH SYNOPSIS\n").append(roff("reseat " + command.name() + " [options]" + parameters));
        page.append(".SH OPTIONS\n");
        command.positionalParameters().forEach(p -> page.append(".TP\n.I ").append(roff(p.paramLabel())).append(roff(description(p))));
        for (OptionSpec option : sorted(command)) {
            String value = option.arity().max() == 0 ? "" : option.arity().min() == 0 ? " [%s]" : " %s";
            page.append(".TP\n.B ").append(roff(String.join(", ", option.names()) + value.formatted(option.paramLabel())));
            page.append(roff(description(option)));
        }
        page.append(".SH EXAMPLES\n.nf\n");
        List.of(command.usageMessage().footer()).forEach(line -> page.append(roff(line.strip())));
        page.append(".fi\n.SH SEE ALSO\n.BR reseat (1)\nfor exit codes and environment, /usr/share/doc/reseat/manual/automation.html\n");
        return page.toString();
    }

    private static List<OptionSpec> sorted(CommandSpec command) {
        return command.options().stream().sorted((a, b) -> Integer.compare(a.order(), b.order())).toList();
    }

    private static String roff(String line) {
        return line.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq").replaceFirst("^\\.", "\\\\&.") + "\n";
    }

    private static String zsh(CommandLine all) {
        StringBuilder script = new StringBuilder("#compdef reseat\n\ncase $((CURRENT > 2))$words[2] in\n");
        List<String> commands = new ArrayList<>();
        all.getSubcommands().forEach((name, command) -> {
            commands.add(quoted(name + ":" + description(command.getCommandSpec())));
            List<String> specs = specs(command.getCommandSpec());
            command.getCommandSpec().positionalParameters().forEach(p ->
                    specs.add(quoted((p.isMultiValue() ? "*" : "") + ":" + p.paramLabel() + ":" + values(p))));
            script.append("1%s)\n  shift words\n  ((CURRENT--))\n  _arguments \\\n    %s ;;\n".formatted(name, String.join(" \\\n    ", specs)));
        });
        script.append("*)\n  local -a names=(\n    %s)\n".formatted(String.join("\n    ", commands)));
        script.append("  ((CURRENT > 2)) || _describe command names\n");
        return script.append("  _arguments \\\n    %s ;;\nesac\n".formatted(String.join(" \\\n    ", specs(all.getCommandSpec())))).toString();
    }

    private static List<String> specs(CommandSpec command) {
        List<String> specs = new ArrayList<>();
        for (OptionSpec option : sorted(command)) {
            String help = description(option).split("(?<=\\.) ", 2)[0].replaceAll("[\\[\\]:\\\\]", "\\\\$0");
            String value = option.arity().max() == 0
                    ? ""
                    : (option.arity().min() == 0 ? "::" : ":") + option.paramLabel() + ":" + values(option);
            for (String name : option.names()) {
                specs.add(quoted((option.isMultiValue() ? "*" : "") + name + "[" + help + "]" + value));
            }
        }
        return specs;
    }

    private static String values(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return "(" + String.join(" ", argument.completionCandidates()) + ")";
        }
        return argument.auxiliaryTypes()[0] == Path.class ? "_files" : " ";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
