package dev.reseat.ui.table.view;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// Keyboard shortcuts that work while the table has the focus.
final class TableKeys {
    private final Map<KeyCombination, Bound> bound = new LinkedHashMap<>();

    private record Bound(BooleanSupplier holds, Runnable action) {}

    /// @param key in the syntax of [KeyCombination#valueOf(String)]
    void on(String key, Runnable action) {
        onWhile(key, () -> true, action);
    }

    /// @param holds while false, the key event passes on
    void onWhile(String key, BooleanSupplier holds, Runnable action) {
        bound.put(KeyCombination.valueOf(key), new Bound(holds, action));
    }

    void pressed(KeyEvent e) {
        bound.forEach((key, b) -> {
            if (!e.isConsumed() && key.match(e) && b.holds().getAsBoolean()) {
                b.action().run();
                e.consume();
            }
        });
    }
}
