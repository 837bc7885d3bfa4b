package dev.reseat.ui.reload;

import dev.reseat.reload.Check;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.CardStack;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.MountPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// A plan before it is sent: what prevents or endangers it, its mounts, how they are reloaded, the risks, and the evidence. The
/// buttons stay in place while the rest scrolls.
final class PlanView extends VBox {
    /// Limits the mounts to a part of the height.
    private static final double MOUNTS_MOST = 0.35;

    /// The least height of the mounts, in times of the font size: two rows.
    private static final double MOUNTS_LEAST = 5;

    private final ReloadModel model;
    private final CardStack first = stack();
    private final MountList mounts;
    private final CardStack skippedCards = stack();
    private final Fold skipped = fold("reload-skipped", skippedCards);
    private final PlanOptionsView how;
    private final CardStack risks = stack();
    private final ObjectProperty<MountPath> tested = new SimpleObjectProperty<>();
    private final Fold test;
    private final ReadOnlyStringWrapper riskCount = new ReadOnlyStringWrapper("");
    private final CardStack logs = stack();
    private final CardStack passedCards = stack();
    private final Fold passed = fold("reload-checks", passedCards);
    private final CardStack stepCards = stack();
    private final RequestView request = new RequestView("reload-request");
    private final Fold steps = fold("reload-steps-and-requests", stepCards, request);
    private final VBox body;
    private final ScrollPane scroll;
    private final VBox footer;
    private final Label reason = PanelWidgets.muted("");
    private final Button rehearse = PanelWidgets.button("reload-rehearse", "", () -> {});
    private final Button send;
    private final Hyperlink practise =
            PanelWidgets.link("reload-practise", Messages.text("copy.open"), () -> {});
    private final PanelHost host;
    private final ObservableValue<Boolean> tokenRefused;
    private List<MountPath> shown = List.of();
    private Runnable onRehearsal = () -> {};

    PlanView(ReloadModel model, PanelHost host) {
        this.model = model;
        this.host = host;
        this.mounts = new MountList("reload-mounts", model::include);
        this.tokenRefused = host.tokenRefused();
        this.send = PanelWidgets.primary("reload-review", "", model::review);
        VersionOptionsView version = new VersionOptionsView(model.options(), host::register);
        this.how = new PlanOptionsView(model, version);
        this.test = new Fold("reload-test-read", () -> host.testRead(tested));
        this.body =
                PanelWidgets.column(
                        "reload-body",
                        first,
                        mounts,
                        skipped,
                        how,
                        risks,
                        test,
                        logs,
                        passed,
                        steps,
                        practise);
        this.scroll = PanelWidgets.scroll(body);
        this.footer = PanelWidgets.column("reload-footer", reason, rehearse, send);
        model.rehearsal().newestProperty().addListener((_, _, _) -> onRehearsal.run());
        model.logsProperty().subscribe(() -> onRehearsal.run());
        tokenRefused.subscribe(_ -> onRehearsal.run());
        steps.title(Messages.text("reload.evidence.steps"), "");
        scroll.setId("reload-scroll");
        reason.setId("reload-reason");
        Visibility.whileSaying(reason);
        send.setMaxWidth(Double.MAX_VALUE);
        rehearse.setMaxWidth(Double.MAX_VALUE);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox.setVgrow(this, Priority.ALWAYS);
        getChildren().setAll(scroll, footer);
    }

    private CardStack stack() {
        return new CardStack("reload-part", this::focusButton);
    }

    private static Fold fold(String id, Node... content) {
        return new Fold(id, PanelWidgets.column("reload-parts", content));
    }

    /// @param trouble why the run could not start; empty if it was not tried
    /// @param busy true while the run is starting
    void show(ReloadPlan plan, String trouble, boolean busy) {
        mounts.show(plan);
        Visibility.show(mounts, !mounts.getItems().isEmpty());
        skipped.fill(() -> skippedCards.show(List.of(PlanCards.skipped(plan))));
        skipped.title(Messages.text("reload.skipped", plan.leftOut().size()), "");
        Visibility.show(skipped, !plan.leftOut().isEmpty());
        how.show(plan);
        offerTest(plan);
        steps.fill(() -> {
            stepCards.show(PlanCards.steps(plan));
            request.show(plan);
        });
        Visibility.show(steps, !plan.steps().isEmpty());
        practise.setOnAction(_ -> host.practise(plan));
        onRehearsal = () -> judge(plan, trouble, busy);
        judge(plan, trouble, busy);
        List<MountPath> now =
                Stream.concat(
                                plan.mounts().stream().map(PlannedMount::path),
                                plan.leftOut().stream().map(LeftOut::path))
                        .toList();
        if (!now.equals(shown)) {
            shown = now;
            skipped.open(plan.mounts().isEmpty());
            toTop();
        }
    }

    /// Offers a test read where mounts of one plugin get another build.
    private void offerTest(ReloadPlan plan) {
        List<PlannedMount> all = plan.mounts();
        boolean offered =
                all.stream().anyMatch(PlannedMount::changes)
                        && all.stream()
                                        .map(m -> List.of(m.path().type(), m.plugin()))
                                        .distinct()
                                        .count()
                                == 1;
        Visibility.show(test, offered);
        tested.set(offered ? all.getFirst().path() : null);
        long with = all.stream().filter(m -> m.testRead() != null).count();
        test.title(
                Messages.text(with == 0 ? "reload.test.add" : "reload.test"),
                with == 0 ? "" : Messages.text("reload.test.count", with, all.size()));
    }

    /// Shows what is known about the plan, which a rehearsal changes.
    private void judge(ReloadPlan plan, String trouble, boolean busy) {
        RehearsalModel.Known known = model.rehearsal().known(plan);
        RehearsalCards rehearsal =
                new RehearsalCards(plan, known, () -> model.rehearsal().check(plan), host::copying);
        List<Check> denied =
                plan.checks().stream().filter(c -> plan.sendable() && c.denied()).toList();
        List<Check> said =
                Stream.of(denied, rehearsal.results(), plan.failedBefore())
                        .flatMap(List::stream)
                        .toList();
        List<Card> news = new ArrayList<>();
        if (!trouble.isEmpty()) {
            news.add(PlanCards.notStarted(trouble));
        }
        PlanCards.failedBefore(plan).ifPresent(news::add);
        PlanCards.stops(plan).ifPresent(news::add);
        if (!denied.isEmpty()) {
            news.add(PlanCards.denied(denied));
        }
        List<Card> tried = rehearsal.all();
        news.addAll(tried);
        boolean held = getScene() != null && rehearse.equals(getScene().getFocusOwner());
        if (first.getChildren().isEmpty() && !news.isEmpty()) {
            toTop();
        }
        first.show(news);
        Optional<Card> risky = PlanCards.risks(plan, said);
        riskCount.set(risky.filter(_ -> !plan.mounts().isEmpty()).map(Card::title).orElse(""));
        risks.show(Stream.concat(risky.stream(), PlanCards.beside(plan).stream()).toList());
        Visibility.show(practise, (risky.isPresent() || plan.fails()) && !plan.mounts().isEmpty());
        logs.show(
                Stream.of(LogCards.inPlan(plan, model.logsProperty().get(), model::readLogs))
                        .filter(c -> !c.empty())
                        .toList());
        Card evidence = PlanCards.passed(plan, said);
        passed.fill(() -> passedCards.show(List.of(evidence)));
        Visibility.show(passed, !evidence.empty() && !plan.steps().isEmpty());
        passed.title(PlanCards.count(evidence), "");
        offer(busy ? Optional.of(cancel()) : rehearsal.button().filter(_ -> tried.isEmpty()));
        if (held && !tried.isEmpty()) {
            first.getChildren().getFirst().requestFocus();
        }
        boolean refused = tokenRefused.getValue();
        rehearse.setDisable(refused && !busy);
        // then the next step is another token
        String look = refused || !denied.isEmpty() ? "" : "primary";
        PanelWidgets.emphasize(send, plan.alarming() ? "danger-button" : look);
        send.setText(busy ? Messages.text("reload.starting") : action(plan));
        send.setDisable(busy || known.busy() || refused || !plan.sendable());
        reason.setText(
                refused
                        ? Messages.text("reload.signIn")
                        : known.busy() ? Messages.text("reload.rehearse.wait") : "");
    }

    private static String action(ReloadPlan plan) {
        return plan.steps().isEmpty()
                ? Messages.text("reload.review.nothing")
                : Messages.text(
                        "reload.review",
                        plan.alarming() ? PlanWords.anyway(plan) : PlanWords.action(plan));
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
            PanelWidgets.explain(rehearse, b.about());
            rehearse.setOnAction(_ -> b.run().run());
        });
    }

    /// Leaves as much to the mounts as keeps the order and the number of risks in sight.
    @Override
    protected void layoutChildren() {
        double most = getHeight() * MOUNTS_MOST;
        if (!how.isOpen()) {
            double width = getWidth() - body.getInsets().getLeft() - body.getInsets().getRight();
            double rest = getHeight() - footer.prefHeight(getWidth()) - body.getInsets().getTop();
            for (Node part : List.of(first, skipped, how)) {
                rest -= part.isManaged() ? part.prefHeight(width) + body.getSpacing() : 0;
            }
            // the title of the risks
            double font = send.getFont().getSize();
            rest -= body.getSpacing() + 3 * font;
            most = Math.max(MOUNTS_LEAST * font, Math.min(most, rest));
        }
        mounts.setMaxHeight(most);
        super.layoutChildren();
    }

    /// The title of the risks; empty if there are none. A low window has scrolled their card out of sight.
    ReadOnlyStringProperty riskCountProperty() {
        return riskCount.getReadOnlyProperty();
    }

    void toTop() {
        scroll.setVvalue(0);
    }

    /// Focuses the button for what the evidence recommends.
    void focusButton() {
        Node recommended = first.lookup(".primary");
        if (recommended != null) {
            recommended.requestFocus();
        } else if (!send.isDisabled()) {
            send.requestFocus();
        } else if (!first.getChildren().isEmpty()) {
            first.getChildren().getFirst().requestFocus();
        }
    }
}
