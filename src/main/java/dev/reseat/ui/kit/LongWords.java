package dev.reseat.ui.kit;

import dev.reseat.ui.text.LineBreaks;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// Breaks a path or host name that is wider than its label or button after a separator. The toolkit would break it at any letter.
final class LongWords {
    /// Shorter words aren't measured.
    private static final Pattern LONG = Pattern.compile("\\S{25,}");

    private LongWords() {}

    /// Returns the height that a control needs at a width.
    ///
    /// @param usual the height that the toolkit has found
    static double height(Labeled control, double width, double usual) {
        double inner = width - control.snappedLeftInset() - control.snappedRightInset();
        return broken(control, inner)
                .map(lines -> {
                    Text text = text(lines, control.getFont());
                    text.setWrappingWidth(inner);
                    text.setLineSpacing(control.getLineSpacing());
                    double around = control.snappedTopInset() + control.snappedBottomInset();
                    return Math.max(
                            usual, control.snapSizeY(text.getLayoutBounds().getHeight() + around));
                })
                .orElse(usual);
    }

    /// Replaces the text that the toolkit has laid out.
    static void draw(Labeled control) {
        double inner =
                control.getWidth() - control.snappedLeftInset() - control.snappedRightInset();
        Optional<String> lines = broken(control, inner);
        if (lines.isEmpty()) {
            return;
        }
        for (Node child : control.getChildrenUnmodifiable()) {
            if (child instanceof Text text) {
                text.setText(lines.get());
                text.setWrappingWidth(inner);
                double top = (control.getHeight() - text.getLayoutBounds().getHeight()) / 2;
                text.relocate(control.snappedLeftInset(), top);
            }
        }
    }

    /// Returns the text with line breaks in its long words. Empty if all fit.
    private static Optional<String> broken(Labeled control, double width) {
        Font font = control.getFont();
        String whole = control.getText();
        if (width < 4 * font.getSize() || whole == null || control.getGraphic() != null) {
            return Optional.empty();
        }
        String lines =
                LONG.matcher(whole)
                        .replaceAll(word ->
                                Matcher.quoteReplacement(breakWord(word.group(), font, width)));
        return lines.equals(whole) ? Optional.empty() : Optional.of(lines);
    }

    private static String breakWord(String word, Font font, double width) {
        return String.join("\n", LineBreaks.of(word, rest -> fitting(rest, font, width)));
    }

    /// Returns the number of letters at the beginning of a word that fit, at least one.
    private static int fitting(String word, Font font, double width) {
        // no line holds more, and a server can send a word of any length
        int letters = Math.min(word.length(), (int) width);
        while (letters > 1) {
            double needed = text(word.substring(0, letters), font).getLayoutBounds().getWidth();
            if (needed <= width) {
                break;
            }
            letters = Math.max(1, (int) (letters * width / needed));
        }
        return letters;
    }

    private static Text text(String words, Font font) {
        Text text = new Text(words);
        text.setFont(font);
        return text;
    }
}
