package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.state.Preferences;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableBooleanValue;

/// The user's view settings for the board: grouping, density and zoom. They persist across sessions. FX thread only.
public final class BoardSettings {
    static final int SMALLEST = 60;
    public static final int LARGEST = 160;
    private static final int USUAL = 100;

    private final IntegerProperty grouping = new SimpleIntegerProperty();
    private final BooleanProperty dense = new SimpleBooleanProperty();
    private final IntegerProperty zoom = new SimpleIntegerProperty(USUAL);

    private final ObservableBooleanValue all;
    private int available = LARGEST;

    /// @param all true while the mounts of all namespaces are shown, which have their own grouping setting
    BoardSettings(Preferences remembered, ObservableBooleanValue all) {
        this.all = all;
        all.subscribe(on -> {
            Grouping usual = on ? Grouping.NAMESPACE : Grouping.PLUGIN;
            String kept = remembered.read(groupingKey()).orElse("");
            grouping.set(Grouping.of(kept).orElse(usual).place());
        });
        dense.set(remembered.read("board.dense").filter("true"::equals).isPresent());
        zoom.set(remembered.read("board.zoom").map(BoardSettings::percent).orElse(USUAL));
        grouping.addListener((_, _, _) -> remembered.keep(groupingKey(), by().id()));
        dense.addListener((_, _, now) -> remembered.keep("board.dense", now.toString()));
        zoom.addListener((_, _, now) -> remembered.keep("board.zoom", now.toString()));
    }

    private String groupingKey() {
        return all.get() ? "board.all.grouping" : "board.grouping";
    }

    private static int percent(String look) {
        return look.matches("\\d{1,4}") ? clamp(Integer.parseInt(look)) : USUAL;
    }

    private static int clamp(long percent) {
        return Math.clamp(percent, SMALLEST, LARGEST);
    }

    Grouping by() {
        return Grouping.ALL.get(grouping.get());
    }

    /// Index of the grouping in [Grouping#ALL].
    public IntegerProperty groupingProperty() {
        return grouping;
    }

    public BooleanProperty denseProperty() {
        return dense;
    }

    /// Zoom in percent of the window's text size.
    public IntegerProperty zoomProperty() {
        return zoom;
    }

    /// Sets the largest zoom that fits. Keeps a higher setting for a larger window.
    public void limitZoom(int percent) {
        available = percent;
    }

    /// Changes the zoom by a number of percentage points, starting from the visible zoom. Does nothing if the change would have
    /// no effect.
    public void zoom(int by) {
        int seen = Math.min(zoom.get(), available);
        if (by > 0 ? seen < available : seen > SMALLEST) {
            zoom.set(clamp((long) seen + by));
        }
    }

    public void usual() {
        zoom.set(USUAL);
    }

    /// Sets the zoom so that content of a height just fits into the available height.
    public void fit(double available, double height) {
        zoom.set(clamp((long) Math.floor(USUAL * available / Math.max(1, height))));
    }
}
