package dev.reseat.ui.reload;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ScopeWords;
import dev.reseat.session.Scope;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.kit.SteadyChoice;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.Node;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.ServerTraits.Standbys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows what a plan reloads, its scope and its version. What can't be chosen stays in sight, disabled and with its reason. A
/// sentence says the order, and unfolds the pace.
final class PlanOptionsView extends VBox {
    private final ReloadModel model;
    private final VersionOptionsView version;
    private final Hyperlink change = PanelWidgets.link("reload-change", "", this::turn);
    private final Label sentence = PanelWidgets.words("");
    private final Segmented target;
    private final Label targetNote = note("reload-target-note");
    private final Segmented scope;
    private final Label scopeNote = note("reload-scope-note");
    private final SteadyChoice<NodeAddress> node = new SteadyChoice<>("reload-node", this::choose);
    private final Label onlyNode = PanelWidgets.words("");
    private final HBox nodeRow;
    private final VBox order;
    private final HBox how;
    private final VBox pacePart;
    private boolean unfolded;

    PlanOptionsView(ReloadModel model, VersionOptionsView version) {
        this.model = model;
        this.version = version;
        getStyleClass().add("reload-part");
        PlanOptions options = model.options();
        target =
                new Segmented(
                        "reload-target", List.of("mounts", "plugin"), options.targetProperty());
        target.label(texts("reload.what.mounts", "reload.what.plugin"));
        scope =
                new Segmented(
                        "reload-scope",
                        List.of("local", "global", "each"),
                        options.scopeProperty());
        Segmented pace =
                new Segmented(
                        "reload-pace",
                        List.of("careful", "one", "together"),
                        options.paceProperty());
        pace.label(texts("reload.oneFirst", "reload.oneAtATime", "reload.together"));
        pace.setMaxWidth(USE_PREF_SIZE);
        node.control().setAccessibleText(Messages.text("reload.node"));
        HBox.setHgrow(node.control(), Priority.ALWAYS);
        onlyNode.setId("reload-only-node");
        nodeRow = row("reload.scope.node", node.control(), onlyNode);
        order =
                PanelWidgets.column(
                        "plan-order",
                        row("reload.what", target, targetNote),
                        row("reload.scope", scope),
                        scopeNote,
                        nodeRow);
        sentence.setId("reload-how");
        sentence.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(sentence, Priority.ALWAYS);
        how = PanelWidgets.row("reload-line", sentence, change);
        pacePart =
                PanelWidgets.column(
                        "reload-part",
                        PanelWidgets.section(Messages.text("reload.how.pace")),
                        pace);
        getChildren().setAll(order, version, how, pacePart);
    }

    /// Creates a row of controls behind their name.
    static HBox row(String nameKey, javafx.scene.Node... controls) {
        Label name = PanelWidgets.label(Messages.text(nameKey), "plan-name", "muted");
        name.setLabelFor(controls[0]);
        HBox row = PanelWidgets.row("plan-row", name);
        row.getChildren().addAll(controls);
        return row;
    }

    /// Creates a line for a reason, which takes no room while there is none.
    static Label note(String id) {
        Label note = PanelWidgets.muted("");
        note.setId(id);
        Visibility.whileSaying(note);
        return note;
    }

    private static List<String> texts(String... keys) {
        return Stream.of(keys).map(k -> Messages.text(k)).toList();
    }

    private void turn() {
        unfolded = !unfolded;
        showPace();
    }

    boolean isOpen() {
        return pacePart.isVisible();
    }

    private void showPace() {
        Visibility.show(pacePart, unfolded && change.isVisible());
        change.setText(Messages.text(unfolded ? "reload.how.done" : "reload.how.change"));
    }

    void show(ReloadPlan plan) {
        boolean byName = plan.choice().target() instanceof ReloadTarget.OfPlugin;
        boolean reloads = byName || !plan.mounts().isEmpty();
        Visibility.show(order, reloads);
        if (reloads) {
            showTarget(plan, byName);
            showScopes(plan);
            showNodes(plan);
        }
        version.show(model.versions(), reloads ? noVersions(plan) : "");
        sentence.setText(PlanWords.how(plan));
        Visibility.show(how, !sentence.getText().isEmpty());
        Visibility.show(change, how.isVisible() && !byName && plan.mounts().size() > 1);
        showPace();
        Visibility.show(this, reloads || version.isVisible() || how.isVisible());
    }

    private String noVersions(ReloadPlan plan) {
        if (!plan.traits().hasVersions()) {
            return Messages.text("reload.version.none", plan.traits().label());
        }
        boolean read =
                model.assessmentProperty()
                        .get()
                        .flatMap(a -> a.snapshot().catalog().known())
                        .isPresent();
        return Messages.text(read ? "reload.version.several" : "reload.version.unread");
    }

    private void showTarget(ReloadPlan plan, boolean byName) {
        boolean moves =
                !VersionOptions.possible(model.versions(), model.options().versionProperty().get())
                        .equals(VersionOptions.Wanted.AS_SET);
        boolean whole = model.wholePlugin().isPresent();
        target.enable(PlanOptions.BY_PLUGIN, whole && !moves);
        target.select(byName ? PlanOptions.BY_PLUGIN : PlanOptions.BY_MOUNTS);
        if (byName) {
            targetNote.setText(Messages.text("reload.what.byName", PlanWords.what(plan)));
        } else if (moves) {
            targetNote.setText(Messages.text("reload.what.moves"));
        } else {
            targetNote.setText(Messages.text(whole ? "reload.what.byPath" : "reload.what.part"));
        }
    }

    private void showScopes(ReloadPlan plan) {
        Set<String> reasons = new LinkedHashSet<>();
        for (Scope each : PlanOptions.SCOPES) {
            Optional<String> objection = model.objection(each);
            scope.enable(PlanOptions.SCOPES.indexOf(each), objection.isEmpty());
            objection.ifPresent(reasons::add);
        }
        scope.label(PlanOptions.SCOPES.stream().map(s -> s.label(model.globalNodes())).toList());
        scope.select(PlanOptions.SCOPES.indexOf(Scope.of(plan.choice())));
        scopeNote.setText(String.join(" ", reasons));
    }

    /// Asks which node is active only now, because the lead may have moved while the list was open.
    private void choose(NodeAddress chosen) {
        boolean active = nodes().stream().anyMatch(n -> n.active() && n.asked().equals(chosen));
        model.options().nodesProperty().set(active ? List.of() : List.of(chosen));
    }

    /// Names the node of a local reload. Only nodes that run plugins of their own can be chosen.
    private void showNodes(ReloadPlan plan) {
        boolean local = Scope.of(plan.choice()) == Scope.THIS_NODE && !plan.nodes().isEmpty();
        Visibility.show(nodeRow, local);
        if (!local) {
            return;
        }
        List<Node> nodes = nodes();
        NodeAddress asked = plan.nodes().getFirst().asked();
        boolean several =
                plan.traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES && nodes.size() > 1;
        Visibility.show(node.control(), several);
        Visibility.show(
                onlyNode, !several || nodes.stream().noneMatch(n -> n.asked().equals(asked)));
        onlyNode.setText(ScopeWords.node(plan));
        node.show(nodes.stream().map(PlanOptionsView::item).toList(), asked);
    }

    private static SteadyChoice.Item<NodeAddress> item(Node node) {
        return new SteadyChoice.Item<>(
                node.asked(), Messages.text("reload.node.name", node.name(), node.role().label()));
    }

    private List<Node> nodes() {
        return model.assessmentProperty()
                .get()
                .map(a -> Scope.inService(a.snapshot()))
                .orElse(List.of());
    }
}
