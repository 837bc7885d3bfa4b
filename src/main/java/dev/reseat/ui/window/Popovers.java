package dev.reseat.ui.window;

import dev.reseat.ui.board.LegendView;
import dev.reseat.ui.changes.ChangesView;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.namespaces.NamespacesView;
import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.PaletteView;
import dev.reseat.ui.search.ShortcutsView;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;

/// The popups over the screens: search, namespaces, changes and shortcut overview.
final class Popovers {
    private final WindowModel model;
    final PaletteView search;
    final ChangesView changes;
    final ShortcutsView shortcuts;
    final NamespacesView namespaces;

    /// @param elsewhere moves the focus to the current screen
    Popovers(WindowModel model, List<Command> commands, Runnable elsewhere) {
        this.model = model;
        model.palette().command(commands);
        search = new PaletteView(model.palette(), elsewhere);
        changes = new ChangesView(model.changes(), model::open, elsewhere);
        shortcuts = new ShortcutsView(commands, ScreenKeys.all(), new LegendView(), elsewhere);
        namespaces =
                new NamespacesView(
                        model.navigation().namespaces(),
                        model.selection(),
                        allNamespaces(),
                        elsewhere);
    }

    /// Creates the switch for the mounts of child namespaces, which table and board then show too.
    private CheckBox allNamespaces() {
        CheckBox all = new CheckBox(Messages.text("namespaces.all"));
        all.setId("window-all-namespaces");
        PanelWidgets.explain(all, Messages.text("namespaces.all.why"));
        model.navigation().all().shownProperty().subscribe(all::setSelected);
        all.setOnAction(_ -> {
            model.toggleAllNamespaces();
            namespaces.close();
        });
        return all;
    }

    List<Node> nodes() {
        return List.of(changes, namespaces, search, shortcuts);
    }
}
