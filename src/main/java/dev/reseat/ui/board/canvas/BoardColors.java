package dev.reseat.ui.board.canvas;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.beans.value.ObservableValue;
import javafx.css.CssMetaData;
import javafx.css.Styleable;
import javafx.css.StyleableProperty;
import javafx.css.StyleablePropertyFactory;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;

/// Reads the board's colors from the stylesheets. An invisible node.
public final class BoardColors extends Region {
    private static final StyleablePropertyFactory<BoardColors> FACTORY =
            new StyleablePropertyFactory<>(Region.getClassCssMetaData());

    private final Map<BoardColor, StyleableProperty<Color>> colors =
            new EnumMap<>(BoardColor.class);

    public BoardColors(Runnable changed) {
        for (BoardColor color : BoardColor.values()) {
            String name = color.property();
            StyleableProperty<Color> property =
                    FACTORY.createStyleableColorProperty(
                            this, name, name, s -> s.property(color), Color.GRAY);
            ((ObservableValue<?>) property).addListener((_, _, _) -> changed.run());
            colors.put(color, property);
        }
        getStyleClass().add("board-inks");
        setManaged(false);
        setMouseTransparent(true);
    }

    private StyleableProperty<Color> property(BoardColor color) {
        return Objects.requireNonNull(colors.get(color));
    }

    public Color of(BoardColor color) {
        return property(color).getValue();
    }

    @Override
    public List<CssMetaData<? extends Styleable, ?>> getCssMetaData() {
        return FACTORY.getCssMetaData();
    }
}
