package dev.reseat.ui.window;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.details.DetailsView;
import dev.reseat.ui.kit.Page;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.search.Command;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableDoubleValue;
import javafx.event.ActionEvent;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// Everything that a connection needs: header, sidebar, screens, side panel, status line and popups. Created late, because the
/// first frame shows only the Connect screen.
final class Workspace extends StackPane {
    /// Below this width, the side panel floats over the screen. In pixels at the default text size.
    private static final double NARROW = 1100;

    /// The least width of a notice beside the floating panel, as a share of the panel's.
    private static final double LEAST_NOTICE = 0.75;

    private final WindowModel model;
    private final ObservableDoubleValue width;
    private final BorderPane work = new BorderPane();
    private final BorderPane screen = new BorderPane();
    private final Screens screens;
    private final SidePanel panel;
    private final HeaderView header;
    private final Popovers popovers;
    private final ReloadFeature reload;
    private final PanelChoice choice;

    /// @param width the window's width in pixels
    /// @param commands everything that the user can start by key or search
    Workspace(
            WindowModel model,
            ReloadFeature reload,
            ObservableDoubleValue width,
            List<Command> commands) {
        this.model = model;
        this.reload = reload;
        this.width = width;
        this.screens = new Screens(model, reload);
        this.popovers = new Popovers(model, commands, () -> page().focusContent());
        screen.setCenter(new NotificationView(screens, model.services().notifications()));
        StackPane content = new StackPane(screen);
        // before a floating panel hides itself, and takes the focus along
        content.addEventHandler(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ESCAPE) {
                        returnKeyboard();
                    }
                });
        this.panel = new SidePanel(content, reload.panel(), model.services().remembered());
        panel.coveredWidth().subscribe(this::placeNotices);
        screen.widthProperty().subscribe(this::placeNotices);
        this.header =
                new HeaderView(
                        model,
                        panel.button(
                                reload.reload().stateProperty().map(Workspace::planned),
                                reload.reload()::alarming,
                                model.snapshots()::names),
                        panel.planButton(),
                        popovers);
        Sidebar rail = new Sidebar(model, reload.reload());
        work.setTop(header);
        work.setLeft(rail);
        work.setCenter(panel.split());
        // outside `work`, so that the tab order reaches it after the side panel
        BorderPane all = new BorderPane(work);
        all.setBottom(new StatusLine(model, popovers.changes::open, popovers.shortcuts::open));
        getChildren().setAll(all);
        getChildren().addAll(popovers.nodes());
        // large text must not enlarge the content, or dialogs would lie outside the window
        List.of(this, all, work, screen, content, panel.split()).forEach(r -> r.setMinSize(0, 0));
        DetailsView details = new DetailsView(model.details());
        model.detailsHistory().whenWanted(details::focusContent);
        model.details().serve(new WindowDetailsHost(model, this, reload));
        model.detailsHistory()
                .openedProperty()
                .addListener((_, _, opened) -> showDetails(details, opened.isPresent()));
        sceneProperty()
                .flatMap(Scene::focusOwnerProperty)
                .subscribe(owner -> panel.uncover(owner, this::uncoverScreen));
        panel.addEventHandler(ActionEvent.ACTION, _ -> leaveIfEmpty());
        model.connectionProperty().addListener((_, _, _) -> leaveIfEmpty());
        this.choice =
                new PanelChoice(
                        model,
                        reload.reload(),
                        reload.history(),
                        this::returnKeyboard,
                        panel::bring);
        width.subscribe(_ -> arrange());
        model.textPercentProperty().addListener((_, _, _) -> arrange());
        reload.showIn(this);
        work.addEventHandler(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ESCAPE) {
                        choice.escape();
                    }
                });
        reload.history().whenChosen(() -> showPastRun(true));
        reload.history().openedProperty().map(Optional::isPresent).subscribe(this::showPastRun);
    }

    private static Optional<ReloadPlan> planned(ReloadState state) {
        return state instanceof ReloadState.Planning p ? Optional.of(p.plan()) : Optional.empty();
    }

    /// Gives the keyboard back to the screen, if the Reload panel has it.
    private void returnKeyboard() {
        if (getScene() != null && TabStops.holds(reload.panel(), getScene().getFocusOwner())) {
            page().focusContent();
        }
    }

    private void showDetails(DetailsView details, boolean open) {
        if (open) {
            // otherwise the focus would go to the first button of the window
            returnKeyboard();
            panel.show(details);
            panel.bring();
            return;
        }
        boolean heldKeyboard = details.holdsKeyboard();
        panel.showUsual();
        release();
        if (heldKeyboard && model.connectionProperty().get().isPresent()) {
            page().focusContent();
        }
    }

    /// Shows the panel while a past run is open, because its page is there.
    private void showPastRun(boolean open) {
        if (open) {
            model.detailsHistory().close();
            panel.bring();
        } else {
            release();
        }
    }

    private void release() {
        if (!showsItem() && reload.history().openedProperty().getValue().isEmpty()) {
            panel.release();
        }
    }

    /// After *Done* or *Clear*, and on another cluster, an empty panel would only cover the screen.
    private void leaveIfEmpty() {
        boolean empty =
                reload.reload().stateProperty().get() instanceof ReloadState.Nothing
                        && !reload.reload().planning()
                        && !showsItem()
                        && reload.history().openedProperty().getValue().isEmpty();
        if (empty && panel.isNarrow()) {
            panel.hide();
            page().focusContent();
        }
    }

    private boolean showsItem() {
        return model.detailsHistory().isOpen();
    }

    private void arrange() {
        double scale = model.textPercentProperty().get() / 100.0;
        boolean narrow = width.get() < NARROW * scale;
        boolean narrowed = narrow && !panel.isNarrow();
        panel.arrange(narrow, scale);
        if (narrowed) {
            choice.showNextStep(model.screenProperty().get());
        }
        header.compact(narrow);
        if (narrow && showsItem()) {
            panel.bring();
        }
    }

    /// @param notices null for none
    void showBelowScreen(@Nullable Node notices) {
        screen.setBottom(notices);
        placeNotices();
    }

    /// Keeps the notices beside a floating panel, so that they don't lift its buttons. Without room, the panel covers them.
    private void placeNotices() {
        Node notices = screen.getBottom();
        if (notices != null) {
            double covered = panel.coveredWidth().getValue();
            boolean room = screen.getWidth() - covered >= covered * LEAST_NOTICE;
            BorderPane.setMargin(notices, new Insets(0, room ? covered : 0, 0, 0));
        }
    }

    void tick() {
        screens.tick();
    }

    ReloadModel reload() {
        return reload.reload();
    }

    Popovers popovers() {
        return popovers;
    }

    Page page() {
        return screens.page();
    }

    Screens screens() {
        return screens;
    }

    SidePanel panel() {
        return panel;
    }

    void showRecentRuns() {
        reload.history().list();
    }

    void focusReload() {
        showReload();
        reload.panel().focusButton();
    }

    void showReload() {
        model.detailsHistory().close();
        panel.show();
    }

    /// Closes the details in a narrow window, where the panel would cover the screen.
    void uncoverScreen() {
        if (panel.isNarrow()) {
            model.detailsHistory().close();
        }
    }
}
