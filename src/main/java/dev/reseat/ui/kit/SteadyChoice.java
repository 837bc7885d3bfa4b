package dev.reseat.ui.kit;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.ChoiceBox;
import org.jspecify.annotations.Nullable;

/// A choice whose items follow the cluster's data. Updates wait while its list is open, so that a click hits what the user saw.
public final class SteadyChoice<T> {
    private final ChoiceBox<Item<T>> box;
    private @Nullable Runnable waiting;
    private boolean updating;

    public record Item<T>(T value, String text) {}

    /// Creates it without items.
    ///
    /// @param onSelect receives only what the user chooses
    public SteadyChoice(String id, Consumer<T> onSelect) {
        box = PanelWidgets.prepared(new WrappingChoice<Item<T>>(), id, Item::text);
        // An HBox asks for the height at the preferred width, even if it is wider.
        box.setPrefWidth(1000);
        box.setOnAction(_ -> {
            Item<T> item = box.getValue();
            if (!updating && item != null) {
                // The user's selection causes a newer update.
                waiting = null;
                onSelect.accept(item.value());
            }
        });
        box.showingProperty()
                .subscribe(open -> {
                    if (!open && waiting != null) {
                        waiting.run();
                    }
                });
    }

    public ChoiceBox<Item<T>> control() {
        return box;
    }

    /// Returns null if nothing is selected.
    public @Nullable T value() {
        Item<T> item = box.getValue();
        return item == null ? null : item.value();
    }

    /// Shows the items, or does so once the list closes.
    ///
    /// @param selected the value of one item; null for none
    public void show(List<Item<T>> items, @Nullable T selected) {
        if (box.isShowing()) {
            waiting = () -> show(items, selected);
            return;
        }
        waiting = null;
        updating = true;
        if (!box.getItems().equals(items)) {
            box.setValue(null);
            box.getItems().setAll(items);
        }
        box.setValue(
                items.stream().filter(i -> i.value().equals(selected)).findFirst().orElse(null));
        updating = false;
    }
}
