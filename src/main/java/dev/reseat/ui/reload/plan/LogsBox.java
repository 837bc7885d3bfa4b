package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

/// The check box that lets reloads on this connection read the nodes' logs, with its use and its risk.
final class LogsBox extends VBox {
    LogsBox(ReloadModel model) {
        String about = Messages.text("logs.about") + " " + Messages.text("logs.risk");
        CheckBox box = new CheckBox(Messages.text("logs.box"));
        box.setId("plan-logs");
        box.setWrapText(true);
        box.setAccessibleHelp(about);
        box.setOnAction(_ -> model.readLogs(box.isSelected()));
        model.logsProperty().subscribe(box::setSelected);
        getStyleClass().add("reload-part");
        getChildren()
                .setAll(
                        PanelWidgets.section(Messages.text("logs.section")),
                        box,
                        PanelWidgets.muted(about));
    }

    void show(ReloadPlan plan) {
        Visibility.show(this, appliesTo(plan));
    }

    /// Returns true if a plan reloads anything. No other request reads logs.
    static boolean appliesTo(ReloadPlan plan) {
        return plan.steps().stream().anyMatch(Step.Reload.class::isInstance);
    }
}
