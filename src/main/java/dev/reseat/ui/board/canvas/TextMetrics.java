package dev.reseat.ui.board.canvas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// Fonts and text widths of the board. The stylesheet sets the fonts on invisible labels.
public final class TextMetrics implements TextSizes {
    /// Limits the cache of text widths, because scrolling through 14,000 mounts would fill it.
    private static final int CACHE_SIZE = 4000;

    private final Label name = sample("strong");
    private final Label small = sample("board-small");
    private final Label code = sample("code");
    private final Label badge = sample("badge");
    private final Label heading = sample("section");
    private final Text ruler = new Text();
    private final Map<Font, Map<String, Double>> widths = new HashMap<>();
    private final Map<Font, Font> scaled = new HashMap<>();
    private double zoom = 1;

    private static Label sample(String styleClass) {
        Label label = new Label();
        label.getStyleClass().addAll("board-sample", styleClass);
        label.setManaged(false);
        label.setMouseTransparent(true);
        return label;
    }

    /// The labels; add them to the scene.
    public List<Label> samples() {
        return List.of(name, small, code, badge, heading);
    }

    Font font(FontFace face) {
        Label sample =
                switch (face) {
                    case NAME -> name;
                    case SMALL -> small;
                    case CODE -> code;
                    case BADGE -> badge;
                    case HEADING -> heading;
                };
        return scaled(sample.getFont());
    }

    /// The font size of names.
    public double size() {
        return font(FontFace.NAME).getSize();
    }

    /// Sets the zoom; 1 for the size of the window's text.
    public void zoom(double factor) {
        if (factor != zoom) {
            zoom = factor;
            scaled.clear();
        }
    }

    /// The font size of names without zoom.
    public double unzoomed() {
        return name.getFont().getSize();
    }

    private Font scaled(Font font) {
        return zoom == 1
                ? font
                : scaled.computeIfAbsent(font, f -> new Font(f.getName(), f.getSize() * zoom));
    }

    @Override
    public double width(FontFace face, String text) {
        return width(font(face), text);
    }

    private double width(Font font, String text) {
        Map<String, Double> known = widths.computeIfAbsent(font, _ -> new HashMap<>());
        if (known.size() > CACHE_SIZE) {
            known.clear();
        }
        return known.computeIfAbsent(
                text,
                t -> {
                    ruler.setFont(font);
                    ruler.setText(t);
                    return ruler.getLayoutBounds().getWidth();
                });
    }
}
