package dev.reseat.ui.search;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.kit.popup.Popover;
import dev.reseat.ui.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The shortcut overview: a popup with all shortcuts by group.
public final class ShortcutsView extends Popover {
    private final ScrollPane scroll = new ScrollPane();

    /// @param legend explains the icons of a screen
    public ShortcutsView(
            List<Command> commands, List<ScreenKey> others, Node legend, Runnable elsewhere) {
        super(Pos.CENTER, elsewhere);
        setId("shortcuts");
        getStyleClass().add("shortcuts-ground");
        Label title = PanelWidgets.label(Messages.text("shortcuts.title"), "page-title");
        FlowPane groups = new FlowPane(28, 16);
        // three groups side by side, or fewer in a narrow window
        groups.setPrefWrapLength(1080);
        lines(commands, others)
                .forEach((group, lines) -> groups.getChildren().add(group(group, lines)));
        groups.getChildren().add(legend);
        scroll.setContent(groups);
        scroll.setFitToWidth(true);
        scroll.setId("shortcuts-list");
        scroll.setAccessibleText(Messages.text("shortcuts.title"));
        Button manual =
                PanelWidgets.button(
                        "shortcuts-manual",
                        Messages.text("manual.open"),
                        () -> OpenLink.askManual(this));
        HBox head = PanelWidgets.row("shortcuts-head", title, PanelWidgets.space(), manual);
        VBox box = PanelWidgets.column("shortcuts", head, scroll);
        show(box);
    }

    private static Map<String, List<ScreenKey>> lines(
            List<Command> commands, List<ScreenKey> others) {
        Stream<ScreenKey> keys =
                commands.stream()
                        .filter(c -> !c.keys().isEmpty())
                        .map(c -> new ScreenKey(c.group(), c.keyLabels(), c.title()));
        return Stream.concat(keys, others.stream())
                .collect(
                        Collectors.groupingBy(
                                ScreenKey::group, LinkedHashMap::new, Collectors.toList()));
    }

    private static VBox group(String title, List<ScreenKey> lines) {
        Label heading = PanelWidgets.label(title, "section");
        VBox group = PanelWidgets.column("shortcut-group", heading);
        for (ScreenKey line : lines) {
            Label words = new Label(line.title());
            words.setMinWidth(0);
            Label keys = PanelWidgets.label(line.keys(), "key");
            keys.setMinWidth(USE_PREF_SIZE);
            HBox both = PanelWidgets.row("list-line", words, PanelWidgets.space(), keys);
            group.getChildren().add(both);
        }
        return group;
    }

    public void open() {
        scroll.setVvalue(0);
        open(scroll);
    }
}
