package dev.reseat.fakes;

import dev.reseat.ui.kit.Appearance;
import dev.reseat.ui.kit.Theme;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Creates an appearance with one theme and the usual text size.
public final class FixedAppearance {
    private FixedAppearance() {}

    public static Appearance of(Theme theme) {
        return new Appearance(
                new SimpleObjectProperty<>(theme),
                new SimpleObjectProperty<>(100),
                new SimpleBooleanProperty());
    }
}
