package dev.reseat.ui.namespaces;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// Shows the progress of reading all namespaces. Appears below the table and the board.
public final class AllNamespacesBar extends HBox {
    public AllNamespacesBar(AllNamespacesModel model) {
        Label summary = new Label();
        summary.setId("namespaces-all-summary");
        summary.getStyleClass().add("muted");
        summary.textProperty().bind(model.summaryProperty());
        ProgressBar progress = new ProgressBar(0);
        progress.setId("namespaces-all-progress");
        progress.setPrefWidth(160);
        Button cancel =
                PanelWidgets.button(
                        "namespaces-all-cancel",
                        Messages.text("namespaces.all.cancel"),
                        model::cancel);
        cancel.setMinWidth(Region.USE_PREF_SIZE);
        getStyleClass().add("list-line");
        Button close =
                PanelWidgets.iconButton(
                        "namespaces-all-close",
                        Icon.CLOSE.node(13),
                        Messages.text("namespaces.all.close"));
        close.setOnAction(_ -> model.hide());
        getChildren().setAll(summary, progress, PanelWidgets.space(), cancel, close);
        model.factsProperty()
                .subscribe(facts -> {
                    Visibility.show(progress, facts.running());
                    Visibility.show(cancel, facts.running());
                    progress.setProgress(facts.progress());
                });
        model.shownProperty().subscribe(shown -> Visibility.show(this, shown));
    }
}
