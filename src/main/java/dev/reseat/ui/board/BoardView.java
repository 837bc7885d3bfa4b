package dev.reseat.ui.board;

import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.FilterField;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.Page;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The Board screen. Needs the toolkit.
public final class BoardView extends VBox implements Page {
    private final BoardModel model;
    private final BoardSurface surface;
    private final FilterField filter;
    private final BoardKeyboard keyboard;
    private final BoardTools tools;
    private final StageCard stageCard;
    private final ObservableValue<Boolean> panelInSight;
    private final CardStack stage = new CardStack("board-stage-line", this::focusContent);
    private final EmptyState empty = new EmptyState(Icon.BOARD);

    /// The item that gets the cursor as soon as the filters show it.
    private Optional<DetailsTarget> sought = Optional.empty();

    /// @param panelInSight true while the side panel shows the run, so that the board needs no line about it
    public BoardView(
            BoardModel model,
            Runnable closeRun,
            Runnable openResults,
            ObservableValue<Boolean> panelInSight) {
        this.panelInSight = panelInSight;
        this.model = model;
        this.surface = new BoardSurface(model);
        this.filter = new FilterField("board-filter", model.filterProperty(), this::focusContent);
        this.keyboard = new BoardKeyboard(surface.state());
        this.tools = new BoardTools(model, surface, keyboard, filter);
        this.stageCard = new StageCard(surface.state(), closeRun, openResults);
        new BoardMouse(surface, keyboard);
        new BoardMenu(surface, keyboard);
        new BoardKeys(surface, keyboard, this::search);
        getStyleClass().add("page");
        // nodes behind it can be clicked
        empty.setMouseTransparent(true);
        StackPane middle = new StackPane(surface, empty);
        middle.setMinHeight(0);
        VBox.setVgrow(middle, Priority.ALWAYS);
        getChildren()
                .setAll(PanelWidgets.heading(Messages.text("board.title"), tools), middle, stage);
        model.shownProperty().addListener((_, _, _) -> show());
        model.runProperty().subscribe(_ -> showStage());
        panelInSight.subscribe(_ -> showStage());
        show();
    }

    private void showStage() {
        stage.show(model.runProperty().get().map(stageCard::of).stream().toList(), model.names());
        // It keeps its room, or it would cover the card whose details the user opens.
        stage.setVisible(stage.isManaged() && !panelInSight.getValue());
    }

    private void show() {
        BoardPicture picture = model.picture();
        tools.show(picture);
        boolean filtered = picture.counts().getFirst() > 0;
        empty.show(
                filtered ? noMatch(picture) : picture.emptyText(),
                filtered ? Messages.text("table.noMatch.advice") : "");
        boolean noMounts = picture.plugins().isEmpty() && picture.all().unread().isEmpty();
        empty.setVisible(noMounts);
        boolean nothing =
                noMounts && (filtered || surface.state().scrolled().plan().nodeCards().isEmpty());
        // hide it by opacity, so that it keeps the focus
        surface.setOpacity(nothing ? 0 : 1);
        seek();
        if (surface.isFocused()) {
            keyboard.begin();
        }
    }

    private String noMatch(BoardPicture picture) {
        return model.filterProperty().get().isBlank()
                ? model.facet().nothing(picture.counts().get(MountFilter.UNKNOWN.place()))
                : Messages.text("table.noMatch");
    }

    public void tick() {
        surface.state().tick();
        if (model.runProperty().get().filter(run -> !run.over()).isPresent()) {
            showStage();
        }
    }

    /// Moves the focus to the next mount with a problem, or with -1 to the one before.
    public void nextProblem(int step) {
        surface.requestFocus();
        keyboard.nextProblem(step);
    }

    /// Continues text typed on the board in the filter field.
    private void search(String typed) {
        filter.requestFocus();
        filter.setText(typed);
        filter.end();
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public void focusFilter() {
        filter.requestFocus();
        filter.selectAll();
    }

    @Override
    public void focusContent() {
        surface.requestFocus();
        keyboard.begin();
    }

    @Override
    public void moveCursorTo(DetailsTarget item) {
        surface.requestFocus();
        sought = Optional.of(item);
        seek();
        if (sought.isPresent()) {
            model.showAll();
        }
    }

    private void seek() {
        if (sought.equals(model.details().openedProperty().get())
                && sought.orElse(null) instanceof DetailsTarget.OfMount(var path)) {
            model.picture()
                    .all()
                    .number(path)
                    .ifPresent(number -> {
                        sought = Optional.empty();
                        surface.state().show(number);
                    });
        }
    }
}
