import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.Stylesheet;

/// Converts all style sheets in a folder to JavaFX's binary format, into another folder. The theme keeps only the rules that Reseat
/// needs, because JavaFX reads all of them at every start.
final class Sheets {
    /// Matches the theme's selectors for controls that Reseat doesn't have: two thirds.
    private static final Pattern ABSENT = Pattern.compile("^\\s*\\.(accordion|alert|bb-code|breadcrumbs|calendar|caption-menu|chart"
            + "|choice-dialog|color-p|custom-color|custom-text|date-picker|default-color|dialog-pane|html-editor|menu-bar|message"
            + "|modal|notification|pagination|radio-button|ring-progress|segmented-control|slider|spinner|split-menu|tab-|text-input-dialog"
            + "|tile|titled-pane|toggle-switch|tool-bar|tree-)|ikonli");
    private static final Pattern RULE = Pattern.compile("([^{}]+)(\\{[^{}]*})");
    private static final Pattern CONTROL = Pattern.compile("javafx/scene/control/(\\w+)");

    private Sheets() {}

    public static void main(String[] args) throws IOException {
        Path from = Path.of(args[0]);
        Path to = Path.of(args[1]);
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : (Iterable<Path>) all::iterator) {
                if (file.toString().endsWith(".class")) {
                    check(file);
                } else if (file.toString().endsWith(".css")) {
                    if (file.getFileName().toString().startsWith("primer-")) {
                        shorten(file);
                    }
                    Path binary = to.resolve(from.relativize(file).toString().replaceFirst("css$", "bss"));
                    Files.createDirectories(binary.getParent());
                    Stylesheet.convertToBinary(file.toFile(), binary.toFile());
                }
            }
        }
    }

    /// Fails if a class uses a control without rules.
    private static void check(Path file) throws IOException {
        CONTROL.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).results().map(found -> found.group(1)).forEach(name -> {
            String style = name.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
            if (ABSENT.matcher("." + style).find()) {
                throw new IllegalStateException(file + " uses " + name + ", whose style Sheets.java leaves out");
            }
        });
    }

    private static void shorten(Path theme) throws IOException {
        String rules = Files.readString(theme).replaceAll("(?s)/\\*.*?\\*/", "");
        Files.writeString(theme, RULE.matcher(rules).replaceAll(Sheets::needed));
    }

    private static String needed(MatchResult rule) {
        String selectors = Stream.of(rule.group(1).split(","))
                .filter(selector -> !ABSENT.matcher(selector).find())
                .collect(Collectors.joining(","));
        return selectors.isEmpty() ? "" : Matcher.quoteReplacement(selectors + rule.group(2));
    }
}
