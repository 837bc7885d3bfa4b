package dev.reseat.cli;

import dev.reseat.session.ExitCode;
import java.util.List;
import picocli.CommandLine;

/// Parses and runs one command.
public final class Commands {
    public static final List<String> NAMES =
            List.of("status", "reload", "register", "back", "history");

    private Commands() {}

    /// Returns picocli's definition of a command, for help, man pages and completion.
    public static CommandLine definition(String name) {
        Subcommand command =
                switch (name) {
                    case "status" -> new StatusCommand();
                    case "reload" -> new ReloadCommand();
                    case "register" -> new RegisterCommand();
                    case "back" -> new BackCommand();
                    case "history" -> new HistoryCommand();
                    default -> throw new IllegalArgumentException("no command: " + name);
                };
        return new CommandLine(command).setExpandAtFiles(false);
    }

    /// Runs a command to its end, and returns its exit code.
    ///
    /// @param arguments the first is one of [#NAMES]
    public static int run(List<String> arguments, Host host) {
        CommandLine line = definition(arguments.getFirst());
        Subcommand command = line.getCommand();
        try {
            line.parseArgs(arguments.stream().skip(1).toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            String help = " Try reseat " + arguments.getFirst() + " --help.";
            return new Output(host, arguments.contains("--json"))
                    .fail(Failure.usage(explained(e) + help));
        }
        if (command.help) {
            line.setCommandName("reseat " + arguments.getFirst());
            line.getUsageMessage(CommandLine.Help.Ansi.OFF).lines().forEach(host::out);
            return ExitCode.DONE;
        }
        Output output = new Output(host, command.json);
        try (Invocation call = new Invocation(host, output, command.data)) {
            try {
                return command.run(call);
            } catch (Failure e) {
                return output.fail(e);
            }
        } catch (RuntimeException e) {
            System.getLogger(Commands.class.getName())
                    .log(System.Logger.Level.ERROR, "a command failed", e);
            return output.fail(
                    new Failure(
                            Failure.Code.DEFECT,
                            "Reseat failed: "
                                    + e
                                    + ". See its log, and reseat history for what was sent."));
        }
    }

    /// Never repeats the value of an unknown option, which may be a secret.
    private static String explained(CommandLine.ParameterException e) {
        if (!(e instanceof CommandLine.UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return e.getMessage() + ".";
        }
        String word = unmatched.getUnmatched().getFirst().split("=", 2)[0];
        if (!word.startsWith("-")) {
            return "An argument belongs to no option.";
        }
        List<String> options =
                e.getCommandLine().getCommandSpec().options().stream()
                        .map(o -> o.longestName())
                        .toList();
        return "There is no option "
                + word
                + "."
                + Nearest.to(word, options).map(name -> " Did you mean " + name + "?").orElse("");
    }
}
