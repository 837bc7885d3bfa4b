package dev.reseat.ui.kit;

import dev.reseat.ui.kit.desktop.TextClipboard;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;

/// Buttons that copy text to the clipboard. The last one used shows a check mark.
public final class CopyButtons {
    private @Nullable Button last;

    /// Creates a small copy button.
    ///
    /// @param tooltip also for screen readers
    public Button button(String id, String tooltip, Supplier<String> text) {
        Button button = PanelWidgets.iconButton("details-copy-" + id, Icon.COPY.node(13), tooltip);
        button.getStyleClass().add("copy-button");
        button.setMinHeight(Button.USE_PREF_SIZE);
        button.setOnAction(_ -> {
            TextClipboard.copy(text.get());
            Button before = last;
            if (before != null) {
                before.setGraphic(Icon.COPY.node(13));
            }
            button.setGraphic(Icon.CHECK.node(13));
            last = button;
        });
        return button;
    }
}
