package dev.reseat.ui.kit.popup;

import dev.reseat.ui.kit.SteadyCaret;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;

/// A popup with a search field and a list of results. The focus stays in the field: the arrow keys move in the list, and Enter
/// takes the selected result.
public abstract class SearchPopover<T> extends Popover {
    protected final TextField field = SteadyCaret.in(new TextField());
    protected final ListView<T> list = new ListView<>();

    /// @param typed the text of the field, bound in both directions
    protected SearchPopover(Pos where, Runnable elsewhere, StringProperty typed) {
        super(where, elsewhere);
        field.textProperty().bindBidirectional(typed);
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        list.getStyleClass().add("quiet-list");
        list.setFocusTraversable(false);
        list.prefHeightProperty()
                .bind(
                        Bindings.max(2, Bindings.size(list.getItems()))
                                .multiply(list.fixedCellSizeProperty())
                                .add(4));
    }

    /// Sets the texts of the empty field and the empty list.
    protected final void label(String prompt, String nothing) {
        field.setPromptText(prompt);
        field.setAccessibleText(prompt);
        list.setPlaceholder(new Label(nothing));
    }

    protected final void show(List<T> results) {
        list.getItems().setAll(results);
        list.getSelectionModel().clearSelection();
        list.scrollTo(0);
        move(0, 1);
    }

    /// Runs for the result that the user selects.
    protected abstract void take(T result);

    /// Returns false for a line that can't be selected, such as a heading.
    protected boolean selectable(T line) {
        return true;
    }

    protected void enter() {
        T selected = list.getSelectionModel().getSelectedItem();
        if (selected != null) {
            take(selected);
        }
    }

    private void pressed(KeyEvent e) {
        int at = list.getSelectionModel().getSelectedIndex();
        switch (e.getCode()) {
            case ENTER -> enter();
            case DOWN -> move(at + 1, 1);
            case UP -> move(at - 1, -1);
            case PAGE_DOWN -> move(Math.min(at + 8, list.getItems().size() - 1), -1);
            case PAGE_UP -> move(Math.max(at - 8, 0), 1);
            default -> {
                return;
            }
        }
        e.consume();
    }

    /// Selects the next result from a position.
    protected final void move(int from, int by) {
        for (int i = from; i >= 0 && i < list.getItems().size(); i += by) {
            if (selectable(list.getItems().get(i))) {
                list.getSelectionModel().select(i);
                // scroll to the top for the first result, so that its heading is visible
                list.scrollTo(i == 1 ? 0 : Math.max(0, i - 6));
                return;
            }
        }
    }
}
