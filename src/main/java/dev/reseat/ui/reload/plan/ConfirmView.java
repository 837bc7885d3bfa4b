package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ScopeText;
import dev.reseat.session.Connection;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The dialog that confirms a reload. On a production connection, the user must type its name.
public final class ConfirmView extends Overlay {
    private static final int ROWS = 8;

    /// The width for two fields, in times of the font size.
    private static final int WIDE = 50;

    private final ReloadModel model;
    private final Label title = PanelWidgets.words("", "overlay-title");
    private final EnvironmentBadge environment = new EnvironmentBadge();
    private final CardStack objections = new CardStack("reload-part", () -> {});
    private final ConfirmFacts place = new ConfirmFacts();
    private final MountList rows = new MountList("reload-confirm-mounts");
    private final Label more = PlanOptionsView.note("reload-confirm-more");
    private final CardStack risks = new CardStack("reload-part", () -> {});
    private final NameField guard = new NameField("reload-confirm-name");
    private final TextField typed = guard.input();
    private final CheckBox unseen = new CheckBox();
    private final CheckBox sums = new CheckBox(Messages.text("reload.confirm.sums"));
    private final Button cancel;
    private final Button send;
    private boolean harmless = true;
    private boolean mustAccept;
    private String action = "";

    public ConfirmView(ReloadModel model) {
        super("reload-confirm", model::cancel);
        this.model = model;
        String back = Messages.text("reload.cancel");
        cancel = PanelWidgets.button("reload-confirm-cancel", back, model::cancel);
        send = PanelWidgets.primary("reload-confirm-send", "", this::send);
        title.setId("reload-confirm-title");

        FittedScroll scroll =
                new FittedScroll(
                        PanelWidgets.column("overlay-body", objections, place, rows, more, risks));
        scroll.setId("reload-confirm-scroll");
        typed.textProperty().addListener((_, _, _) -> allow());
        typed.setOnAction(_ -> {
            // Enter must not send what is known to fail.
            if (harmless) {
                send.fire();
            }
        });
        model.heldProperty().addListener((_, _, _) -> allow());
        HBox buttons = PanelWidgets.row("reload-buttons", PanelWidgets.space(), cancel, send);
        TextField note = SteadyCaret.in(new TextField());
        note.setId("reload-confirm-note");
        note.textProperty().bindBidirectional(model.noteProperty());
        note.setOnAction(_ -> send.requestFocus());
        VBox noted = PanelWidgets.field(Messages.text("reload.confirm.note"), note);
        unseen.setId("reload-confirm-unseen");
        unseen.setMnemonicParsing(false);
        unseen.setWrapText(true);
        unseen.selectedProperty().bindBidirectional(model.unseenAcceptedProperty());
        model.unseenAcceptedProperty().addListener((_, _, _) -> allow());
        sums.setId("reload-confirm-sums");
        sums.setWrapText(true);
        sums.selectedProperty().bindBidirectional(model.sumsComparedProperty());
        model.sumsComparedProperty().addListener((_, _, _) -> allow());
        GridPane fields = new GridPane(14, 10);
        fields.addColumn(0, noted, guard);
        for (VBox field : List.of(noted, guard)) {
            field.setAlignment(Pos.BOTTOM_LEFT);
            GridPane.setHgrow(field, Priority.ALWAYS);
        }
        // A low window widens the dialog. Side by side, the fields leave room for the risks.
        fields.widthProperty()
                .subscribe(width -> {
                    boolean wide = width.doubleValue() > WIDE * send.getFont().getSize();
                    GridPane.setConstraints(guard, wide ? 1 : 0, wide ? 0 : 1);
                });
        ask(new VBox(heading(title, environment), scroll, unseen, sums, fields, buttons));
        model.stateProperty().subscribe((ReloadState now) -> show(now));
    }

    private void send() {
        if (model.confirmedBy(typed.getText())) {
            model.send(typed.getText());
        } else {
            // A name that was typed for the rehearsal has expired since the dialog opened.
            show(model.stateProperty().get());
        }
    }

    private void allow() {
        PanelWidgets.shorten(
                send,
                model.heldProperty().get() ? Messages.text("reload.confirm.held") : action,
                model.names());
        send.setDisable(!model.confirmedBy(typed.getText()));
    }

    private void show(ReloadState state) {
        if (state instanceof ReloadState.Confirming c) {
            if (!isVisible()) {
                typed.clear();
            }
            show(c.plan(), c.newer().isPresent());
            open();
        } else {
            close();
        }
    }

    private void show(ReloadPlan plan, boolean outdated) {
        Optional<Connection> connection = model.connectionProperty().get();
        NodeNames names = model.names();
        PanelWidgets.shorten(
                title, Messages.text("reload.confirm.title", PlanSummary.question(plan)), names);
        connection.ifPresent(c -> environment.show(c.environment()));
        harmless = !model.alarming(plan);
        objections.show(PlanCards.objections(plan, outdated, !harmless, model.failures()), names);
        place.show(plan, connection);
        List<String> plugins = plan.plugins();
        place.fact("reload.confirm.plugins", plugins.size() > 1 ? Plurals.some(plugins) : "");
        place.fact(
                "reload.confirm.scope", plugins.isEmpty() ? "" : names.shorten(ScopeText.of(plan)));
        place.fact(
                "reload.confirm.order",
                PlanSummary.unusual(plan) ? names.shorten(PlanSummary.how(plan)) : "");
        List<MountList.Item> all = PlanRows.changed(plan);
        rows.show(all.stream().limit(ROWS).toList());
        Visibility.show(rows, !all.isEmpty());
        more.setText(all.size() > ROWS ? Messages.text("reload.more", all.size() - ROWS) : "");
        risks.show(PlanCards.confirmation(plan, model.logsProperty().get()), names);
        PanelWidgets.shorten(unseen, PlanSummary.unseen(plan), names);
        mustAccept = !plan.unseenNodeChecks().isEmpty();
        Visibility.show(unseen, mustAccept || plan.reporting().required());
        Visibility.show(sums, model.asksForSums(plan));
        guard.askFor(connection.filter(_ -> model.needsName(plan)));
        action = harmless ? PlanSummary.brief(plan) : PlanSummary.anyway(plan);
        PanelWidgets.emphasize(send, harmless ? "primary" : "danger-button");
        allow();
    }

    @Override
    public Node first() {
        if (mustAccept) {
            return unseen;
        }
        if (sums.isVisible()) {
            return sums;
        }
        if (guard.isVisible()) {
            return typed;
        }
        return send.isDisabled() || !harmless ? cancel : send;
    }
}
