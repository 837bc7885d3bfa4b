package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.ScreenKey;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The keys in `reference.md` are those of the window, with the words of the shortcut overview.
@Headless
class ReferenceKeysTest {
    @Test
    void everyKeyIsListed() throws Exception {
        List<Command> commands =
                Toolkit.on(() -> {
                    WindowModel model = SampleWindow.connected().model;
                    return Commands.of(model, () -> null, () -> {});
                });
        Stream<ScreenKey> everywhere =
                commands.stream()
                        .filter(c -> !c.keys().isEmpty())
                        .map(c -> new ScreenKey(c.group(), c.keyLabels(), c.title()));
        String table =
                Stream.concat(everywhere, ScreenKeys.all().stream())
                        .map(k -> "| " + k.keys() + " | " + k.title() + " |")
                        .sorted()
                        .collect(Collectors.joining("\n"));

        assertEquals(
                table, listed(), "the tables below Keys; this is the right content:\n" + table);
    }

    private static String listed() throws IOException {
        String page = Files.readString(Path.of("src/docs/reference.md"));
        return page.substring(page.indexOf("\n## Keys"))
                .lines()
                .skip(2)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Keys"))
                .map(Messages::keys)
                .sorted()
                .collect(Collectors.joining("\n"));
    }
}
