package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Tunnel;
import java.util.Optional;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/// Names cluster and namespace in a confirmation, and further facts in the same two columns.
final class ConfirmFacts extends GridPane {
    ConfirmFacts() {
        getStyleClass().add("plan-place");
        setMinHeight(USE_PREF_SIZE);
    }

    /// Replaces all facts.
    void show(ReloadPlan plan, Optional<Connection> connection) {
        getChildren().clear();
        fact("reload.confirm.cluster", plan.origin().connection());
        fact(
                "reload.confirm.kubernetes",
                connection.flatMap(Connection::kubernetes).map(ConfirmFacts::place).orElse(""));
        fact("reload.confirm.bastion", plan.origin().bastion());
        fact("reload.confirm.namespace", plan.origin().namespace().label());
    }

    private static String place(Tunnel.Kubernetes pods) {
        return String.join(" / ", pods.context(), pods.namespace(), pods.cluster());
    }

    /// Adds a row, unless the value is empty.
    void fact(String key, String value) {
        if (!value.isEmpty()) {
            Label name = PanelWidgets.label(Messages.text(key), "muted");
            name.setMinWidth(USE_PREF_SIZE);
            setValignment(name, VPos.TOP);
            Label words = PanelWidgets.words(value);
            words.setId(key.replace('.', '-'));
            name.setLabelFor(words);
            setHgrow(words, Priority.ALWAYS);
            addRow(getRowCount(), name, words);
        }
    }
}
