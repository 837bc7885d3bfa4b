package dev.reseat.ui.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ScopeText;
import dev.reseat.reload.plan.SharedProcesses;
import dev.reseat.session.Scope;
import dev.reseat.session.VersionOptions;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.kit.SteadyChoice;
import dev.reseat.ui.kit.SteadyChoice.Item;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.model.PlanOptions;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The rows What, Scope, Version, Pace and Node of a plan. Unavailable options stay visible, disabled and with their reason.
final class PlanOptionsView extends VBox {
    private final ReloadModel model;
    private final VersionOptionsView version;
    private final Segmented target;
    private final Label targetNote = note("reload-target-note");
    private final Segmented scope;
    private final Label scopeNote = note("reload-scope-note");
    private final SteadyChoice<NodeAddress> node = new SteadyChoice<>("reload-node", this::choose);
    private final HBox nodeRow = row("reload.scope.node", node.control());
    private final SteadyChoice<Pace> pace;
    private final Label paceNote = note("reload-pace-note");
    private final VBox rows;
    private final Label stepDown = PanelWidgets.words("");

    PlanOptionsView(ReloadModel model, VersionOptionsView version) {
        this.model = model;
        this.version = version;
        PlanOptions options = model.options();
        target =
                new Segmented(
                        "reload-target", List.of("mounts", "plugin"), options.targetProperty());
        target.label(
                List.of(Messages.text("reload.what.mounts"), Messages.text("reload.what.plugin")));
        scope =
                new Segmented(
                        "reload-scope",
                        List.of("local", "global", "each"),
                        options.scopeProperty());
        scope.label(PlanOptions.SCOPES.stream().map(Scope::label).toList());
        pace = new SteadyChoice<>("reload-pace", options.paceProperty()::set);
        rows =
                PanelWidgets.column(
                        "plan-rows",
                        row("reload.what", target),
                        row("reload.scope", scope),
                        version.row(),
                        row("reload.pace", pace.control()),
                        // The rest comes and goes, so it stands below the rows that are always
                        // there.
                        nodeRow,
                        version,
                        targetNote,
                        scopeNote,
                        paceNote);
        stepDown.setId("reload-how");
        Visibility.whileNotEmpty(stepDown);
        getChildren().setAll(rows, stepDown);
    }

    /// Creates a row of controls behind their name. The first one fills it.
    static HBox row(String nameKey, Region... controls) {
        Label name = PanelWidgets.label(Messages.text(nameKey), "plan-name", "muted");
        name.setLabelFor(controls[0]);
        if (controls[0] instanceof Segmented segments) {
            segments.fill(name.getText());
        } else {
            controls[0].setAccessibleText(name.getText());
        }
        HBox.setHgrow(controls[0], Priority.ALWAYS);
        HBox row = PanelWidgets.row("plan-row", name);
        row.getChildren().addAll(controls);
        return row;
    }

    /// Creates a line for a reason, which takes no room while there is none.
    static Label note(String id) {
        Label note = PanelWidgets.words("", "muted", "plan-note");
        note.setId(id);
        Visibility.whileNotEmpty(note);
        return note;
    }

    void show(ReloadPlan plan) {
        boolean byName = plan.choice().target() instanceof ReloadTarget.OfPlugin;
        // Another version may start a mount that the plan has to leave out.
        boolean chosen =
                byName
                        || !plan.mounts().isEmpty()
                        || (model.versions().isPresent() && !plan.leftOut().isEmpty());
        Visibility.show(rows, chosen);
        if (chosen) {
            showTarget(byName);
            showScopes(plan);
            showNodes(plan);
            version.show(plan, model.versions(), noVersions(plan));
            showPace(plan, byName);
        }
        PanelWidgets.shorten(
                stepDown, plan.stepsDown() ? PlanSummary.how(plan) : "", model.names());
        Visibility.show(this, chosen || plan.stepsDown());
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

    private void showTarget(boolean byName) {
        boolean moves =
                !VersionOptions.possible(model.versions(), model.options().versionProperty().get())
                        .equals(VersionOptions.Wanted.AS_SET);
        boolean whole = model.wholePlugin().isPresent();
        target.enable(PlanOptions.BY_PLUGIN, whole && !moves);
        target.select(byName ? PlanOptions.BY_PLUGIN : PlanOptions.BY_MOUNTS);
        targetNote.setText(whole ? "" : Messages.text("reload.what.part"));
        // in a tooltip, because a move needs the room for its risks
        target.explain(moves ? Messages.text("reload.what.moves") : "");
    }

    /// Offers only the paces that make a difference, and names the drawback of an unusual one.
    private void showPace(ReloadPlan plan, boolean byName) {
        boolean fixed = byName || plan.mounts().size() < 2;
        Item<Pace> single = pace(Pace.ONE_BY_ONE, "reload.oneAtATime");
        List<Item<Pace>> paces =
                fixed
                        ? List.of(byName ? pace(Pace.TOGETHER, "reload.together") : single)
                        : plan.mounts().stream().anyMatch(PlannedMount::external)
                                ? List.of(
                                        pace(Pace.CAREFUL, "reload.oneFirst"),
                                        single,
                                        pace(Pace.TOGETHER, "reload.together"))
                                // Builtins get no canary.
                                : List.of(pace(Pace.CAREFUL, "reload.together"), single);
        Pace chosen = model.options().paceProperty().get();
        pace.show(
                paces,
                paces.stream().anyMatch(p -> p.value() == chosen)
                        ? chosen
                        : paces.getFirst().value());
        pace.control().setDisable(fixed);
        if (!fixed && plan.choice().pace() != Pace.CAREFUL) {
            paceNote.setText(PlanSummary.order(plan));
        } else {
            paceNote.setText(
                    SharedProcesses.withCanary(plan) ? Messages.text("reload.pace.shared") : "");
        }
    }

    private static Item<Pace> pace(Pace pace, String key) {
        return new Item<>(pace, Messages.text(key));
    }

    private void showScopes(ReloadPlan plan) {
        Set<String> reasons = new LinkedHashSet<>();
        for (Scope each : PlanOptions.SCOPES) {
            Optional<String> objection = model.objection(each);
            scope.enable(PlanOptions.SCOPES.indexOf(each), objection.isEmpty());
            objection.ifPresent(reasons::add);
        }
        if (reasons.isEmpty()) {
            plan.checks().stream()
                    .filter(c -> c.code() == Check.Code.NOT_NODE_BY_NODE)
                    .forEach(c -> reasons.add(c.text()));
        }
        scope.select(PlanOptions.SCOPES.indexOf(Scope.of(plan.choice())));
        PanelWidgets.shorten(scopeNote, String.join(" ", reasons), model.names());
    }

    /// Asks which node is active only now, because the lead may have moved while the list was open.
    private void choose(NodeAddress chosen) {
        boolean active = nodes().stream().anyMatch(n -> n.active() && n.asked().equals(chosen));
        model.options().nodesProperty().set(active ? List.of() : List.of(chosen));
    }

    /// Offers the nodes for a local reload, if standbys run plugins of their own.
    private void showNodes(ReloadPlan plan) {
        boolean local = Scope.of(plan.choice()) == Scope.THIS_NODE && !plan.nodes().isEmpty();
        List<Item<NodeAddress>> items = new ArrayList<>();
        if (local && plan.traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES) {
            NodeAddress asked = plan.nodes().getFirst().asked();
            nodes().forEach(n -> items.add(item(n)));
            if (items.stream().noneMatch(i -> i.value().equals(asked))) {
                items.add(new Item<>(asked, ScopeText.node(plan)));
            }
            node.show(items, asked);
        }
        Visibility.show(nodeRow, items.size() > 1);
    }

    private Item<NodeAddress> item(Node node) {
        String name = model.names().shorten(node.name());
        return new Item<>(
                node.asked(), Messages.text("reload.node.name", name, node.role().label()));
    }

    private List<Node> nodes() {
        return model.assessmentProperty()
                .get()
                .map(a -> Scope.inService(a.snapshot()))
                .orElse(List.of());
    }
}
