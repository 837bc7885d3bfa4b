package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Starts a practice cluster with a selected server and problem.
final class PracticeCard extends VBox {
    private final Practice practice;
    private final ObjectProperty<Practice.Entry> server;
    private final ObjectProperty<Practice.Entry> badDay;

    /// @param first true while the user has no connection
    PracticeCard(ConnectModel model, ObservableValue<Boolean> first) {
        practice = model.practice();
        server = new SimpleObjectProperty<>(practice.servers().getFirst());
        badDay = new SimpleObjectProperty<>(practice.badDays().getFirst());
        getStyleClass().addAll("card", "practice-card");
        setMinHeight(USE_PREF_SIZE);
        Label title = PanelWidgets.words("", "strong");
        first.subscribe(now ->
                title.setText(Messages.text(now ? "connect.practice.new" : "connect.practice")));
        Button start = new Button();
        model.busyProperty()
                .subscribe(busy -> {
                    boolean here = busy && model.practicingProperty().get();
                    start.setText(
                            Messages.text(
                                    here ? "connect.practice.busy" : "connect.practice.start"));
                });
        start.setId("connect-practice-start");
        start.setWrapText(true);
        start.setMinHeight(USE_PREF_SIZE);
        model.nextStepProperty()
                .subscribe(next ->
                        PanelWidgets.emphasize(
                                start, next == ConnectModel.NextStep.PRACTICE ? "primary" : ""));
        Visibility.fade(start, model.busyProperty());
        start.setOnAction(_ -> model.startPractice(server.get().id(), badDay.get().id()));
        Fold choice = new Fold("connect-practice-choose", () -> choices(model));
        server.subscribe(() -> name(choice));
        badDay.subscribe(() -> name(choice));
        name(choice);
        getChildren()
                .setAll(
                        title,
                        PanelWidgets.muted(Messages.text("connect.practice.sentence")),
                        start,
                        choice);
    }

    private Hyperlink open(ConnectModel model) {
        FileQuestion.Asked file =
                new FileQuestion.Asked(
                        Messages.text("connect.practice.open"),
                        "",
                        List.of(new FileQuestion.Kind(Messages.text("copy.kind"), "json")));
        Hyperlink open =
                PanelWidgets.link(
                        "connect-practice-open",
                        Messages.text("connect.practice.open"),
                        () ->
                                FileQuestion.ask(
                                        this, file, answer -> model.startCopy(answer.file())));
        open.setWrapText(true);
        open.setMinWidth(0);
        return open;
    }

    /// Names the selection, unless it is the default.
    private void name(Fold choice) {
        boolean usual =
                server.get().equals(practice.servers().getFirst())
                        && badDay.get().equals(practice.badDays().getFirst());
        choice.title(
                Messages.text("connect.practice.choose"),
                usual ? "" : server.get().title() + " · " + badDay.get().title());
    }

    private Node choices(ConnectModel model) {
        Label about = PanelWidgets.muted("");
        badDay.subscribe(e -> about.setText(e.sentence()));
        return new VBox(
                8,
                choice("connect.practice.server", practice.servers(), server),
                choice("connect.practice.day", practice.badDays(), badDay),
                about,
                open(model));
    }

    private static Node choice(
            String name, List<Practice.Entry> entries, ObjectProperty<Practice.Entry> selected) {
        ChoiceBox<Practice.Entry> choice =
                PanelWidgets.choice(name.replace('.', '-'), entries, Practice.Entry::title);
        choice.valueProperty().bindBidirectional(selected);
        return FieldRow.field(Messages.text(name), choice);
    }
}
