package dev.reseat.ui.reload.plan;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/// The content of a plan's fold: checks, logs, test read, requests and practice on a copy.
final class PlanDetails extends VBox {
    private final PanelHost host;
    private final CardStack cards = new CardStack("reload-parts", this::requestFocus);
    private final CardStack steps = new CardStack("reload-parts", this::requestFocus);
    private final ObjectProperty<MountPath> tested = new SimpleObjectProperty<>();
    private final LogsBox logs;
    private final Node test;
    private final RequestView request = new RequestView("reload-request");
    private final Button practice =
            PanelWidgets.button("reload-practise", Messages.text("copy.open"), () -> {});

    PlanDetails(ReloadModel model, PanelHost host) {
        this.host = host;
        this.logs = new LogsBox(model);
        this.test = host.testRead(tested);
        getStyleClass().add("reload-parts");
        practice.setMaxWidth(Double.MAX_VALUE);
        getChildren().setAll(cards, logs, test, steps, request, practice);
    }

    void show(ReloadPlan plan, List<Card> first) {
        cards.show(first.stream().filter(c -> !c.empty()).toList());
        logs.show(plan);
        List<PlannedMount> all = plan.mounts();
        // One test read serves all mounts only if they have one plugin.
        boolean testable =
                all.stream().anyMatch(PlannedMount::changes)
                        && all.stream()
                                        .map(m -> List.of(m.path().type(), m.plugin()))
                                        .distinct()
                                        .count()
                                == 1;
        Visibility.show(test, testable);
        tested.set(testable ? all.getFirst().path() : null);
        steps.show(PlanCards.steps(plan));
        request.show(plan);
        practice.setOnAction(_ -> host.practiceOnCopy(plan));
        Visibility.show(practice, !all.isEmpty());
    }
}
