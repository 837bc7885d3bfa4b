package dev.reseat.cli;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.text.OneLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Prints lines for people, and one document for programs. Control characters become visible, because a terminal would execute
/// those in a server's text. Thread-safe.
final class Output {
    private static final String ESCAPE = "\033[";

    private final CommandEnvironment environment;
    private final boolean json;
    private final boolean redraws;
    private final boolean colors;
    private final ObjectNode document = JsonNodeFactory.instance.objectNode();
    private final ArrayNode notes = document.arrayNode();

    /// Number of lines at the end of the screen that the next output replaces.
    private int drawn;

    private Supplier<String> lastLine = () -> "";
    private String lastPrinted = "";

    /// The exit code, once the command has ended.
    private OptionalInt ended = OptionalInt.empty();

    enum Tone {
        PLAIN(""),
        STRONG("1"),
        GOOD("32"),
        WARNING("33"),
        BAD("31");

        private final String color;

        Tone(String color) {
            this.color = color;
        }
    }

    record StyledText(Tone tone, String text) {}

    /// @param json true to print the document, and the lines to standard error
    Output(CommandEnvironment environment, boolean json) {
        this.environment = environment;
        this.json = json;
        Map<String, String> variables = environment.variables();
        String terminal = variables.getOrDefault("TERM", variables.getOrDefault("WT_SESSION", ""));
        this.redraws =
                !json
                        && !terminal.isEmpty()
                        && !terminal.equals("dumb")
                        && environment.keyboard().isPresent();
        this.colors = redraws && variables.getOrDefault("NO_COLOR", "").isEmpty();
    }

    boolean json() {
        return json;
    }

    boolean redraws() {
        return redraws;
    }

    /// Returns the fields of the document, whatever its format will be. Only the command's thread may change them.
    ObjectNode document() {
        return document;
    }

    void say(String text) {
        say(Tone.PLAIN, text);
    }

    synchronized void say(Tone tone, String text) {
        print(erased() + painted(tone, text), json);
    }

    /// Prints a remark to standard error, and adds it to the document. Ignores an empty one.
    synchronized void note(String text) {
        if (text.isEmpty()) {
            return;
        }
        notes.add(text);
        print(erased() + painted(Tone.PLAIN, text), true);
    }

    /// Adds a remark like [#note], but prints it like [#say]. It holds on a healthy cluster, where a job expects no error output.
    synchronized void quietNote(String text) {
        notes.add(text);
        say(text);
    }

    /// Prints a warning, also after the end: then to standard error.
    synchronized void warn(String text) {
        if (ended.isPresent()) {
            environment.err(harmless(text));
        } else {
            say(Tone.WARNING, text);
        }
    }

    synchronized boolean ended() {
        return ended.isPresent();
    }

    /// Prints rows with aligned columns.
    void table(List<Map.Entry<Tone, List<String>>> rows) {
        Map<Integer, Integer> widths = new HashMap<>();
        for (var row : rows) {
            for (int c = 0; c < row.getValue().size(); c++) {
                widths.merge(c, row.getValue().get(c).length(), Math::max);
            }
        }
        for (var row : rows) {
            StringBuilder line = new StringBuilder();
            for (int c = 0; c < row.getValue().size(); c++) {
                String cell = row.getValue().get(c);
                line.append("  ")
                        .append(cell)
                        .repeat(' ', widths.getOrDefault(c, 0) - cell.length());
            }
            say(row.getKey(), line.toString().stripTrailing());
        }
    }

    /// Replaces the lines that were drawn last. Turns wrapping off meanwhile, so that each takes one row.
    synchronized void draw(List<StyledText> lines) {
        String all =
                lines.stream()
                        .map(l -> painted(l.tone(), l.text()))
                        .collect(Collectors.joining(System.lineSeparator()));
        print(erased() + ESCAPE + "?7l" + all + ESCAPE + "?7h", false);
        drawn = lines.size();
    }

    /// Leaves the drawn lines on the screen.
    synchronized void keepDrawn() {
        drawn = 0;
    }

    private String erased() {
        int lines = drawn;
        drawn = 0;
        return lines == 0 ? "" : "\r" + ESCAPE + lines + "A" + ESCAPE + "J";
    }

    private String painted(Tone tone, String text) {
        String safe = harmless(text);
        return colors && tone != Tone.PLAIN
                ? ESCAPE + tone.color + "m" + safe + ESCAPE + "0m"
                : safe;
    }

    /// Keeps a text on one line, so that it can't pass for a line of Reseat or a command of a CI runner. Quotes a doubled
    /// error of the server once.
    static String harmless(String text) {
        return HiddenCharacters.inText(OneLine.once(text.lines().collect(Collectors.joining(" "))));
    }

    private void print(String line, boolean toError) {
        if (ended.isPresent()) {
            return;
        }
        lastPrinted = line;
        if (toError) {
            environment.err(line);
        } else {
            environment.out(line);
        }
    }

    /// Sets what is said last, however the command ends. An empty text says nothing.
    synchronized void endWith(Supplier<String> line) {
        lastLine = line;
    }

    /// Prints why a command ends, and its document.
    synchronized int fail(CommandFailure failure) {
        lastLine = () -> "";
        String why = painted(Tone.PLAIN, failure.why());
        // A note can have the same cause, such as a history that can't be read.
        if (!lastPrinted.equals(why)) {
            print(erased() + why, true);
        }
        document.put("code", failure.code()).put("why", failure.why());
        return end("reseat-refusal/1", failure.exitCode());
    }

    /// Prints the document. Only warnings are printed after it.
    ///
    /// @return the exit code of the first call, because a signal can end a command whose own thread goes on
    synchronized int end(String format, int exitCode) {
        if (ended.isPresent()) {
            return ended.getAsInt();
        }
        note(lastLine.get());
        ended = OptionalInt.of(exitCode);
        if (json) {
            ObjectNode whole =
                    document.objectNode().put("format", format).put("exitCode", exitCode);
            whole.setAll(document);
            whole.set("notes", notes);
            // ASCII passes every terminal and every code page.
            JsonMapper mapper =
                    JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
            environment.out(mapper.writerWithDefaultPrettyPrinter().writeValueAsString(whole));
        }
        return exitCode;
    }
}
