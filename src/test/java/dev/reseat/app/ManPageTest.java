package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// The man page is written by hand. It must match `--help`.
class ManPageTest {
    private final CommandLine.Model.CommandSpec command =
            new CommandLine(new Options()).getCommandSpec();
    private final String page = read();

    private static String read() {
        try {
            return Files.readString(Path.of("packaging", "linux", "reseat.1"))
                    .replace("\r\n", "\n")
                    .replace("\\-", "-")
                    .replace("\\[u2026]", "…")
                    .replaceAll("\\\\f[IR]", "")
                    .replaceAll("(?m)^\\.(B|BR|BI|I) ", "")
                    .replaceAll(" ?\" ?, ?\" ?|, ", ", ")
                    .replace("\"", "");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void everyOptionStandsThereAsHelpDescribesIt() {
        for (OptionSpec option : command.options()) {
            String entry = String.join(", ", option.names());
            assertTrue(page.contains("\n" + entry), "no entry for " + entry);
            assertDescribed(option.longestName(), option.description());
            if (option.arity().max() > 0) {
                assertTrue(
                        page.matches(
                                "(?s).*"
                                        + option.longestName()
                                        + "[ \\[]+"
                                        + option.paramLabel()
                                        + ".*"),
                        option.longestName() + " without its " + option.paramLabel());
            }
        }
        command.positionalParameters()
                .forEach(p -> assertDescribed(p.paramLabel(), p.description()));
    }

    private void assertDescribed(String name, String... description) {
        String said = String.join(" ", Arrays.asList(description));
        assertTrue(page.contains("\n" + said + "\n"), name + " is not described as: " + said);
    }

    @Test
    void everyExitCodeStandsThereAsHelpDescribesIt() {
        command.usageMessage()
                .exitCodeList()
                .forEach((code, meaning) ->
                        assertTrue(
                                page.contains("\n" + code + "\n" + meaning + "\n"),
                                code + " is not described as: " + meaning));
    }

    @Test
    void everyCommandStandsThereAsHelpDescribesIt() {
        for (String name : Commands.NAMES) {
            assertDescribed(
                    name, Commands.definition(name).getCommandSpec().usageMessage().description());
        }
    }

    @Test
    void noOtherOptionStandsThere() {
        Set<String> named = new TreeSet<>();
        Pattern.compile("(?<![\\w-])(?<!status )--[a-z-]+")
                .matcher(page)
                .results()
                .forEach(m -> named.add(m.group()));
        Set<String> known = new TreeSet<>();
        command.options().forEach(o -> known.add(o.longestName()));
        assertEquals(known, named);
    }
}
