package dev.reseat.ui.kit;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.IntegerProperty;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// A row of toggle buttons of which one is on, bound to its index. The arrow keys move between them.
public final class Segmented extends HBox {
    private final List<ToggleButton> buttons = new ArrayList<>();
    private final IntegerProperty selected;
    private final Lazy<Tooltip> reason = new Lazy<>(() -> PanelWidgets.tooltip(""));

    /// @param idPrefix each node id is this prefix, a dash and one of `ids`
    /// @param ids short words, one per segment
    /// @param selected index of the selected segment, bound in both directions
    public Segmented(String idPrefix, List<String> ids, IntegerProperty selected) {
        this.selected = selected;
        getStyleClass().add("segmented");
        setMinWidth(USE_PREF_SIZE);
        ToggleGroup group = new ToggleGroup();
        for (int i = 0; i < ids.size(); i++) {
            buttons.add(segment(idPrefix + "-" + ids.get(i), i, group));
        }
        getChildren().setAll(buttons);
        selected.addListener((_, _, now) -> select(now.intValue()));
        select(selected.get());
    }

    private ToggleButton segment(String id, int number, ToggleGroup group) {
        ToggleButton button = new ToggleButton();
        button.setId(id);
        button.setToggleGroup(group);
        button.getStyleClass().setAll("segment");
        button.setOnAction(_ -> {
            selected.set(number);
            select(number);
        });
        button.setOnKeyPressed(e -> {
            int step = e.getCode() == KeyCode.RIGHT ? 1 : e.getCode() == KeyCode.LEFT ? -1 : 0;
            int next = number + step;
            while (step != 0 && next >= 0 && next < buttons.size() && !usable(next)) {
                next += step;
            }
            if (step != 0 && next >= 0 && next < buttons.size()) {
                selected.set(next);
                buttons.get(next).requestFocus();
                e.consume();
            }
        });
        return button;
    }

    private boolean usable(int number) {
        return buttons.get(number).isManaged() && !buttons.get(number).isDisabled();
    }

    /// Spreads the segments over the whole row, and tells screen readers which choice they belong to.
    public void fill(String name) {
        for (ToggleButton button : buttons) {
            button.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
            button.accessibleTextProperty().bind(button.textProperty().map(t -> name + ": " + t));
            setHgrow(button, Priority.ALWAYS);
        }
    }

    /// Says why a segment is disabled. The row has the tooltip, because a disabled button shows none.
    public void explain(String why) {
        buttons.forEach(button -> button.setAccessibleHelp(why));
        PanelWidgets.explain(this, reason, why);
    }

    public void enable(int number, boolean enabled) {
        buttons.get(number).setDisable(!enabled);
    }

    /// Shows a segment as selected, whatever the user selected.
    public void select(int number) {
        for (int i = 0; i < buttons.size(); i++) {
            buttons.get(i).setSelected(i == number);
        }
    }

    public void offer(int number, boolean offered) {
        Visibility.show(buttons.get(number), offered);
    }

    public void label(List<String> texts) {
        for (int i = 0; i < buttons.size(); i++) {
            buttons.get(i).setText(texts.get(i));
        }
    }
}
