package dev.reseat.ui.window;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;

/// The header's menu: refresh, disconnect, and the way to other connections.
final class ConnectionMenu extends MenuButton {
    private final WindowModel model;
    private final SignOut signOut;
    private final CliToken cliToken;

    ConnectionMenu(WindowModel model, Node label) {
        super("", label);
        this.model = model;
        this.signOut = model.signOut();
        this.cliToken = new CliToken(model);
        setId("window-connection");
        getStyleClass().add("chip");
        getItems().setAll(items());
        setOnShowing(_ -> getItems().setAll(items()));
    }

    private List<MenuItem> items() {
        List<MenuItem> items = new ArrayList<>();
        items.add(item("window-menu-refresh", "shell.refresh", "F5", model::refresh));
        items.add(item("window-disconnect", "shell.disconnect", "Shortcut+L", model::disconnect));
        signOut.offer()
                .map(text -> PanelWidgets.menuItem("window-revoke", text, signOut::run))
                .ifPresent(items::add);
        cliToken.offer()
                .map(text -> PanelWidgets.menuItem("window-share-token", text, cliToken::run))
                .ifPresent(items::add);
        items.add(
                item(
                        "window-window-new",
                        "shell.window.new",
                        "Shortcut+Shift+N",
                        () -> model.services().windows().open(Optional.empty())));
        items.add(
                PanelWidgets.menuItem(
                        "window-copy", Messages.text("copy.open"), () -> model.copies().open()));
        items.add(
                PanelWidgets.menuItem(
                        "window-manual",
                        Messages.text("manual.open"),
                        () -> OpenLink.askManual(this)));
        List<SavedConnection> saved = model.services().connections().all();
        if (!saved.isEmpty()) {
            items.add(new SeparatorMenuItem());
            saved.forEach(s -> items.add(item(s, saved.indexOf(s) + 1)));
        }
        return items;
    }

    private static MenuItem item(String id, String title, String key, Runnable action) {
        MenuItem item = PanelWidgets.menuItem(id, Messages.text(title), action);
        item.setAccelerator(KeyCombination.valueOf(key));
        return item;
    }

    /// A saved connection, with how its cluster is doing if a window is connected to it.
    private MenuItem item(SavedConnection saved, int number) {
        MenuItem item = new MenuItem(saved.name());
        model.services()
                .windows()
                .using(saved)
                .map(OpenConnection::state)
                .ifPresent(state -> {
                    item.setText(Messages.text("shell.menu.state", saved.name(), state.word()));
                    item.setGraphic(PanelWidgets.dot(state.tone()));
                });
        item.setMnemonicParsing(false);
        if (number <= 9) {
            item.setAccelerator(KeyCombination.valueOf("Shortcut+" + number));
        }
        item.setOnAction(_ -> model.connectTo(saved));
        return item;
    }
}
