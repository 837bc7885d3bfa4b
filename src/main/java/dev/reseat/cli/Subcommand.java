package dev.reseat.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A command, with the options that all of them have. Picocli fills in the fields.
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n")
abstract class Subcommand {
    @Option(
            names = "--json",
            order = 90,
            description =
                    "Print one JSON document, also for a refusal. Other text goes to standard error.")
    boolean json;

    @Option(
            names = "--data",
            order = 91,
            paramLabel = "DIR",
            description = "Use the connections and the history in DIR.")
    @Nullable Path data;

    @Option(
            names = {"-h", "--help"},
            order = 92,
            usageHelp = true,
            description = "Show this help message and exit.")
    boolean help;

    /// Returns the exit code, after printing the document.
    abstract int run(Invocation call) throws CommandFailure;
}
