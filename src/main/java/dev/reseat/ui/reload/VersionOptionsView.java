package dev.reseat.ui.reload;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.VersionOptions.Wanted;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.PluginBuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Lets the user choose the version that the selected mounts move to, or register a new one.
final class VersionOptionsView extends VBox {
    private final PlanOptions options;
    private final ChoiceBox<Wanted> choice =
            PanelWidgets.choice("reload-version", List.of(), this::text);
    private final Hyperlink link;
    private final Label note = PlanOptionsView.note("reload-version-note");
    private final CheckBox pin = new CheckBox();
    private Optional<VersionOptions> offered = Optional.empty();
    private boolean showing;

    /// @param register registers a new version of a plugin, and passes it on
    VersionOptionsView(
            PlanOptions options, BiConsumer<ReloadTarget.OfPlugin, Consumer<String>> register) {
        this.options = options;
        getStyleClass().add("plan-order");
        choice.setAccessibleText(Messages.text("reload.version"));
        choice.setOnAction(_ -> choose());
        pin.setId("reload-version-pin");
        pin.setMnemonicParsing(false);
        pin.setOnAction(_ -> choose());
        Runnable add =
                () ->
                        offered.map(VersionOptions::plugin)
                                .ifPresent(p -> register.accept(p, v -> options.moveTo(p, v)));
        link = PanelWidgets.link("reload-version-new", Messages.text("reload.version.new"), add);
        HBox.setHgrow(choice, Priority.ALWAYS);
        getChildren().setAll(PlanOptionsView.row("reload.version", choice, link), note, pin);
    }

    private void choose() {
        Wanted wanted = choice.getValue();
        if (!showing && wanted != null) {
            boolean pins = pin.isVisible() && pin.isSelected() && wanted.version() != null;
            options.versionProperty()
                    .set(
                            pins
                                    ? new Wanted(
                                            wanted.plugin(), wanted.version(), true, Pinning.SET)
                                    : wanted);
        }
    }

    /// @param now the versions for the selected mounts; empty if there is no choice
    /// @param whyNot the reason to show if there is no choice; empty to show nothing then
    void show(Optional<VersionOptions> now, String whyNot) {
        Optional<VersionOptions> before = offered;
        offered = now;
        Visibility.show(this, now.isPresent() || !whyNot.isEmpty());
        Visibility.show(link, now.isPresent());
        choice.setDisable(now.isEmpty());
        note.setText(now.isEmpty() ? whyNot : "");
        if (now.isEmpty()) {
            showing = true;
            choice.setValue(null);
            choice.getItems().setAll(Wanted.AS_SET);
            choice.setValue(Wanted.AS_SET);
            Visibility.show(pin, false);
            showing = false;
        }
        now.ifPresent(o -> {
            showing = true;
            Wanted wanted = VersionOptions.possible(now, options.versionProperty().get());
            List<Wanted> all = new ArrayList<>(List.of(Wanted.AS_SET));
            o.versions().forEach(v -> all.add(new Wanted(o.plugin(), v, true, Pinning.KEEP)));
            if (!o.pinned().isEmpty()) {
                all.add(new Wanted(o.plugin(), null, true, Pinning.REMOVE));
            }
            // the same item reads differently for other mounts
            if (!choice.getItems().equals(all) || !before.equals(now)) {
                choice.setValue(null);
                choice.getItems().setAll(all);
            }
            choice.setValue(all.stream().filter(wanted::isLike).findFirst().orElse(null));
            boolean mayPin = o.pins() && o.pinned().isEmpty() && wanted.version() != null;
            Visibility.show(pin, mayPin);
            pin.setSelected(wanted.pinning() == Pinning.SET);
            pin.setText(Messages.text("reload.version.pin", o.plugin().name()));
            showing = false;
        });
    }

    private String text(Wanted wanted) {
        if (wanted.version() != null) {
            String version = wanted.version();
            return new PluginBuild(version, "").builtin()
                    ? Messages.text("reload.version.builtin", version)
                    : version;
        }
        String pinned = offered.map(VersionOptions::pinned).orElse("");
        if (wanted.pinning() == Pinning.REMOVE) {
            return Messages.text("reload.version.unpin", pinned);
        }
        if (!pinned.isEmpty()) {
            return Messages.text("reload.version.pinned", pinned);
        }
        return offered.filter(o -> o.set().size() == 1 && !o.set().contains(""))
                .map(o -> Messages.text("reload.version.set", o.set().iterator().next()))
                .orElse(Messages.text("reload.version.asSet"));
    }
}
