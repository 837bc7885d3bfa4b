package dev.reseat.ui.kit;

import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import org.jspecify.annotations.Nullable;

/// A list cell that is never wider than its list, so that long text is truncated.
public final class LineCell<T> extends ListCell<T> {
    private final Function<T, Node> line;
    private final Function<T, String> accessibleText;

    /// @param accessibleText describes an item for screen readers
    public LineCell(Function<T, Node> line, Function<T, String> accessibleText, Consumer<T> click) {
        this.line = line;
        this.accessibleText = accessibleText;
        setPrefWidth(0);
        setOnMouseClicked(_ -> {
            T item = getItem();
            if (item != null) {
                click.accept(item);
            }
        });
    }

    @Override
    protected void updateItem(@Nullable T item, boolean empty) {
        super.updateItem(item, empty);
        setGraphic(item == null ? null : line.apply(item));
        setAccessibleText(item == null ? null : accessibleText.apply(item));
    }
}
