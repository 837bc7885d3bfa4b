package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.session.Connection;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.reload.model.RehearsalModel;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The dialog that asks for the name of a production connection before a rehearsal, because that writes to the cluster too.
public final class ConfirmRehearsalView extends Overlay {
    private final ReloadModel model;
    private final Label title = PanelWidgets.words("", "overlay-title");
    private final EnvironmentBadge environment = new EnvironmentBadge();
    private final ConfirmFacts place = new ConfirmFacts();
    private final Label about = PanelWidgets.words("");
    private final NameField name = new NameField("rehearsal-confirm-name");
    private final Button send;

    public ConfirmRehearsalView(ReloadModel model) {
        super("rehearsal-confirm", model.rehearsal()::cancel);
        this.model = model;
        RehearsalModel rehearsal = model.rehearsal();
        Button cancel =
                PanelWidgets.button(
                        "rehearsal-confirm-cancel",
                        Messages.text("reload.cancel"),
                        rehearsal::cancel);
        send =
                PanelWidgets.primary(
                        "rehearsal-confirm-send",
                        Messages.text("reload.rehearse.confirm"),
                        () -> rehearsal.confirm(name.input().getText()));
        name.input().setOnAction(_ -> send.fire());
        name.input().textProperty().subscribe(this::allow);

        ask(
                new VBox(
                        heading(title, environment),
                        new FittedScroll(PanelWidgets.column("overlay-body", place, about)),
                        name,
                        PanelWidgets.row("reload-buttons", PanelWidgets.space(), cancel, send)));
        rehearsal
                .unconfirmedProperty()
                .subscribe(plan -> plan.ifPresentOrElse(this::show, this::close));
    }

    private void allow() {
        send.setDisable(!model.rehearsal().confirmedBy(name.input().getText()));
    }

    private void show(ReloadPlan plan) {
        List<PluginChange> changes = PluginChange.of(plan);
        String what = RehearsalCards.versions(changes);
        String names = Plurals.some(changes.stream().map(PluginChange::fullName).toList());
        Optional<Connection> connection = model.connectionProperty().get();
        title.setText(Messages.text("reload.rehearse.confirm.title", names));
        about.setText(RehearsalCards.about(what, model.rehearsal().risk()));
        connection.ifPresent(c -> environment.show(c.environment()));
        place.show(plan, connection);
        name.askFor(connection);
        name.input().clear();
        allow();
        open();
    }

    @Override
    public Node first() {
        return name.input();
    }
}
