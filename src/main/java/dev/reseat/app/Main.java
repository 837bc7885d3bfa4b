package dev.reseat.app;

import dev.reseat.tour.ExitCode;
import dev.reseat.tunnel.AskPassProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// Entry point. Parses the command line, and answers `--help` and `--version` without JavaFX. Only this class and
/// [Launcher] print to the terminal and exit.
public final class Main {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    private Main() {}

    public static void main(String[] args) {
        if (AskPassProgram.called()) {
            AskPassProgram.main(args);
            return;
        }
        String[] all = all(args);
        try {
            Options options = all.length == 0 ? new Options() : read(all);
            if (options != null) {
                System.exit(new Launcher(options).run());
            }
        } catch (RuntimeException | Error e) {
            // Java would only print it, and the toolkit's threads would keep the process alive.
            e.printStackTrace();
            StartFailure.tell("Reseat could not start: " + e, namesTour(all));
            System.exit(ExitCode.STUCK);
        }
    }

    /// Works also if the command line can't be parsed.
    private static boolean namesTour(String[] args) {
        return Stream.of(args).anyMatch(word -> word.startsWith("--tour"));
    }

    /// Parses the options. Returns null if the answer has already been printed.
    private static @Nullable Options read(String[] args) {
        Options options = new Options();
        CommandLine commandLine = new CommandLine(options);
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        try {
            CommandLine.ParseResult parsed = commandLine.parseArgs(args);
            if (CommandLine.printHelpIfRequested(parsed)) {
                return null;
            }
            Optional<String> mistake = options.mistake();
            if (mistake.isPresent()) {
                throw new CommandLine.ParameterException(commandLine, mistake.get());
            }
        } catch (CommandLine.ParameterException e) {
            StartFailure.tell(
                    e.getMessage() + System.lineSeparator() + "Try reseat --help.",
                    namesTour(args));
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
