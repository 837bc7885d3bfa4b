package dev.reseat.ui.reload;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.Scope;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.Node;
import dev.reseat.vault.ServerTraits.Standbys;
import java.util.List;
import javafx.beans.property.IntegerProperty;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Says in a sentence how a plan reloads, and unfolds the options that the server has: version, nodes, mounts and request.
final class PlanOptionsView extends VBox {
    private final ReloadModel model;
    private final Hyperlink change = PanelWidgets.link("reload-change", "", this::turn);
    private final Label sentence = PanelWidgets.words("");
    private final Segmented scope;
    private final ChoiceBox<Node> node =
            PanelWidgets.choice(
                    "reload-node",
                    List.of(),
                    n -> Messages.text("reload.node.name", n.name(), n.role().label()));
    private final VBox nodePart;
    private final Segmented pace;
    private final VBox pacePart;
    private final Segmented target;
    private final VBox targetPart;
    private final HBox heading;
    private final VBox options;
    private boolean unfolded;

    PlanOptionsView(ReloadModel model, VersionOptionsView version) {
        this.model = model;
        getStyleClass().add("reload-part");
        scope =
                segments(
                        "reload-scope",
                        List.of("local", "each", "global"),
                        model.options().scopeProperty(),
                        List.of("reload.one", "reload.oneAtATime", "reload.together"));
        pace =
                segments(
                        "reload-pace",
                        List.of("careful", "one", "together"),
                        model.options().paceProperty(),
                        List.of("reload.oneFirst", "reload.oneAtATime", "reload.together"));
        target =
                segments(
                        "reload-target",
                        List.of("mounts", "plugin"),
                        model.options().targetProperty(),
                        List.of("reload.byPath", "reload.byPlugin"));
        node.setAccessibleText(Messages.text("reload.node"));
        node.setOnAction(_ -> choose(node.getValue()));
        sentence.setId("reload-how");
        Label title = PanelWidgets.section(Messages.text("reload.how"));
        Label nodes = PanelWidgets.section(Messages.text("reload.how.nodes"));
        Label mounts = PanelWidgets.section(Messages.text("reload.how.mounts"));
        Label request = PanelWidgets.section(Messages.text("reload.how.request"));
        nodePart = PanelWidgets.column("reload-part", nodes, scope, node);
        pacePart = PanelWidgets.column("reload-part", mounts, pace);
        targetPart = PanelWidgets.column("reload-part", request, target);
        options = PanelWidgets.column("reload-parts", version, nodePart, pacePart, targetPart);
        heading = PanelWidgets.row("reload-buttons", title, PanelWidgets.space(), change);
        getChildren().setAll(heading, sentence, options);
    }

    private static Segmented segments(
            String id, List<String> ids, IntegerProperty chosen, List<String> keys) {
        Segmented segments = new Segmented(id, ids, chosen);
        segments.label(keys.stream().map(k -> Messages.text(k)).toList());
        segments.setMaxWidth(USE_PREF_SIZE);
        return segments;
    }

    private void turn() {
        unfolded = !unfolded;
        showOptions();
    }

    boolean isOpen() {
        return options.isVisible();
    }

    /// Without a sentence, nothing can be reloaded, and only another version helps.
    private void showOptions() {
        boolean reloads = !sentence.getText().isEmpty();
        Visibility.show(heading, reloads);
        Visibility.show(sentence, reloads);
        Visibility.show(options, unfolded || !reloads);
        change.setText(Messages.text(unfolded ? "reload.how.done" : "reload.how.change"));
    }

    void show(ReloadPlan plan) {
        sentence.setText(PlanWords.how(plan));
        boolean reloads = !sentence.getText().isEmpty() && !plan.stepsDown();
        boolean byName = plan.choice().target() instanceof ReloadTarget.OfPlugin;
        showScopes(plan);
        showNodes(plan);
        Visibility.show(nodePart, reloads && (scope.isVisible() || node.isVisible()));
        Visibility.show(pacePart, reloads && !byName && plan.mounts().size() > 1);
        Visibility.show(targetPart, reloads && model.wholePlugin().isPresent());
        boolean any = options.getChildren().stream().anyMatch(javafx.scene.Node::isVisible);
        Visibility.show(change, any);
        unfolded &= any;
        showOptions();
    }

    private void showScopes(ReloadPlan plan) {
        boolean each = plan.traits().offersNodeByNode() && nodes().size() > 1;
        Visibility.show(scope, plan.traits().offersGlobal() || each);
        scope.offer(PlanOptions.NODE_BY_NODE, each);
        scope.offer(PlanOptions.CLUSTER, plan.traits().offersGlobal());
        scope.select(
                plan.choice().scope() == ReloadScope.GLOBAL
                        ? PlanOptions.CLUSTER
                        : plan.choice().nodeByNode()
                                ? PlanOptions.NODE_BY_NODE
                                : PlanOptions.ONE_NODE);
    }

    private void choose(@Nullable Node chosen) {
        if (chosen != null) {
            model.options()
                    .nodesProperty()
                    .set(chosen.active() ? List.of() : List.of(chosen.asked()));
        }
    }

    /// Only nodes that run plugins of their own can be chosen.
    private void showNodes(ReloadPlan plan) {
        List<Node> nodes = nodes();
        boolean one =
                plan.choice().scope() == ReloadScope.LOCAL
                        && !plan.choice().nodeByNode()
                        && plan.traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES
                        && nodes.size() > 1;
        Visibility.show(node, one);
        if (one) {
            node.getItems().setAll(nodes);
            nodes.stream()
                    .filter(n -> n.asked().equals(plan.nodes().getFirst().asked()))
                    .findFirst()
                    .ifPresent(node::setValue);
        }
    }

    private List<Node> nodes() {
        return model.assessmentProperty()
                .get()
                .map(a -> Scope.inService(a.snapshot()))
                .orElse(List.of());
    }
}
