package dev.reseat.ui.window;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.refresh.LiveText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The line at the bottom of the window: age of the data, messages, due reloads and theme.
final class StatusLine extends HBox {
    private static final PseudoClass DOWN = PseudoClass.getPseudoClass("down");

    /// @param openChanges shows the list of changes
    /// @param openKeys shows the shortcut overview
    StatusLine(WindowModel model, Runnable openChanges, Runnable openKeys) {
        getStyleClass().add("status-line");
        HeaderAndStatus texts = model.texts();
        // a narrow window truncates the texts
        Label trouble = label("window-trouble", texts.liveProperty().map(LiveText::line));
        trouble.getStyleClass().add("tone-attention");
        trouble.textProperty().subscribe(t -> PanelWidgets.explain(trouble, t));
        Label waiting = label("window-waiting", waiting(model));
        // the counts give way to messages
        ObservableValue<String> messages =
                Bindings.concat(trouble.textProperty(), waiting.textProperty());
        Label snapshot = label("window-snapshot", messages.flatMap(m -> snapshotText(texts, m)));
        snapshot.textProperty().subscribe(t -> PanelWidgets.explain(snapshot, t));
        Button due =
                link(
                        "window-due",
                        texts.statusProperty().map(StatusFacts::trouble),
                        "shell.due.show",
                        () -> model.showOnBoard(texts.statusProperty().get().mounts()));
        texts.statusProperty()
                .subscribe(s ->
                        due.pseudoClassStateChanged(
                                DOWN,
                                s.mounts() == MountFilter.DOWN
                                        || s.mounts() == MountFilter.FAILED));
        Label reading = new Label(Messages.text("shell.readingNow"));
        reading.visibleProperty().bind(model.readingProperty());
        getChildren()
                .setAll(
                        snapshot,
                        link(
                                "window-changes",
                                model.changes().summaryProperty(),
                                "changes.show",
                                openChanges),
                        trouble,
                        waiting,
                        reading,
                        PanelWidgets.space(),
                        due,
                        themeButton(model),
                        keysButton(openKeys));
    }

    private static ObservableValue<String> snapshotText(HeaderAndStatus texts, String messages) {
        return texts.statusProperty().map(s -> messages.isEmpty() ? s.snapshot() : s.updated());
    }

    /// Creates a label that is hidden while it has no text.
    private static Label label(String id, ObservableValue<String> text) {
        Label label = new Label();
        label.setId(id);
        label.setMinWidth(0);
        label.textProperty().bind(text);
        Visibility.whileNotEmpty(label);
        return label;
    }

    private static ObservableValue<String> waiting(WindowModel model) {
        return model.navigation()
                .namespaces()
                .waitingProperty()
                .map(w ->
                        w.map(g -> Messages.text("namespaces.waiting", g.namespace().label()))
                                .orElse(""));
    }

    /// Creates a link that is hidden while it has no text.
    private static Button link(
            String id, ObservableValue<String> text, String tooltip, Runnable open) {
        Button link = new Button();
        link.setId(id);
        link.getStyleClass().setAll("link", "status-link");
        link.setMinWidth(USE_PREF_SIZE);
        link.setMnemonicParsing(false);
        link.textProperty().bind(text);
        Visibility.whileNotEmpty(link);
        PanelWidgets.explain(link, Messages.text(tooltip));
        link.setOnAction(_ -> open.run());
        return link;
    }

    private static Button keysButton(Runnable open) {
        Button button = PanelWidgets.button("window-keys", "?", open);
        button.getStyleClass().setAll("key", "key-button");
        PanelWidgets.explain(button, Messages.text("shell.keys"));
        button.setAccessibleText(Messages.text("shell.keys"));
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }

    private static Button themeButton(WindowModel model) {
        Button button = new Button();
        button.setId("window-theme");
        button.getStyleClass().add("icon-button");
        button.setOnAction(_ ->
                model.themeProperty()
                        .set(model.themeProperty().get().next(model.darkDesktopProperty().get())));
        model.themeProperty()
                .subscribe(theme -> {
                    button.setGraphic(theme.icon().node(14));
                    PanelWidgets.explain(button, theme.title());
                    button.setAccessibleText(theme.title());
                });
        return button;
    }
}
