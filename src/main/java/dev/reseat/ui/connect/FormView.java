package dev.reseat.ui.connect;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.ConnectionEditor;
import dev.reseat.ui.connect.model.FormFix;
import dev.reseat.ui.connect.model.Problem;
import dev.reseat.ui.connect.model.ServerDescription;
import dev.reseat.ui.connect.model.TlsForm;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/// The form of the Connect screen. Rarely used fields are folded. The server's description comes last, so that nothing moves
/// when it arrives.
public final class FormView extends VBox {
    /// Debounce time before the server preview.
    private static final Duration QUIET = Duration.millis(450);

    private final ConnectModel model;
    private final RouteFields route;
    private final FieldErrors errors = new FieldErrors();
    private final SignInFields fields;
    private final CardStack trouble = new CardStack("cards", this::focusFields);
    private final CardStack server = new CardStack("cards", this::focusFields);

    /// The problem, unless it is shown below a field.
    private Optional<Problem> problem = Optional.empty();

    public FormView(ConnectModel model) {
        this.model = model;
        this.route = new RouteFields(model, errors, this::focusFirst);
        this.fields = new SignInFields(model, errors);
        getStyleClass().add("connect-form");
        getChildren()
                .setAll(
                        titleRow(),
                        route,
                        new ServerLine(model),
                        new VBox(
                                FieldRow.GAP,
                                fields,
                                ticks(),
                                actionRow(),
                                new QuestionCard(model.asked()),
                                trouble,
                                new FoldedFields(model)),
                        server);
        model.problemProperty()
                .subscribe(now -> {
                    errors.hide();
                    problem = now.filter(p -> !errors.show(p.what()));
                    showCards();
                });
        model.preview().property().subscribe(this::showCards);
        // Otherwise the next thing typed, a token, could land in a field that shows it.
        model.form().whenFilled(this::focusFirst);
        PauseTransition quiet = new PauseTransition(QUIET);
        quiet.setOnFinished(_ -> model.previewServer());
        TlsForm tls = model.form().tls();
        Stream.of(
                        model.form().address(),
                        model.form().namespace(),
                        model.form().extras().addresses(),
                        model.form().extras().proxy(),
                        tls.ca(),
                        tls.serverName(),
                        tls.pinned(),
                        model.form().route().bastion(),
                        model.form().clusterId())
                .forEach(typed -> typed.addListener((_, _, _) -> quiet.playFromStart()));
    }

    /// Shows the problem and the server's description. If both report the same problem, shows only one card.
    private void showCards() {
        ServerDescription seen = model.preview().property().get();
        Optional<Problem> same =
                seen.problem()
                        .filter(s -> problem.map(Problem::what).equals(Optional.of(s.what())));
        trouble.show(
                same
                        .or(() -> problem)
                        .map(p -> p.card("connect-problem", Tone.DANGER, this::use))
                        .stream()
                        .toList());
        List<Card> cards = same.isPresent() ? List.of() : seen.card(this::use).stream().toList();
        server.show(cards);
        // Screen readers read it at the address, because the description never has the focus.
        route.address().setAccessibleHelp(accessibleHelp(seen.brief().sentence(), cards));
    }

    private static String accessibleHelp(String brief, List<Card> cards) {
        List<String> parts = new ArrayList<>();
        if (cards.stream().noneMatch(card -> card.title().equals(brief))) {
            parts.add(brief);
        }
        cards.forEach(card -> parts.add(card.accessibleText()));
        return String.join(" ", parts);
    }

    /// Returns the card that says why a sign-in failed or will fail. Empty if there is none.
    Optional<Node> problemCard() {
        boolean previewFailed = model.preview().property().get().problem().isPresent();
        return Stream.concat(
                        trouble.getChildren().stream(),
                        server.getChildren().stream().filter(_ -> previewFailed))
                .findFirst();
    }

    private void use(FormFix fix) {
        if (fix.equals(FormFix.SELECT_AUTHORITY)) {
            FileQuestion.Asked asked =
                    new FileQuestion.Asked(Messages.text("connect.ca"), "", List.of());
            FileQuestion.ask(this, asked, answer -> apply(FormFix.authority(answer.file())));
        } else {
            apply(fix);
        }
    }

    /// Changes the form. Signs in again if that has failed before.
    private void apply(FormFix fix) {
        boolean again = problem.isPresent();
        fix.change().accept(model.form());
        if (again) {
            model.signIn();
        }
    }

    /// Creates the row with the saved connection's name and actions.
    private Node titleRow() {
        Label title = PanelWidgets.words("", "form-title");
        HBox.setHgrow(title, Priority.ALWAYS);
        title.setMaxWidth(Double.MAX_VALUE);
        HBox line = new HBox(12, title);
        line.setAlignment(Pos.BASELINE_LEFT);
        ConnectionEditor saved = model.saved();
        Node duplicate =
                PanelWidgets.link(
                        "connect-duplicate",
                        Messages.text("connect.saved.duplicate"),
                        () -> saved.selectedProperty().get().ifPresent(saved::duplicate));
        Node delete =
                PanelWidgets.link(
                        "connect-delete",
                        Messages.text("connect.saved.delete"),
                        () -> saved.selectedProperty().get().ifPresent(saved::delete));
        saved.selectedProperty()
                .subscribe(now -> {
                    title.setText(
                            now.map(SavedConnection::name).orElse(Messages.text("connect.title")));
                    // The toolkit styles hidden links too, which would delay every start.
                    line.getChildren().setAll(title);
                    if (now.isPresent()) {
                        line.getChildren().addAll(duplicate, delete);
                    }
                });
        return line;
    }

    private Node ticks() {
        CheckBox readOnly = new CheckBox(Messages.text("connect.readOnly"));
        readOnly.setId("connect-read-only");
        PanelWidgets.explain(readOnly, Messages.text("connect.readOnly.about"));
        readOnly.selectedProperty().bindBidirectional(model.form().readOnly());
        CheckBox keep = keepSecret();
        signInByEnter(readOnly);
        signInByEnter(keep);
        return new FlowPane(20, 8, keep, readOnly);
    }

    private Node actionRow() {
        Button signIn = new Button();
        signIn.setId("connect-sign-in");
        signIn.setMinWidth(Region.USE_PREF_SIZE);
        Visibility.fade(signIn, model.busyProperty());
        signIn.setOnAction(_ -> model.signIn());
        model.nextStepProperty()
                .subscribe(next ->
                        PanelWidgets.emphasize(
                                signIn, next == ConnectModel.NextStep.SIGN_IN ? "primary" : ""));
        Button save =
                PanelWidgets.button(
                        "connect-save", Messages.text("connect.save"), model.saved()::save);
        save.setMinWidth(Region.USE_PREF_SIZE);
        model.saved().changedProperty().subscribe(changed -> Visibility.show(save, changed));
        HBox actions = new HBox(10, signIn, save);
        actions.setAlignment(Pos.CENTER_LEFT);
        model.busyProperty()
                .subscribe(busy -> {
                    boolean here = busy && !model.practicingProperty().get();
                    signIn.setText(Messages.text(here ? "connect.busy" : "connect.signIn.button"));
                    turn(actions, here);
                });
        return actions;
    }

    /// Lets Enter sign in, as in every other field, instead of changing the tick.
    private void signInByEnter(CheckBox box) {
        box.addEventFilter(
                KeyEvent.ANY,
                e -> {
                    if (e.getCode() == KeyCode.ENTER) {
                        e.consume();
                        if (e.getEventType() == KeyEvent.KEY_PRESSED) {
                            model.signIn();
                        }
                    }
                });
    }

    private CheckBox keepSecret() {
        CheckBox keep = new CheckBox(Messages.text("connect.keep"));
        keep.setId("connect-keep-secret");
        PanelWidgets.explain(keep, Messages.text("connect.keep.about"));
        model.form().keepSecret().subscribe(keep::setSelected);
        keep.setOnAction(_ -> {
            boolean wanted = keep.isSelected();
            // The tick follows only if the keychain can be used.
            keep.setSelected(!wanted);
            if (!model.busyProperty().get()) {
                model.saved().keepSecret(wanted);
            }
        });
        Visibility.fade(keep, model.busyProperty());
        Runnable offer = () -> Visibility.show(keep, model.form().canKeep());
        model.form().method().subscribe(offer);
        model.form().extras().headers().namesProperty().subscribe(offer);
        offer.run();
        return keep;
    }

    /// Shows a spinner and *Cancel* while signing in. Creates them only then, because they have many parts.
    private void turn(HBox actions, boolean busy) {
        actions.getChildren().removeIf(part -> part.getStyleClass().contains("while-busy"));
        if (busy) {
            ProgressIndicator wheel = new ProgressIndicator();
            wheel.setMaxSize(18, 18);
            Button cancel =
                    PanelWidgets.button(
                            "connect-stop",
                            Messages.text("connect.cancel"),
                            () -> {
                                model.cancel();
                                fields.focusFirst();
                            });
            // A question has a button of its own.
            cancel.visibleProperty().bind(model.asked().property().map(Optional::isEmpty));
            for (Node part : List.of(wheel, cancel)) {
                part.getStyleClass().add("while-busy");
                actions.getChildren().add(part);
            }
        }
    }

    private void focusFields() {
        fields.focusFirst();
    }

    void focusFirst() {
        if (!route.focusEmpty()) {
            fields.focusFirst();
        }
    }
}
