package dev.reseat.ui.window;

import dev.reseat.ui.state.Notifications;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.util.Duration;
import org.controlsfx.control.NotificationPane;

/// Shows notifications over the lower edge of the screen for a few seconds.
final class NotificationView extends NotificationPane {
    private static final Duration READ = Duration.seconds(8);

    private final Label text = new Label();
    private final PauseTransition away = new PauseTransition(READ);

    NotificationView(Node screen, Notifications notifications) {
        super(screen);
        setShowFromTop(false);
        setFocusTraversable(false);
        setMinSize(0, 0);
        // The pane's own label doesn't wrap, and file names are long.
        text.setWrapText(true);
        text.setId("notification");
        setGraphic(text);
        away.setOnFinished(_ -> notifications.clear());
        setOnHidden(_ -> notifications.clear());
        notifications.textProperty().subscribe((String sentence) -> show(sentence));
    }

    @Override
    public void show(String sentence) {
        if (sentence.isEmpty()) {
            away.stop();
            hide();
        } else {
            text.setText(sentence);
            away.playFromStart();
            show();
        }
    }
}
