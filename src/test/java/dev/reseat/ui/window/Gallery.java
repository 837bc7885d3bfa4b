package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import atlantafx.base.theme.PrimerDark;
import dev.reseat.ui.kit.Theme;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;
import org.junit.jupiter.api.DynamicTest;

/// Draws a situation into `target/pictures`, so that people can look at it. Fails if its words are missing, a button's text is
/// cut, a control or the side panel leaves the window or a style sheet is wrong.
///
/// Small windows are dark and others light; with `CI=true` each is both. `PICTURE_SIZE=960x500` draws all in that size.
final class Gallery {
    private static final boolean ALL = "true".equals(System.getenv("CI"));

    private static final String SIZE = System.getenv().getOrDefault("PICTURE_SIZE", "");

    private Gallery() {}

    /// @param words what only this situation says
    static DynamicTest picture(String name, Consumer<SampleWindow> situation, String... words) {
        return picture(name, SampleWindow::connected, situation, words);
    }

    static DynamicTest picture(
            String name,
            Supplier<SampleWindow> start,
            Consumer<SampleWindow> situation,
            String... words) {
        return test(name, 1280, 800, start, situation, words);
    }

    /// In a window for a small screen.
    static DynamicTest small(String name, Consumer<SampleWindow> situation, String... words) {
        return small(name, SampleWindow::connected, situation, words);
    }

    static DynamicTest small(
            String name,
            Supplier<SampleWindow> start,
            Consumer<SampleWindow> situation,
            String... words) {
        return test(name, 900, 500, start, situation, words);
    }

    /// As narrow as [#small], but higher.
    static DynamicTest narrow(
            String name,
            Supplier<SampleWindow> start,
            Consumer<SampleWindow> situation,
            String... words) {
        return test(name, 900, 640, start, situation, words);
    }

    /// All of a long page.
    static DynamicTest whole(String name, Consumer<SampleWindow> situation, String... words) {
        return test(name, 1280, 2000, SampleWindow::connected, situation, words);
    }

    private static DynamicTest test(
            String name,
            int usualWidth,
            int usualHeight,
            Supplier<SampleWindow> start,
            Consumer<SampleWindow> situation,
            String... words) {
        int cut = SIZE.indexOf('x');
        int width = cut < 0 ? usualWidth : Integer.parseInt(SIZE.substring(0, cut));
        int height = cut < 0 ? usualHeight : Integer.parseInt(SIZE.substring(cut + 1));
        return DynamicTest.dynamicTest(
                name + " " + width + "x" + height,
                () -> {
                    Toolkit.start();
                    List<Theme> themes = themes(width);
                    Map<Theme, List<String>> faults =
                            Toolkit.on(() -> {
                                SampleWindow window = start.get();
                                window.shell.themeProperty().set(themes.getFirst());
                                Scene scene = window.shown(width, height);
                                // The panes around the screens add them in their first layouts.
                                window.laidOut();
                                window.laidOut();
                                situation.accept(window);
                                window.arrange();
                                Map<Theme, List<String>> found = new EnumMap<>(Theme.class);
                                for (Theme theme : themes) {
                                    Complaints complaints = Complaints.listen();
                                    window.shell.themeProperty().set(theme);
                                    Pictures.write(file(name, theme, width, height), scene);
                                    List<String> here = faults(window.parts.window(), width, words);
                                    here.addAll(complaints.end());
                                    if (!here.isEmpty()) {
                                        found.put(theme, here);
                                    }
                                }
                                return found;
                            });
                    assertEquals(Map.of(), faults);
                });
    }

    /// Begins with the theme that the toolkit has loaded, because each change styles everything anew.
    private static List<Theme> themes(int width) {
        if (!ALL) {
            return List.of(width < 1000 ? Theme.DARK : Theme.LIGHT);
        }
        String loaded = new PrimerDark().getUserAgentStylesheet();
        return loaded.equals(Application.getUserAgentStylesheet())
                ? List.of(Theme.DARK, Theme.LIGHT)
                : List.of(Theme.LIGHT, Theme.DARK);
    }

    private static String file(String name, Theme theme, int width, int height) {
        return "%s-%s-%dx%d".formatted(name, theme.name().toLowerCase(Locale.ROOT), width, height);
    }

    private static List<String> faults(MainWindow window, int width, String... words) {
        List<Node> seen = visible(window).toList();
        String text = String.join("\n", seen.stream().flatMap(Gallery::text).toList());
        List<String> faults = new ArrayList<>();
        Stream.of(words)
                .filter(w -> !text.contains(w))
                .map(w -> "not said: " + w)
                .forEach(faults::add);
        seen.stream().filter(Gallery::cut).map(b -> "cut: " + b).forEach(faults::add);
        faults.addAll(Reach.faults(window));
        if (window.hasWorkspace()) {
            Node panel = window.workspace().panel();
            double end = panel.localToScene(panel.getLayoutBounds()).getMaxX();
            if (panel.getScene() != null && end > width + 1) {
                faults.add("the panel ends at " + end);
            }
        }
        return faults;
    }

    /// A node and everything below it that nothing hides.
    static Stream<Node> visible(Node node) {
        if (!node.isVisible()) {
            return Stream.empty();
        }
        Stream<Node> below =
                node instanceof Parent parent
                        ? parent.getChildrenUnmodifiable().stream().flatMap(Gallery::visible)
                        : Stream.empty();
        return Stream.concat(Stream.of(node), below);
    }

    private static Stream<String> text(Node node) {
        String own =
                switch (node) {
                    case Labeled labeled -> labeled.getText();
                    case TextInputControl input -> input.getText();
                    case Text text -> text.getText();
                    default -> node.getAccessibleText();
                };
        return Stream.of(own, node.getAccessibleHelp()).filter(Objects::nonNull);
    }

    /// The skin shortens the text that it draws. Names and paths may be shortened.
    private static boolean cut(Node node) {
        return node instanceof ButtonBase button
                && !button.getStyleClass().contains("code")
                && button.getChildrenUnmodifiable().stream()
                        .anyMatch(n ->
                                n instanceof Text t
                                        && !t.getText()
                                                .replace("\n", "")
                                                .equals(button.getText().replace("\n", "")));
    }
}
