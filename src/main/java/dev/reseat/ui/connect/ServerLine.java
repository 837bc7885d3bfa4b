package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.Problem;
import dev.reseat.ui.connect.model.ServerDescription;
import dev.reseat.ui.connect.model.ServerPreview;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.shape.Circle;
import javafx.util.Duration;

/// Describes the server below the address in a few words, unless a problem says the same. Its height is fixed, so that the
/// controls below don't move under the pointer.
final class ServerLine extends HBox {
    /// After this time without an answer, the line names the pending step.
    private static final Duration SLOW_AFTER = Duration.seconds(1);

    private final ConnectModel model;
    private final Circle lamp = new Circle(4.5);
    private final Label text = PanelWidgets.muted("");
    private final PauseTransition slowTimer = new PauseTransition(SLOW_AFTER);

    ServerLine(ConnectModel model) {
        this.model = model;
        setId("connect-sight");
        getStyleClass().add("server-line");
        setAlignment(Pos.BASELINE_LEFT);
        getChildren().setAll(lamp, text);
        slowTimer.setOnFinished(_ -> text.textProperty().bind(model.preview().waitingProperty()));
        model.preview().property().subscribe(this::show);
        model.form().address().subscribe(_ -> show(model.preview().property().get()));
        model.problemProperty().subscribe(_ -> show(model.preview().property().get()));
    }

    private void show(ServerDescription server) {
        Notice brief = server.brief();
        lamp.getStyleClass().setAll("lamp", brief.tone().styleClass());
        Optional<String> problem = model.problemProperty().get().map(Problem::what);
        String sentence = problem.equals(Optional.of(brief.sentence())) ? "" : brief.sentence();
        Visibility.show(lamp, !sentence.isEmpty());
        boolean nowhere =
                model.form().address().get().isBlank()
                        && model.form().route().typed().direct()
                        && model.form().offer().address() == null;
        text.textProperty().unbind();
        text.setText(
                nowhere && sentence.isEmpty() ? Messages.text("connect.address.unset") : sentence);
        slowTimer.stop();
        if (server.equals(ServerPreview.LOOKING)) {
            slowTimer.play();
        }
    }
}
