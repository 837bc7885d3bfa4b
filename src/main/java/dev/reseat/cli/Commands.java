package dev.reseat.cli;

import dev.reseat.session.ExitCode;
import java.nio.file.Path;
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
        CommandLine line =
                new CommandLine(command)
                        .setExpandAtFiles(false)
                        .registerConverter(Path.class, new PathOption());
        if (!(command instanceof HistoryCommand)) {
            Help.addEnvironment(line);
        }
        return line;
    }

    /// Runs a command to its end, and returns its exit code.
    ///
    /// @param arguments the first is one of [#NAMES]
    public static int run(List<String> arguments, CommandEnvironment environment) {
        CommandLine line = definition(arguments.getFirst());
        Subcommand command = line.getCommand();
        try {
            line.parseArgs(arguments.stream().skip(1).toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            String help = " Try reseat " + arguments.getFirst() + " --help.";
            return new Output(environment, arguments.contains("--json"))
                    .fail(CommandFailure.usage(Help.explain(e) + help).about(arguments));
        }
        if (command.help) {
            line.setCommandName("reseat " + arguments.getFirst());
            line.getUsageMessage(CommandLine.Help.Ansi.OFF).lines().forEach(environment::out);
            return ExitCode.DONE;
        }
        Output output = new Output(environment, command.json);
        try (Invocation call = new Invocation(environment, output, command.data)) {
            try {
                return exitCode(command, command.run(call), environment);
            } catch (CommandFailure e) {
                return output.fail(call.explained(e.about(arguments)));
            }
        } catch (RuntimeException e) {
            System.getLogger(Commands.class.getName())
                    .log(System.Logger.Level.ERROR, "a command failed", e);
            String history =
                    new ShellCommand(environment.windows(), command.data, "history").text();
            String why = "Reseat failed: " + e + ". See its log, and for what was sent: " + history;
            return output.fail(new CommandFailure(CommandFailure.Code.DEFECT, why));
        }
    }

    /// A reading command fails if its output is lost. A change keeps its exit code, so that no script repeats it.
    private static int exitCode(Subcommand command, int code, CommandEnvironment environment) {
        if (!environment.outputLost()) {
            return code;
        }
        environment.err(
                "Couldn’t write to standard output. Check where it leads, and the free space there.");
        return command instanceof StatusCommand || command instanceof HistoryCommand
                ? ExitCode.STUCK
                : code;
    }
}
