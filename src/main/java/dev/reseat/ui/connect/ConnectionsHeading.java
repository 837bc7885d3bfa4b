package dev.reseat.ui.connect;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.ConnectionTransfer;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The heading of the saved connections: buttons, the result of an import or export, and a search field if there are many.
final class ConnectionsHeading extends VBox {
    /// Most windows show this many connections at once, so they need no search field.
    private static final int FEW = 6;

    private final ConnectModel model;
    private final ConnectionCards cards;
    private final ConnectionTransfer transfer;
    private final Button files =
            PanelWidgets.iconButton(
                    "connect-files", Icon.MORE.node(), Messages.text("connect.files"));

    ConnectionsHeading(ConnectModel model, ConnectionCards cards) {
        this.model = model;
        this.cards = cards;
        this.transfer = new ConnectionTransfer(model.services());
        setSpacing(8);
        files.setOnAction(_ -> menu().show(files, Side.BOTTOM, 0, 4));
        Button add =
                PanelWidgets.button(
                        "connect-new", Messages.text("connect.new"), model.saved()::create);
        PairPane title =
                new PairPane(PanelWidgets.section(Messages.text("connect.connections")), add);
        HBox.setHgrow(title, Priority.ALWAYS);
        Node few = new HBox(8, title, files);
        Node none =
                new VBox(
                        8,
                        PanelWidgets.section(Messages.text("connect.connections")),
                        PanelWidgets.muted(Messages.text("connect.none")),
                        PanelWidgets.link(
                                "connect-import", Messages.text("connect.import"), this::open));
        Label result = PanelWidgets.muted("");
        result.setId("connect-files-result");
        result.textProperty().bind(transfer.resultProperty());
        Visibility.whileNotEmpty(result);
        getChildren().setAll(few, result, trouble());
        model.saved().selectedProperty().addListener((_, _, _) -> transfer.clear());
        cards.countProperty()
                .subscribe(count -> {
                    getChildren().set(0, count.intValue() == 0 ? none : few);
                    offerSearch(count.intValue() > FEW);
                });
    }

    /// Says why connections are missing, or will be after a restart.
    private Node trouble() {
        Label trouble = PanelWidgets.words("", "card", Tone.DANGER.styleClass());
        trouble.setId("connect-connections-trouble");
        trouble.textProperty().bind(model.saved().all().troubleProperty());
        Visibility.whileNotEmpty(trouble);
        return trouble;
    }

    private ContextMenu menu() {
        MenuItem open =
                PanelWidgets.menuItem(
                        "connect-import", Messages.text("connect.import"), this::open);
        MenuItem save =
                PanelWidgets.menuItem(
                        "connect-export", Messages.text("connect.export"), this::save);
        save.setDisable(model.saved().all().all().isEmpty());
        return new ContextMenu(open, save);
    }

    private void open() {
        FileQuestion.ask(
                this,
                new FileQuestion.Asked(Messages.text("connect.import.title"), "", List.of()),
                answer -> transfer.add(answer.file()));
    }

    private void save() {
        FileQuestion.ask(
                this,
                new FileQuestion.Asked(
                        Messages.text("connect.export.title"),
                        "reseat-connections.json",
                        List.of(new FileQuestion.Kind("JSON", "json"))),
                transfer::save);
    }

    private void offerSearch(boolean many) {
        boolean offered = getChildren().getLast() instanceof TextField;
        if (many && !offered) {
            getChildren().add(search());
        } else if (!many && offered) {
            getChildren().removeLast();
            cards.filterProperty().set("");
        }
    }

    private Node search() {
        TextField search = SteadyCaret.in(new TextField());
        search.setId("connect-search");
        search.setPromptText(Messages.text("connect.search"));
        search.setAccessibleText(Messages.text("connect.search"));
        search.textProperty().bindBidirectional(cards.filterProperty());
        search.addEventFilter(KeyEvent.KEY_PRESSED, e -> pressed(e, search));
        return search;
    }

    private void pressed(KeyEvent e, TextField search) {
        List<SavedConnection> found = cards.found();
        if (e.getCode() == KeyCode.ESCAPE && !search.getText().isEmpty()) {
            search.clear();
        } else if (e.getCode() == KeyCode.DOWN && !found.isEmpty()) {
            cards.focus(found.getFirst());
        } else if (e.getCode() == KeyCode.ENTER && !found.isEmpty()) {
            cards.open(found.getFirst());
        } else {
            return;
        }
        e.consume();
    }
}
