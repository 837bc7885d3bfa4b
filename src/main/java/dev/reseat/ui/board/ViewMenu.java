package dev.reseat.ui.board;

import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.IntegerProperty;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleGroup;

/// The view menu. It has the board's display settings, and repeats the controls that may not fit above the board.
final class ViewMenu {
    private static final int ZOOM_STEP = 10;

    private final BoardModel model;
    private final BoardSurface surface;
    private final MenuButton button;
    private final List<MenuItem> facets;
    private final List<MenuItem> groupings;

    /// @param beside the button for the next problem, which isn't always visible
    ViewMenu(BoardSurface surface, Button beside) {
        this.surface = surface;
        this.model = surface.state().model();
        this.button = BoardTools.menu("board-view", Icon.SLIDERS, "board.view");
        this.facets = choices("facet", MountFilter.ids(), model.facetProperty());
        this.groupings =
                choices(
                        "by",
                        Grouping.ALL.stream().map(Grouping::id).toList(),
                        model.settings().groupingProperty());
        label(groupings, Grouping.ALL.stream().map(Grouping::label).toList());
        MenuItem next = BoardTools.item("menu-next-problem", "board.next.menu", beside::fire);
        next.disableProperty().bind(beside.disableProperty());
        button.getItems()
                .setAll(
                        Stream.of(
                                        facets,
                                        groupings,
                                        List.of(next),
                                        usual(),
                                        new PictureMenu(surface).items(),
                                        legend())
                                .flatMap(List::stream)
                                .toList());
    }

    /// Creates radio items followed by a separator.
    private static List<MenuItem> choices(String id, List<String> ids, IntegerProperty selected) {
        List<MenuItem> items = new ArrayList<>();
        ToggleGroup group = new ToggleGroup();
        for (int i = 0; i < ids.size(); i++) {
            int number = i;
            RadioMenuItem item = new RadioMenuItem();
            item.setId("board-menu-" + id + "-" + ids.get(i));
            item.setToggleGroup(group);
            item.setOnAction(_ -> selected.set(number));
            selected.subscribe(now -> item.setSelected(now.intValue() == number));
            items.add(item);
        }
        items.add(new SeparatorMenuItem());
        return items;
    }

    private List<MenuItem> usual() {
        CheckMenuItem dense = new CheckMenuItem(Messages.text("board.dense"));
        dense.setId("board-dense");
        dense.selectedProperty().bindBidirectional(model.settings().denseProperty());
        return List.of(
                dense,
                new SeparatorMenuItem(),
                BoardTools.item("larger", "board.larger", () -> model.settings().zoom(ZOOM_STEP)),
                BoardTools.item(
                        "smaller", "board.smaller", () -> model.settings().zoom(-ZOOM_STEP)),
                BoardTools.item("usual", "board.usual", model.settings()::usual),
                BoardTools.item("fit", "board.fit", surface::fit),
                new SeparatorMenuItem(),
                BoardTools.item("fold-all", "board.foldAll", surface.state()::foldAll),
                new SeparatorMenuItem());
    }

    private static List<MenuItem> legend() {
        CustomMenuItem marks = new CustomMenuItem(new LegendView(), false);
        marks.setId("board-legend");
        marks.getStyleClass().add("legend");
        return List.of(new SeparatorMenuItem(), marks);
    }

    MenuButton button() {
        return button;
    }

    private static void label(List<MenuItem> items, List<String> texts) {
        for (int i = 0; i < texts.size(); i++) {
            items.get(i).setText(texts.get(i));
        }
    }

    /// @param counts number of mounts by facet
    /// @param groups true if the board groups its mounts
    void show(List<Integer> counts, boolean groups) {
        label(facets, MountFilter.titles(counts));
        for (MountFilter f : MountFilter.BUTTONS) {
            facets.get(f.place()).setVisible(f.offered(counts, model.facet()));
        }
        groupings.forEach(item -> item.setVisible(groups));
        groupings.get(Grouping.NAMESPACE.place()).setVisible(groups && model.all());
    }
}
