package dev.reseat.ui.refresh;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import javafx.scene.control.Button;
import javafx.scene.shape.Circle;

/// Shows the refresh state in the header. A click pauses or resumes.
public final class LivePill extends Button {
    private final Circle lamp = new Circle(3.5);
    private LiveText words = LiveText.NOTHING;
    private boolean narrow;

    public LivePill(Runnable toggle) {
        setId("window-live");
        setGraphic(lamp);
        setMinWidth(USE_PREF_SIZE);
        setOnAction(_ -> toggle.run());
        paint();
    }

    public void show(LiveText now) {
        if (!now.equals(words)) {
            words = now;
            paint();
        }
    }

    /// Switches to a short text if there is little space.
    public void compact(boolean isNarrow) {
        narrow = isNarrow;
        paint();
    }

    private void paint() {
        setText(narrow ? words.little() : words.pill().word());
        String tone = words.pill().tone().styleClass();
        getStyleClass().setAll("badge", "pill", tone);
        lamp.getStyleClass().setAll("lamp", tone);
        PanelWidgets.explain(this, words.pill().why());
        setAccessibleText(Messages.text("live.say", words.pill().word(), words.pill().why()));
    }
}
