package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.VersionOptions;
import dev.reseat.session.VersionOptions.Wanted;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyChoice;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.model.PlanOptions;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Lets the user choose the version that the selected mounts move to, or register a new one.
final class VersionOptionsView extends VBox {
    private final PlanOptions options;
    private final SteadyChoice<Wanted> choice = new SteadyChoice<>("reload-version", _ -> choose());
    private final Button create;
    private final Label note = PlanOptionsView.note("reload-version-note");
    private final Hyperlink newer = PanelWidgets.link("reload-version-newer", "", () -> {});
    private final HBox row;
    private final CheckBox pin = new CheckBox();
    private Optional<VersionOptions> offered = Optional.empty();

    /// @param register registers a new version of a plugin, and passes it on
    VersionOptionsView(
            PlanOptions options, BiConsumer<ReloadTarget.OfPlugin, Consumer<String>> register) {
        this.options = options;
        getStyleClass().add("plan-rows");
        pin.setId("reload-version-pin");
        pin.setMnemonicParsing(false);
        pin.setWrapText(true);
        pin.setOnAction(_ -> choose());
        Runnable add =
                () ->
                        offered.map(VersionOptions::plugin)
                                .ifPresent(p -> register.accept(p, v -> options.moveTo(p, v)));
        create =
                PanelWidgets.button("reload-version-new", Messages.text("reload.version.new"), add);
        create.setAccessibleText(Messages.text("reload.version.new.say"));
        create.setMinWidth(USE_PREF_SIZE);
        row = PlanOptionsView.row("reload.version", choice.control(), create);
        getChildren().setAll(newer, pin, note);
    }

    /// The row with the choice. This view has the rest, which takes no room while it says nothing.
    HBox row() {
        return row;
    }

    private void choose() {
        Wanted wanted = choice.value();
        if (wanted != null) {
            boolean pins = pin.isVisible() && pin.isSelected() && wanted.version() != null;
            if (pins) {
                wanted = new Wanted(wanted.plugin(), wanted.version(), true, Pinning.SET);
            }
            options.versionProperty().set(wanted);
        }
    }

    /// @param now the versions for the selected mounts; empty if there is no choice
    /// @param whyNot the reason to show if there is no choice
    void show(ReloadPlan plan, Optional<VersionOptions> now, String whyNot) {
        offered = now;
        Visibility.show(newer, false);
        Visibility.show(create, now.isPresent());
        choice.control().setDisable(now.isEmpty());
        note.setText(
                PlanSummary.pins(plan) ? PlanSummary.settings(plan) : now.isEmpty() ? whyNot : "");
        if (now.isEmpty()) {
            choice.show(
                    List.of(
                            new SteadyChoice.Item<>(
                                    Wanted.AS_SET, Messages.text("reload.version.asSet"))),
                    Wanted.AS_SET);
            Visibility.show(pin, false);
        }
        now.ifPresent(o -> {
            Wanted wanted = VersionOptions.possible(now, options.versionProperty().get());
            VersionList list = new VersionList(o);
            Wanted selected = list.itemFor(wanted);
            choice.show(list.items(), selected);
            if (wanted.equals(Wanted.AS_SET)) {
                list.newerThan(
                                plan.mounts().stream()
                                        .map(m -> ReloadPlan.starts(plan.choice(), m))
                                        .toList())
                        .ifPresent(version -> mention(o.plugin(), version));
            }
            boolean moves =
                    selected != null
                            && selected.version() != null
                            && selected.pinning() == Pinning.KEEP;
            Visibility.show(pin, moves && list.mayPin());
            pin.setSelected(wanted.pinning() == Pinning.SET);
            pin.setText(Messages.text("reload.version.pin", o.plugin().name()));
        });
        Visibility.show(this, getChildren().stream().anyMatch(Node::isVisible));
    }

    private void mention(ReloadTarget.OfPlugin plugin, String version) {
        newer.setText(Messages.text("reload.version.newer", version));
        newer.setOnAction(_ -> {
            // the link disappears
            choice.control().requestFocus();
            options.moveTo(plugin, version);
        });
        Visibility.show(newer, true);
    }
}
