package dev.reseat.ui.kit;

import dev.reseat.ui.state.DetailsTarget;
import javafx.scene.layout.Region;

/// The methods that the window needs of every screen.
public interface Page {
    Region node();

    void focusFilter();

    void focusContent();

    /// Moves the cursor to an item, if the screen lists such items.
    default void moveCursorTo(DetailsTarget item) {}
}
