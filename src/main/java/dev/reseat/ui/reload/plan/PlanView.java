package dev.reseat.ui.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.model.RehearsalModel;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableStringValue;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A plan before it is sent: what prevents it, its mounts, the options, the risks, and one fold for the rest. The buttons stay in
/// place while the rest scrolls.
public final class PlanView extends VBox {
    /// Limits the mounts to a part of the height.
    private static final double MOUNTS_MOST = 0.36;

    private final ReloadModel model;
    private final PanelHost host;
    private final CardStack first = new CardStack("reload-part", this::focusButton);
    private final MountList mounts;
    private final PlanOptionsView options;
    private final CardStack risks = new CardStack("reload-part", this::focusButton);
    private final IntegerProperty riskCount = new SimpleIntegerProperty();
    private final ObservableStringValue hiddenRisks;
    private final Label logs = PlanOptionsView.note("reload-logs");
    private final Lazy<PlanDetails> details;
    private final Fold fold;
    private final ScrollPane scroll;
    private final Label reason = PlanOptionsView.note("reload-reason");
    private final Button rehearse = PanelWidgets.button("reload-rehearse", "", () -> {});
    private final Button send;
    private final ObservableValue<Boolean> tokenRefused;
    private List<String> shown = List.of();
    private Runnable onRehearsal = () -> {};

    public PlanView(ReloadModel model, PanelHost host) {
        this.model = model;
        this.host = host;
        this.mounts = new MountList("reload-mounts", model::include, host::showDetails);
        this.tokenRefused = host.tokenRefused();
        this.send = PanelWidgets.primary("reload-review", "", model::review);
        this.options =
                new PlanOptionsView(model, new VersionOptionsView(model.options(), host::register));
        this.details = new Lazy<>(() -> new PlanDetails(model, host));
        this.fold = Fold.details("reload-details", details::get);
        VBox body = PanelWidgets.column("reload-body", first, mounts, options, risks, fold);
        this.scroll = PanelWidgets.scroll(body);
        VBox footer = PanelWidgets.column("reload-footer", logs, reason, rehearse, send);
        model.rehearsal().newestProperty().addListener((_, _, _) -> onRehearsal.run());
        model.logsProperty().subscribe(() -> onRehearsal.run());
        tokenRefused.subscribe(_ -> onRehearsal.run());
        hiddenRisks =
                Bindings.createStringBinding(
                        this::countHiddenRisks,
                        risks.boundsInParentProperty(),
                        scroll.heightProperty(),
                        riskCount);
        mounts.maxHeightProperty().bind(heightProperty().multiply(MOUNTS_MOST));
        scroll.setId("reload-scroll");
        send.setMaxWidth(Double.MAX_VALUE);
        rehearse.setMaxWidth(Double.MAX_VALUE);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox.setVgrow(this, Priority.ALWAYS);
        getChildren().setAll(scroll, footer);
    }

    private String countHiddenRisks() {
        boolean hidden =
                riskCount.get() > 0 && risks.getBoundsInParent().getMaxY() > scroll.getHeight();
        return hidden ? Messages.text("reload.risks", riskCount.get()) : "";
    }

    /// Shows a plan.
    ///
    /// @param trouble why the run could not start; empty if it was not tried
    /// @param busy true while the run is starting
    public void show(ReloadPlan plan, String trouble, boolean busy) {
        // Without a step, a card names the mounts and why they are left out.
        boolean listed = !plan.mounts().isEmpty() || plan.changesSettings();
        mounts.show(listed ? PlanRows.offered(plan) : List.of());
        Visibility.show(mounts, !mounts.getItems().isEmpty());
        options.show(plan);
        onRehearsal = () -> judge(plan, trouble, busy);
        judge(plan, trouble, busy);
        List<String> now = mounts.getItems().stream().map(MountList.Item::path).toList();
        if (!now.equals(shown)) {
            shown = now;
            toTop();
        }
    }

    /// Shows what is known about the plan, which a rehearsal changes.
    private void judge(ReloadPlan plan, String trouble, boolean busy) {
        RehearsalModel.Known known = model.rehearsal().known(plan);
        RehearsalCards rehearsal =
                new RehearsalCards(plan, known, () -> model.rehearsal().check(plan), host::copying);
        List<Check> denied =
                plan.checks().stream().filter(c -> plan.sendable() && c.denied()).toList();
        List<Check> unbegun =
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.REHEARSAL_CANNOT_BEGIN)
                        .toList();
        List<Check> said =
                Stream.of(denied, rehearsal.results(), plan.failedBefore(), unbegun)
                        .flatMap(List::stream)
                        .toList();
        boolean alarming = model.alarming(plan);
        List<Card> notices = new ArrayList<>();
        if (!trouble.isEmpty()) {
            notices.add(PlanCards.notStarted(trouble));
        }
        PlanCards.failedBefore(plan, alarming, model.failures()).ifPresent(notices::add);
        PlanCards.stops(plan).ifPresent(notices::add);
        PlanCards.stranded(plan, model.moveAlong()).ifPresent(notices::add);
        if (plan.steps().isEmpty() && !plan.leftOut().isEmpty()) {
            notices.add(PlanCards.skipped(plan));
        }
        if (!denied.isEmpty()) {
            notices.add(PlanCards.denied(denied));
        }
        List<Card> tried = rehearsal.all();
        notices.addAll(tried);
        if (first.getChildren().isEmpty() && !notices.isEmpty()) {
            toTop();
        }
        first.show(notices, model.names());
        Optional<Card> risky = PlanCards.risks(plan, said);
        risks.show(risky.stream().toList(), model.names());
        riskCount.set(risky.map(c -> c.lines().size()).orElse(0));
        Card passed = PlanCards.passed(plan, said);
        fold.summary(PlanCards.summary(plan, passed));
        fold.fill(() ->
                details.get()
                        .show(
                                plan,
                                List.of(rehearsal.messages(), PlanCards.skipped(plan), passed)));
        boolean readsLogs = model.logsProperty().get() && LogsBox.appliesTo(plan);
        logs.setText(readsLogs ? Messages.text("logs.on") : "");
        Visibility.show(fold, !plan.steps().isEmpty());
        Optional<Action> button = busy ? Optional.of(cancel()) : rehearsal.button();
        if (button.isEmpty()
                && !tried.isEmpty()
                && getScene() != null
                && rehearse.equals(getScene().getFocusOwner())) {
            toTop();
            first.getChildren().getFirst().requestFocus();
        }
        boolean untried = !busy && model.rehearsal().comesFirst(plan);
        offer(button, untried);
        Visibility.show(send, !untried);
        boolean refused = tokenRefused.getValue();
        rehearse.setDisable(refused && !busy);
        // then the next step is another token
        String look = refused || !denied.isEmpty() ? "" : "primary";
        PanelWidgets.emphasize(send, alarming ? "danger-button" : look);
        PanelWidgets.shorten(
                send,
                busy ? Messages.text("reload.starting") : action(plan, alarming),
                model.names());
        send.setDisable(busy || known.busy() || refused || !plan.sendable());
        PanelWidgets.shorten(reason, reason(plan, refused, known.busy()), model.names());
    }

    /// Says why a button is disabled or missing. Empty if none is.
    private String reason(ReloadPlan plan, boolean refused, boolean rehearsing) {
        if (refused) {
            return Messages.text("reload.signIn");
        }
        return rehearsing
                ? Messages.text("reload.rehearse.wait")
                : model.rehearsal().cannotBegin(plan).orElse("");
    }

    private static String action(ReloadPlan plan, boolean alarming) {
        return plan.steps().isEmpty()
                ? Messages.text("reload.review.nothing")
                : Messages.text(
                        "reload.review",
                        alarming
                                ? Messages.text("reload.action.anyway")
                                : PlanSummary.action(plan));
    }

    private Action cancel() {
        return new Action(
                "reload-cancel",
                Messages.text("reload.cancel"),
                Action.Kind.PLAIN,
                Messages.text("reload.starting.cancel"),
                model::cancel);
    }

    private void offer(Optional<Action> button, boolean blue) {
        Visibility.show(rehearse, button.isPresent());
        button.ifPresent(b -> {
            rehearse.setText(b.text());
            PanelWidgets.emphasize(
                    rehearse, blue || b.kind() == Action.Kind.RECOMMENDED ? "primary" : "");
            PanelWidgets.explain(rehearse, b.about());
            rehearse.setOnAction(_ -> b.run().run());
        });
    }

    /// Counts the risks in words if the user must scroll to read them all. Otherwise empty.
    public ObservableStringValue riskCountProperty() {
        return hiddenRisks;
    }

    public void toTop() {
        scroll.setVvalue(0);
    }

    /// Focuses the button of the recommended action.
    public void focusButton() {
        if (rehearse.isVisible()
                && !rehearse.isDisabled()
                && rehearse.getStyleClass().contains("primary")) {
            rehearse.requestFocus();
        } else if (!send.isDisabled()) {
            send.requestFocus();
        } else if (!first.getChildren().isEmpty()) {
            first.getChildren().getFirst().requestFocus();
        }
    }
}
