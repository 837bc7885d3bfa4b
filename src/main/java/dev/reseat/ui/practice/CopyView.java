package dev.reseat.ui.practice;

import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.practice.CopyModel.Asked;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.Practice.Entry;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The dialog in which the user chooses what goes wrong on the copy of a cluster.
public final class CopyView extends Overlay {
    private final CopyModel model;
    private final Entry well = new Entry("", Messages.text("copy.well"), "");
    private final Label title = PanelWidgets.words("", "overlay-title");
    private final Label about = PanelWidgets.muted("");
    private final GridPane nodes = new GridPane(16, 8);
    private final Map<String, String> faults = new HashMap<>();
    private final Button start;

    public CopyView(CopyModel model) {
        super("copy", model::close);
        this.model = model;
        start = PanelWidgets.primary("copy-start", "", () -> model.start(Map.copyOf(faults)));
        Button cancel =
                PanelWidgets.button("copy-cancel", Messages.text("reload.cancel"), model::close);
        ask(
                new VBox(
                        title,
                        new FittedScroll(
                                PanelWidgets.column(
                                        "overlay-body",
                                        about,
                                        PanelWidgets.section(Messages.text("copy.faults")),
                                        nodes,
                                        saving())),
                        PanelWidgets.row("reload-buttons", PanelWidgets.space(), cancel, start)));
        model.askedProperty().subscribe(this::show);
    }

    private void show(Optional<Asked> asked) {
        if (asked.isEmpty()) {
            close();
            return;
        }
        Asked now = asked.get();
        title.setText(Messages.text("copy.title", now.name()));
        Practice.Copy copy = now.copy();
        String sentence = Messages.text("copy.about", now.name());
        about.setText(
                copy.copied().startsWith(copy.simulated())
                        ? sentence
                        : sentence
                                + " "
                                + Messages.text("copy.nearest", copy.simulated(), copy.copied()));
        start.setText(Messages.text(now.plan().isPresent() ? "copy.start.plan" : "copy.start"));
        faults.clear();
        nodes.getChildren().clear();
        for (int i = 0; i < copy.nodes().size(); i++) {
            addNode(copy.nodes().get(i), NodeNames.of(copy.nodes()), 2 * i);
        }
        open();
    }

    private void addNode(String name, NodeNames names, int row) {
        Label sentence = PanelWidgets.label("", "muted");
        sentence.managedProperty().bind(sentence.textProperty().isNotEmpty());
        // takes no width from the names
        sentence.setPrefWidth(0);
        sentence.setMaxWidth(Double.MAX_VALUE);
        List<Entry> all =
                Stream.concat(Stream.of(well), model.practice().faults().stream()).toList();
        ChoiceBox<Entry> choice = PanelWidgets.choice("copy-fault-" + name, all, Entry::title);
        choice.setValue(well);
        choice.setAccessibleText(name);
        choice.valueProperty()
                .addListener((_, _, fault) -> {
                    sentence.setText(fault.sentence());
                    if (fault.id().isEmpty()) {
                        faults.remove(name);
                    } else {
                        faults.put(name, fault.id());
                    }
                });
        Label label = PanelWidgets.label("", "code");
        PanelWidgets.shorten(label, name, names);
        label.setLabelFor(choice);
        GridPane.setHgrow(choice, Priority.ALWAYS);
        nodes.addRow(row, label, choice);
        nodes.add(sentence, 0, row + 1, 2, 1);
    }

    /// For a colleague, a training or a bug report.
    private Fold saving() {
        CheckBox nameless = new CheckBox(Messages.text("copy.nameless"));
        nameless.setId("copy-nameless");
        Button save = PanelWidgets.button("copy-save", Messages.text("copy.save"), () -> {});
        save.setOnAction(_ ->
                FileQuestion.ask(
                        save,
                        new FileQuestion.Asked(
                                Messages.text("copy.save"),
                                "cluster-copy.json",
                                List.of(new FileQuestion.Kind(Messages.text("copy.kind"), "json"))),
                        answer -> model.save(answer, !nameless.isSelected())));
        Label saved = PanelWidgets.muted("");
        saved.textProperty().bind(model.savedProperty());
        VBox content = new VBox(8, nameless, save, saved);
        Fold fold = new Fold("copy-keep", content);
        fold.title(Messages.text("copy.keep"), "");
        return fold;
    }

    @Override
    public Node first() {
        return start;
    }
}
