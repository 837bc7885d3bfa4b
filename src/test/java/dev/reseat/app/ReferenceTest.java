package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.system.Display;
import dev.reseat.fakes.AskedVariables;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnvironmentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// `reference.md` and the man page name what the program knows, and nothing else.
class ReferenceTest {
    private static final Path HOME = Path.of("/home/nobody");

    private final String page = read("src/docs/reference.md");
    private final String man = read("packaging/linux/reseat.1").replace("\\-", "-");

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file)).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /// The text from a heading to the next one that isn't below it.
    private static String below(String heading, String text) {
        Matcher part =
                Pattern.compile(
                                "(?ms)^"
                                        + heading
                                        + "$.*?(?=^#{2,"
                                        + heading.indexOf(' ')
                                        + "} |\\z)")
                        .matcher(text);
        assertTrue(part.find(), "no heading " + heading);
        return part.group();
    }

    /// The first cells of a table's rows, without the code marks.
    private static Set<String> firstCells(String text) {
        return found("(?m)^\\| `([^`]+)`", text);
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(m -> m.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theOptionsAreThoseOfTheCommandLine() {
        Set<String> options =
                new CommandLine(new Options())
                        .getCommandSpec().options().stream()
                                .map(o -> o.longestName())
                                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(
                options,
                found("(?<![\\w-])(?<!status )(--[a-z][a-z-]*)", below("## Command line", page)));
    }

    @Test
    void everyExitCodeIsExplainedAsInTheHelp() {
        String codes = below("## Exit codes", read("src/docs/automation.md")).replace("`", "");
        new CommandLine(new Options())
                .getCommandSpec()
                .usageMessage()
                .exitCodeList()
                .forEach((code, meaning) ->
                        assertTrue(
                                codes.contains("| " + code + " | " + meaning + " |"),
                                () -> code + ": " + meaning));
    }

    @Test
    void everyServerAndProblemCanBePractised() {
        String options = below("## Command line", page);
        for (SimulatedServer server : SimulatedServer.values()) {
            assertTrue(options.contains("`" + server.id() + "`"), server::id);
        }
        assertEquals(
                Stream.of(BadDay.values()).map(BadDay::id).collect(Collectors.toSet()),
                firstCells(below("### Practice scenarios", page)));
    }

    @Test
    void everyVariableIsNamed() {
        AskedVariables asked = new AskedVariables();
        new EnvironmentReader(asked, HOME, new Defaults(java.util.Map.of(), List.of()), HOME)
                .read();
        Display.of("Linux", asked);
        for (String system : List.of("Linux", "Windows 11", "Mac OS X")) {
            Directories.of(null, system, asked, HOME);
            Defaults.file(system, asked);
        }
        assertTrue(asked.names().contains("VAULT_ADDR"), asked.names()::toString);
        for (String name : asked.names()) {
            String shown = name.replace("BAO_", "VAULT_");
            assertTrue(page.contains(shown) || page.contains(name), "reference.md lacks " + name);
            boolean onLinux = !name.endsWith("APPDATA") && !name.equals("ProgramData");
            assertTrue(
                    !onLinux || man.contains(shown) || man.contains(name),
                    "the man page lacks " + name);
        }
    }

    @Test
    void everyFileIsNamed() {
        Directories folders = new Directories(HOME, HOME, HOME);
        for (Path file :
                List.of(
                        folders.settingsFile(),
                        folders.looksFile(),
                        folders.connectionsFile(),
                        folders.journalFile(),
                        folders.temporaryMountsFile(),
                        folders.logFile())) {
            String name = file.getFileName().toString();
            assertTrue(firstCells(below("## Files", page)).contains(name), name);
            assertTrue(man.contains(name), "the man page lacks " + name);
        }
    }

    @Test
    void theExampleOfDefaultsHasEveryNameAndNoMistake(@TempDir Path folder) throws IOException {
        String example =
                read("src/docs/deployment.md").split("```properties\n", 2)[1].split("```", 2)[0];
        Path file = folder.resolve("defaults.properties");
        Files.writeString(file, example);

        Defaults read = Defaults.read(file);

        assertEquals(List.of(), read.trouble());
        assertEquals(Defaults.KNOWN, read.values().keySet());
    }
}
