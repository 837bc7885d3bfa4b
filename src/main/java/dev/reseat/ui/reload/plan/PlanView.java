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
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.model.AddressQuestion;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.model.RehearsalModel;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A plan before it is sent: its mounts, the options, what prevents it, the risks, and one fold for the rest. The buttons and an
/// open question stay in place while the rest scrolls.
public final class PlanView extends VBox {
    /// Limits the mounts to a part of the height.
    private static final double MOUNTS_MOST = 0.36;

    private static final double QUESTION_MOST = 0.3;
    private static final double MARGIN = 8;

    private final ReloadModel model;
    private final PanelHost host;
    private final MountList mounts;
    private final PlanOptionsView options;
    private final CardStack notices = new CardStack("reload-part", this::focusButton);
    private final CardStack risks = new CardStack("reload-part", this::focusButton);
    private final IntegerProperty riskCount = new SimpleIntegerProperty();
    private final BooleanProperty stopped = new SimpleBooleanProperty();
    private final Label below = PlanOptionsView.note("reload-below");
    private final Label logs = PlanOptionsView.note("reload-logs");
    private final Lazy<PlanDetails> details;
    private final Fold fold;
    private final ScrollPane scroll;
    private final Label reason = PlanOptionsView.note("reload-reason");
    private final Button rehearse = PanelWidgets.button("reload-rehearse", "", () -> {});
    private final Button send;
    private final ObservableValue<Boolean> tokenRefused;
    private final ObservableValue<Optional<AddressQuestion>> asked;
    private final AddressQuestionView question =
            new AddressQuestionView(this, heightProperty().multiply(QUESTION_MOST));
    private List<String> shown = List.of();
    private boolean asking;
    private List<Card> shownNotices = List.of();

    /// True once the user has pressed the button that rehearses these mounts.
    private boolean rehearsed;

    /// True while that button only asks the nodes again.
    private boolean asksNodes;

    private Runnable onRehearsal = () -> {};

    public PlanView(ReloadModel model, PanelHost host) {
        this.model = model;
        this.host = host;
        this.mounts = new MountList("reload-mounts", model::include, host::showDetails);
        this.tokenRefused = host.tokenRefused();
        this.asked = host.addressQuestion();
        this.send = PanelWidgets.primary("reload-review", "", model::review);
        this.options =
                new PlanOptionsView(
                        model,
                        new VersionOptionsView(
                                model.options(),
                                (plugin, registered) ->
                                        host.register(
                                                plugin,
                                                model.overwrittenFile(plugin),
                                                registered)));
        this.details = new Lazy<>(() -> new PlanDetails(model, host));
        this.fold = Fold.details("reload-details", details::get);
        VBox body = PanelWidgets.column("reload-body", mounts, options, notices, risks, fold);
        this.scroll = PanelWidgets.scroll(body);
        VBox footer =
                PanelWidgets.column("reload-footer", below, question, logs, reason, rehearse, send);
        model.rehearsal().newestProperty().addListener((_, _, _) -> onRehearsal.run());
        model.logsProperty().subscribe(() -> onRehearsal.run());
        tokenRefused.subscribe(_ -> onRehearsal.run());
        asked.subscribe(_ -> onRehearsal.run());
        below.getStyleClass().add(Tone.ATTENTION.styleClass());
        below.textProperty()
                .bind(
                        Bindings.createStringBinding(
                                () -> hidden(0),
                                notices.boundsInParentProperty(),
                                risks.boundsInParentProperty(),
                                scroll.heightProperty(),
                                stopped,
                                riskCount));
        // keeps its room, because a lower footer would move the page under the pointer
        below.managedProperty().bind(below.textProperty().isNotEmpty());
        below.visibleProperty()
                .bind(
                        Bindings.createBooleanBinding(
                                this::stillHidden,
                                below.textProperty(),
                                notices.boundsInParentProperty(),
                                risks.boundsInParentProperty(),
                                body.heightProperty(),
                                scroll.heightProperty(),
                                scroll.vvalueProperty()));
        mounts.maxHeightProperty().bind(heightProperty().multiply(MOUNTS_MOST));
        scroll.setId("reload-scroll");
        // takes what the footer leaves
        scroll.setPrefHeight(0);
        send.setMaxWidth(Double.MAX_VALUE);
        rehearse.setMaxWidth(Double.MAX_VALUE);
        // Check again can turn into Rehearse between the two clicks of a double click.
        rehearse.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                press -> {
                    if (press.getClickCount() > 1) {
                        press.consume();
                    }
                });
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox.setVgrow(this, Priority.ALWAYS);
        getChildren().setAll(scroll, footer);
    }

    /// Tells of a stop or of risks that the user must scroll to read. It tops the footer, where it moves no control.
    ///
    /// @param scrolled the height of what has left the page at its top
    private String hidden(double scrolled) {
        double edge = scrolled + scroll.getHeight();
        if (stopped.get() && notices.getLayoutY() + 4 * MARGIN > edge) {
            return Messages.text("reload.hiddenStop");
        }
        CardStack last = risks.isVisible() ? risks : notices;
        boolean cut = riskCount.get() > 0 && last.getBoundsInParent().getMaxY() > edge;
        return cut ? Messages.text("reload.risks", riskCount.get()) : "";
    }

    /// At the top of the page, the footer's text has the answer. Measuring again there would slow down each new plan.
    private boolean stillHidden() {
        String hidden = scroll.getVvalue() == 0 ? below.getText() : hidden(scrolled());
        return !hidden.isEmpty();
    }

    private double scrolled() {
        double beyond = scroll.getContent().getLayoutBounds().getHeight() - scroll.getHeight();
        return scroll.getVvalue() * Math.max(0, beyond);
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
        List<String> now = mounts.getItems().stream().map(MountList.Item::path).toList();
        if (!now.equals(shown)) {
            shown = now;
            rehearsed = false;
            toTop();
        }
        onRehearsal = () -> judge(plan, trouble, busy);
        judge(plan, trouble, busy);
    }

    /// Shows what is known about the plan, which a rehearsal changes.
    private void judge(ReloadPlan plan, String trouble, boolean busy) {
        RehearsalModel.Known known = model.rehearsal().known(plan);
        RehearsalCards rehearsal =
                new RehearsalCards(
                        plan,
                        known,
                        () -> model.rehearsal().rehearse(plan),
                        () -> askAgain(plan),
                        host::copying);
        List<Check> denied =
                plan.checks().stream().filter(c -> plan.sendable() && c.denied()).toList();
        List<Check> unbegun =
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.REHEARSAL_CANNOT_BEGIN)
                        .toList();
        List<Check> said =
                Stream.of(
                                denied,
                                rehearsal.results(),
                                plan.failedBefore(),
                                unbegun,
                                PlanCards.aboutRemoval(plan))
                        .flatMap(List::stream)
                        .toList();
        boolean alarming = model.alarming(plan);
        List<Card> cards = new ArrayList<>();
        if (!trouble.isEmpty()) {
            cards.add(PlanCards.notStarted(trouble));
        }
        Optional<ReloadPlan> failedTrial = busy ? Optional.empty() : model.despiteTrial(plan);
        failedTrial.ifPresent(tried ->
                cards.add(
                        PlanCards.failedTrial(
                                tried,
                                model.trialFailures(plan),
                                action(plan, alarming),
                                alarming,
                                model::reviewDespiteTrial)));
        PlanCards.failedBefore(plan, alarming, model.failures()).ifPresent(cards::add);
        PlanCards.stops(plan).ifPresent(cards::add);
        PlanCards.removal("reload-removal", plan).ifPresent(cards::add);
        // A failure begins with its cause, which the cards of the nodes' answers have.
        boolean causeFirst = plan.says(Check.Code.FAILS_ON_NODE);
        if (!causeFirst) {
            PlanCards.harm(plan).ifPresent(cards::add);
        }
        PlanCards.stranded(plan, model.moveAlong(), model.recommendsMoveAlong())
                .ifPresent(cards::add);
        if (plan.steps().isEmpty() && !plan.leftOut().isEmpty()) {
            cards.add(PlanCards.skipped(plan));
        }
        if (!denied.isEmpty()) {
            cards.add(PlanCards.denied(denied));
        }
        // A trial that has failed since outdates a good rehearsal.
        List<Card> tried =
                rehearsal.all().stream()
                        .filter(card -> failedTrial.isEmpty() || card.tone() != Tone.SUCCESS)
                        .toList();
        cards.addAll(tried);
        if (causeFirst) {
            PlanCards.harm(plan).ifPresent(cards::add);
        }
        notices.show(cards, model.names());
        // The answer to a button of the footer comes into sight, unless that would move something
        // under the pointer.
        if ((rehearsed || !trouble.isEmpty() || failedTrial.isPresent())
                && !cards.equals(shownNotices)
                && !scroll.isHover()) {
            revealNotices();
        }
        shownNotices = cards;
        stopped.set(!plan.sendable());
        Optional<Card> risky = PlanCards.risks(plan, said);
        risks.show(risky.stream().toList(), model.names());
        long alarms = cards.stream().filter(c -> c.tone().compareTo(Tone.ATTENTION) >= 0).count();
        riskCount.set((int) alarms + risky.map(c -> c.lines().size()).orElse(0));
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
            notices.getChildren().getFirst().requestFocus();
        }

        if (asksNodes
                && !rehearsal.asks()
                && getScene() != null
                && rehearse.equals(getScene().getFocusOwner())) {
            // a second Enter must not rehearse
            requestFocus();
        }
        asksNodes = rehearsal.asks();
        boolean answering =
                getScene() != null && TabStops.holds(question, getScene().getFocusOwner());
        boolean wasAsking = asking;
        asking = asked.getValue().filter(AddressQuestion::open).isPresent();
        if (answering && asking != wasAsking) {
            // the button is about to go, and a second Enter must do nothing
            requestFocus();
        }
        question.show(asked.getValue());
        offer(button);
        boolean refused = tokenRefused.getValue();
        rehearse.setDisable(refused && !busy);
        // then another step comes first
        String look =
                refused || asking || !denied.isEmpty() || rehearsal.needsChmod() ? "" : "primary";
        PanelWidgets.emphasize(send, alarming ? "danger-button" : look);
        PanelWidgets.shorten(send, busy ? starting(plan) : action(plan, alarming), model.names());
        send.setDisable(busy || known.busy() || refused || !plan.sendable());
        PanelWidgets.shorten(reason, reason(plan, refused, known.busy()), model.names());
    }

    /// Only a new reading shows that a database connection opens again.
    private void askAgain(ReloadPlan plan) {
        if (!plan.connections().isEmpty() && plan.says(Check.Code.FAILS_ON_NODE)) {
            host.refresh();
        }
        model.rehearsal().askAgain(plan);
    }

    private static String starting(ReloadPlan plan) {
        return Messages.text(
                plan.says(Check.Code.TRIED_FIRST) ? "reload.trial.running" : "reload.starting");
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
                        alarming ? PlanSummary.anyway(plan) : PlanSummary.action(plan));
    }

    private Action cancel() {
        return new Action(
                "reload-cancel",
                Messages.text("reload.cancel"),
                Action.Kind.PLAIN,
                Messages.text("reload.starting.cancel"),
                model::cancel);
    }

    private void offer(Optional<Action> button) {
        Visibility.show(rehearse, button.isPresent());
        button.ifPresent(b -> {
            rehearse.setText(b.text());
            PanelWidgets.emphasize(
                    rehearse, !asking && b.kind() == Action.Kind.RECOMMENDED ? "primary" : "");
            PanelWidgets.explain(rehearse, b.about());
            rehearse.setOnAction(_ -> {
                rehearsed = true;
                b.run().run();
            });
        });
    }

    /// Scrolls down until the notices are in sight, as far as their beginning stays.
    private void revealNotices() {
        if (getScene() == null || !notices.isVisible()) {
            return;
        }
        applyCss();
        layout();
        double view = scroll.getViewportBounds().getHeight();
        double hidden = scroll.getContent().getLayoutBounds().getHeight() - view;
        Bounds place = notices.getBoundsInParent();
        double wanted = Math.min(place.getMaxY() + MARGIN - view, place.getMinY() - MARGIN);
        if (hidden > 0) {
            scroll.setVvalue(Math.clamp(wanted / hidden, 0, 1));
        }
    }

    public void toTop() {
        scroll.setVvalue(0);
    }

    /// Focuses the button of the recommended action.
    public void focusButton() {
        if (asking) {
            question.focus();
        } else if (rehearse.isVisible()
                && !rehearse.isDisabled()
                && rehearse.getStyleClass().contains("primary")) {
            rehearse.requestFocus();
        } else if (!send.isDisabled()) {
            send.requestFocus();
        } else if (!notices.getChildren().isEmpty()) {
            notices.getChildren().getFirst().requestFocus();
        }
    }
}
