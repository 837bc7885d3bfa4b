package dev.reseat.ui.board;

import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The controls above the board: filter, grouping, facets, next problem, selection and view.
///
/// If the line is too short, some are only in the view menu: first the grouping, then the next problem, then the facets.
/// Rare facets are always in that menu, and get a chip here while they are active.
final class BoardTools extends FlowPane {
    /// Least width of the filter field, in multiples of the font size. Other controls make room for it.
    private static final double FIELD = 7;

    private final BoardModel model;
    private final Region filter;
    private final Segmented grouping;
    private final Segmented facets;
    private final HBox chip = new HBox();
    private final Node dropIcon = Icon.CLOSE.node(10);
    private final Button dropFacet = new Button();
    private final Button next = new Button(Messages.text("board.next"));
    private final MenuItem selectDown;
    private final MenuButton selectMenu;
    private final ViewMenu view;
    private List<Integer> counts = BoardPicture.NOTHING.counts();
    private boolean groups;

    BoardTools(BoardModel model, BoardSurface surface, BoardKeyboard walk, Region filter) {
        this.model = model;
        this.filter = filter;
        this.grouping =
                new Segmented(
                        "board-by",
                        Grouping.ALL.stream().map(Grouping::id).toList(),
                        model.settings().groupingProperty());
        grouping.label(Grouping.ALL.stream().map(Grouping::label).toList());
        this.facets = new Segmented("board-facet", MountFilter.ids(), model.facetProperty());
        next.setId("board-next-problem");
        next.setGraphic(PanelWidgets.label("F8", "key"));
        next.setContentDisplay(ContentDisplay.RIGHT);
        PanelWidgets.explain(next, Messages.text("board.next.why"));
        next.setOnAction(_ -> {
            walk.nextProblem(1);
            surface.requestFocus();
        });
        next.setMinWidth(USE_PREF_SIZE);
        dropFacet.setId("board-facet-drop");
        dropFacet.setMnemonicParsing(false);
        dropFacet.getStyleClass().add("drop");
        dropFacet.setOnAction(_ -> {
            boolean active = model.facet() != MountFilter.ALL;
            model.show(active ? MountFilter.ALL : MountFilter.DOWN);
            surface.requestFocus();
        });
        chip.getStyleClass().add("filter-chip");
        chip.getChildren().setAll(dropFacet);
        this.selectDown =
                item("choose-down", "board.choose.down", () -> model.select(MountFilter.DOWN));
        this.selectMenu = selectMenu(surface);
        this.view = new ViewMenu(surface, next);
        getStyleClass().add("board-tools");
        setPrefWrapLength(2000);
        getChildren().setAll(filter, chip, grouping, facets, next, selectMenu, view.button());
        model.facetProperty().subscribe(this::showFacetChip);
    }

    /// Updates the chip. It clears the active facet, or shows the mounts that are down.
    private void showFacetChip() {
        boolean active = model.facet() != MountFilter.ALL;
        String text =
                active
                        ? model.facet().title()
                        : MountFilter.titles(counts).get(MountFilter.DOWN.place());
        dropFacet.setText(text);
        dropFacet.setGraphic(active ? dropIcon : null);
        dropFacet.setAccessibleText(active ? Messages.text("board.facet.drop", text) : text);
        requestLayout();
    }

    void show(BoardPicture picture) {
        counts = picture.counts();
        for (MountFilter f : MountFilter.BUTTONS) {
            facets.offer(f.place(), f.main() && f.offered(counts, model.facet()));
        }
        facets.label(MountFilter.titles(counts));
        selectDown.setVisible(down());
        grouping.offer(Grouping.NAMESPACE.place(), model.all());
        groups = model.all() || counts.getFirst() > BoardPicture.FOLDS_ABOVE;
        next.setDisable(
                picture.all().problems().isEmpty()
                        && picture.assessment().filter(NodeCard::anyProblem).isEmpty());
        view.show(counts, groups);
        showFacetChip();
    }

    @Override
    protected void layoutChildren() {
        arrange();
        super.layoutChildren();
    }

    private void arrange() {
        List<Region> beside = new ArrayList<>(List.of(grouping, next, facets));
        if (!groups) {
            beside.remove(grouping);
        }
        double least = FIELD * view.button().getFont().getSize();
        while (!beside.isEmpty() && field(beside) < least) {
            beside.removeFirst();
        }
        Stream.of(grouping, facets, next).forEach(n -> Visibility.show(n, beside.contains(n)));
        Visibility.show(chip, chip(beside));
        filter.setMaxWidth(Math.floor(field(beside)));
    }

    private boolean down() {
        return counts.get(MountFilter.DOWN.place()) > 0;
    }

    /// Returns true if the chip is needed: the active facet has no button here, or mounts are down and no button shows them.
    private boolean chip(List<Region> beside) {
        boolean buttons = beside.contains(facets);
        return model.facet() == MountFilter.ALL
                ? down() && !buttons
                : !(model.facet().main() && buttons);
    }

    /// Returns the width that remains for the filter field.
    private double field(List<Region> beside) {
        return Stream.of(
                        beside,
                        chip(beside) ? List.of(chip) : List.<Region>of(),
                        List.of(selectMenu, view.button()))
                .flatMap(List::stream)
                .mapToDouble(n -> -Math.ceil(n.prefWidth(-1)) - getHgap())
                .reduce(getWidth(), Double::sum);
    }

    private MenuButton selectMenu(BoardSurface surface) {
        MenuItem due = item("choose-due", "board.choose.due", () -> model.select(MountFilter.DUE));
        selectDown.setVisible(false);
        MenuItem shown = item("choose-shown", "board.choose.shown", model::selectShown);
        MenuItem plugin =
                item("choose-plugin", "board.choose.plugin", surface.state().selection()::plugin);
        MenuItem none = item("choose-none", "board.choose.none", model.selection()::clear);
        MenuButton menu = menu("board-choose", Icon.CHECK, "board.choose");
        menu.getItems().setAll(selectDown, due, plugin, shown, new SeparatorMenuItem(), none);
        return menu;
    }

    static MenuButton menu(String id, Icon icon, String key) {
        MenuButton menu = new MenuButton("", icon.node());
        menu.setId(id);
        menu.setAccessibleText(Messages.text(key));
        PanelWidgets.explain(menu, Messages.text(key));
        menu.setMinWidth(USE_PREF_SIZE);
        return menu;
    }

    static MenuItem item(String id, String key, Runnable action) {
        return PanelWidgets.menuItem("board-" + id, Messages.text(key), action);
    }
}
