package dev.reseat.app;

import dev.reseat.app.system.Preload;
import dev.reseat.app.system.StartFailure;
import dev.reseat.cli.Commands;
import dev.reseat.cli.Help;
import dev.reseat.cli.PathOption;
import dev.reseat.cli.SimilarNames;
import dev.reseat.profile.Defaults;
import dev.reseat.session.ExitCode;
import dev.reseat.tunnel.AskPassProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// Entry point. Parses the command line, and answers `--help` and `--version` without JavaFX. Only this class,
/// [Launcher] and [CommandWiring] print to the terminal and exit.
public final class Main {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    /// The only reading of the environment. Every other class gets it from here, so that a test can hand in its own.
    private static final Map<String, String> VARIABLES = System.getenv();

    private Main() {}

    public static void main(String[] args) {
        if (AskPassProgram.called(VARIABLES)) {
            AskPassProgram.main(args);
            return;
        }
        String[] all = withHelpAsOption(all(args));
        if (all.length > 0 && Commands.NAMES.contains(all[0])) {
            Preload.start();
            System.exit(command(List.of(all)));
        }
        try {
            Options options = all.length == 0 ? new Options() : read(all);
            if (options != null) {
                System.exit(new Launcher(options, VARIABLES).run());
            }
        } catch (RuntimeException | Error e) {
            // Java would only print it, and the toolkit's threads would keep the process alive.
            e.printStackTrace();
            StartFailure.tell("Reseat could not start: " + e, unattended(all), VARIABLES);
            System.exit(ExitCode.STUCK);
        }
    }

    /// Accepts `help` and `help COMMAND`, as `vault` and `git` do.
    private static String[] withHelpAsOption(String[] args) {
        if (args.length == 0 || !args[0].equals("help")) {
            return args;
        }
        return args.length > 1 && Commands.NAMES.contains(args[1])
                ? new String[] {args[1], "--help"}
                : new String[] {"--help"};
    }

    /// Runs a command. `packaging/train.sh` records several in one process, with `+` between them.
    private static int command(List<String> args) {
        int next = Boolean.getBoolean("reseat.train") ? args.indexOf("+") : -1;
        int code =
                Commands.run(
                        next < 0 ? args : args.subList(0, next),
                        new CommandWiring(VARIABLES, Defaults.ofComputer(VARIABLES)));
        return next < 0 ? code : command(args.subList(next + 1, args.size()));
    }

    /// Works also if the command line can't be parsed.
    private static boolean unattended(String[] args) {
        return Stream.of(args)
                .anyMatch(word ->
                        word.startsWith("--tour")
                                || word.equals("--json")
                                || Commands.NAMES.contains(word));
    }

    /// Explains arguments that hold a command, or something like one.
    private static Optional<String> misplacedCommand(String[] args) {
        for (String argument : args) {
            if (Commands.NAMES.contains(argument)) {
                return Optional.of("Put the command first: reseat " + argument + " …");
            }
        }
        String first = args[0];
        Optional<String> hint = Help.insteadOf(first);
        if (hint.isPresent()) {
            return Optional.of("Begin with a command, such as reseat status. " + hint.get());
        }
        if (!first.matches("[a-zA-Z]+")) {
            return Optional.empty();
        }
        return SimilarNames.correction("command", first, Commands.NAMES);
    }

    /// Parses the options. Returns null if the answer has already been printed.
    private static @Nullable Options read(String[] args) {
        Options options = new Options();
        CommandLine commandLine =
                new CommandLine(options).registerConverter(Path.class, new PathOption());
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        try {
            CommandLine.ParseResult parsed = commandLine.parseArgs(args);
            if (parsed.isUsageHelpRequested()) {
                Help.addEnvironment(commandLine);
                Commands.NAMES.forEach(
                        name -> commandLine.addSubcommand(Commands.definition(name)));
            }
            if (CommandLine.printHelpIfRequested(parsed)) {
                return null;
            }
            Optional<String> mistake = options.mistake();
            if (mistake.isPresent()) {
                throw new CommandLine.ParameterException(commandLine, mistake.get());
            }
        } catch (CommandLine.ParameterException e) {
            StartFailure.tell(
                    misplacedCommand(args).orElse(e.getMessage())
                            + System.lineSeparator()
                            + "Try reseat --help.",
                    unattended(args),
                    VARIABLES);
            System.exit(ExitCode.USAGE);
        }
        return options;
    }

    /// Arguments of the process, followed by those of the property `reseat.args`, which Maven passes as one text.
    private static String[] all(String[] args) {
        String more = System.getProperty("reseat.args", "");
        if (more.isEmpty()) {
            return args;
        }
        List<String> all = new ArrayList<>(List.of(args));
        Matcher words = WORD.matcher(more);
        while (words.find()) {
            all.add(words.group(1) != null ? words.group(1) : words.group(2));
        }
        return all.toArray(String[]::new);
    }
}
