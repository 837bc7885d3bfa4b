package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.View;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A menu for applying, saving, renaming and deleting views.
final class ViewsMenu extends MenuButton {
    private final TableModel<?> model;

    ViewsMenu(TableModel<?> model) {
        super(Messages.text("table.views"));
        this.model = model;
        setId(model.name() + "-views");
        setMinWidth(Region.USE_PREF_SIZE);
        setOnShowing(_ -> fill());
        // a menu button without items never opens
        getItems().add(new MenuItem());
    }

    private void fill() {
        List<View> saved = model.views().savedProperty().get();
        getItems().setAll(model.views().builtIn().stream().map(this::choice).toList());
        if (!saved.isEmpty()) {
            getItems().add(new SeparatorMenuItem());
            saved.forEach(v -> getItems().add(choice(v)));
        }
        MenuItem save = new MenuItem(Messages.text("table.views.save"));
        save.setId(getId() + "-save");
        save.setOnAction(_ -> ask(Messages.text("table.views.save.title"), "", model::save));
        getItems().addAll(new SeparatorMenuItem(), save);
        if (!saved.isEmpty()) {
            getItems()
                    .addAll(
                            perView("rename", Messages.text("table.views.rename"), this::rename),
                            perView(
                                    "delete",
                                    Messages.text("table.views.delete"),
                                    model.views()::delete));
        }
    }

    private MenuItem choice(View view) {
        CheckMenuItem item = new CheckMenuItem(view.name());
        item.setMnemonicParsing(false);
        item.setSelected(model.matches(view));
        item.setOnAction(_ -> model.choose(view));
        return item;
    }

    private Menu perView(String id, String text, Consumer<View> action) {
        Menu menu = new Menu(text);
        menu.setId(getId() + "-" + id);
        for (View view : model.views().savedProperty().get()) {
            MenuItem item = new MenuItem(view.name());
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> action.accept(view));
            menu.getItems().add(item);
        }
        return menu;
    }

    private void rename(View view) {
        ask(
                Messages.text("table.views.rename.title", view.name()),
                view.name(),
                name -> model.views().rename(view, name));
    }

    /// Asks for a name below the button. Enter accepts it, and Escape cancels.
    private void ask(String title, String before, Consumer<String> named) {
        Label heading = PanelWidgets.label(title, "section");
        TextField name = SteadyCaret.in(new TextField(before));
        name.setId(getId() + "-name");
        name.setPromptText(Messages.text("table.views.name"));
        Label taken = PanelWidgets.label(Messages.text("table.views.taken"), "muted");
        taken.visibleProperty().bind(name.textProperty().map(typed -> isTaken(typed, before)));
        Button keep = new Button(Messages.text("table.views.keep"));
        keep.setId(getId() + "-keep");
        keep.setDefaultButton(true);
        keep.disableProperty().bind(name.textProperty().map(String::isBlank));
        VBox content = PanelWidgets.column("filter-popup", heading, new HBox(8, name, keep), taken);
        PopupCard card = new PopupCard(content, this::requestFocus);
        Runnable take =
                () -> {
                    if (!name.getText().isBlank()) {
                        card.hide();
                        named.accept(name.getText());
                    }
                };
        keep.setOnAction(_ -> take.run());
        name.setOnAction(_ -> take.run());
        card.show(this);
        name.requestFocus();
        name.selectAll();
    }

    private boolean isTaken(String typed, String ownName) {
        return !typed.strip().equalsIgnoreCase(ownName) && model.views().taken(typed);
    }
}
