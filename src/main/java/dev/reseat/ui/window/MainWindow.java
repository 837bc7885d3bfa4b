package dev.reseat.ui.window;

import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.connect.ConnectView;
import dev.reseat.ui.connect.HelperLinesView;
import dev.reseat.ui.connect.SshQuestionView;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.desktop.FileDialogs;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.refresh.WindowVisibility;
import dev.reseat.ui.search.Command;
import java.util.List;
import java.util.Optional;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.css.PseudoClass;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.Duration;

/// The content of the window: the Connect screen until there is a connection, then the workspace. At first, only Connect is
/// created. The workspace follows during sign-in, while the server is responding.
public final class MainWindow extends BorderPane {
    /// Below these heights, dialogs lose their margins, and then the sidebar its words. In pixels at the default text size.
    private static final double LOW = 560;

    private static final double VERY_LOW = 300;

    private final WindowModel model;
    private final ReloadFeature reload;
    private final Region edge = new Region();
    private final ConnectView connect;

    /// Stands at the bottom edge of the screen, where it moves nothing.
    private final VBox notices;

    private final StackPane overlays = new StackPane();
    private final Lazy<List<Command>> commands = new Lazy<>(this::commands);
    private final Lazy<Workspace> workspace = new Lazy<>(this::make);
    private final Timeline timer = new Timeline(new KeyFrame(Duration.seconds(1), _ -> tick()));

    /// @param asked messages about requests from outside
    public MainWindow(WindowModel model, ReloadFeature reload, ExternalRequest asked) {
        this.model = model;
        this.reload = reload;
        this.connect = new ConnectView(model.connect());
        getStyleClass().add("main-window");
        edge.getStyleClass().add("edge");
        notices =
                new VBox(
                        new BannerBar(
                                new Banners(model, asked, reload.history()::open),
                                this::focusContent),
                        new HelperLinesView(model.services().prompts(), this::focusContent));
        setTop(edge);
        overlays.getStyleClass().add("layers");
        setCenter(overlays);
        // large text must not enlarge the content, or dialogs would lie outside the window
        overlays.setMinSize(0, 0);
        overlays.heightProperty().subscribe(this::fitHeight);
        model.textPercentProperty().addListener((_, _, _) -> fitHeight());
        model.connectionProperty().subscribe(this::show);
        model.connect().busyProperty().subscribe(this::prepare);
        SshQuestionView.follow(model.services().prompts(), overlays);
        CopiedCommandsView.follow(overlays);
        new KeyBindings(commands).listen(this);
        addEventFilter(KeyEvent.KEY_PRESSED, this::connectByNumber);
        FileDialogs.answer(this);
        timer.setCycleCount(Animation.INDEFINITE);
        sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::showingProperty)
                .flatMap(showing -> model.connectionProperty().map(c -> showing && c.isPresent()))
                .orElse(false)
                .subscribe(this::tickWhile);
        WindowVisibility.follow(this, model.live()::setVisibility);
    }

    private void fitHeight() {
        if (overlays.getHeight() == 0) {
            return;
        }
        double height = overlays.getHeight() * 100 / model.textPercentProperty().get();
        overlays.pseudoClassStateChanged(PseudoClass.getPseudoClass("low"), height < LOW);
        overlays.pseudoClassStateChanged(PseudoClass.getPseudoClass("very-low"), height < VERY_LOW);
    }

    /// Ctrl with a digit connects to the saved connection with this number. If there is none, the key must not reach the menu, which
    /// may still have a deleted one.
    private void connectByNumber(KeyEvent e) {
        int place = "123456789".indexOf(e.getCode().getChar());
        if (!e.isShortcutDown() || e.isAltDown() || place < 0) {
            return;
        }
        e.consume();
        List<SavedConnection> saved = model.services().connections().all();
        if (place < saved.size()) {
            model.connectTo(saved.get(place));
        }
    }

    private List<Command> commands() {
        return Commands.of(model, workspace, () -> OpenLink.askManual(this));
    }

    private Workspace make() {
        overlays.getChildren().addAll(reload.questions());
        return new Workspace(model, reload, widthProperty(), commands.get());
    }

    /// Creates the workspace while the user signs in. Waits until the window shows that sign-in has started.
    private void prepare(boolean signsIn) {
        Scene scene = getScene();
        if (!signsIn || scene == null) {
            return;
        }
        scene.addPostLayoutPulseListener(
                new Runnable() {
                    @Override
                    public void run() {
                        scene.removePostLayoutPulseListener(this);
                        model.services().threads().fx().execute(workspace::get);
                    }
                });
    }

    /// Runs the timer only while the window is visible and connected. The Connect screen has no relative times.
    private void tickWhile(boolean seen) {
        if (seen) {
            timer.play();
        } else {
            timer.stop();
        }
    }

    boolean ticks() {
        return timer.getStatus() == Animation.Status.RUNNING;
    }

    private void tick() {
        model.tick();
        workspace.ifMade().ifPresent(Workspace::tick);
    }

    private void show(Optional<Connection> connection) {
        overlays.getChildren().remove(connect);
        workspace.ifMade().ifPresent(overlays.getChildren()::remove);
        setBottom(null);
        workspace.ifMade().ifPresent(made -> made.showBelowScreen(null));
        if (connection.isPresent()) {
            workspace.get().showBelowScreen(notices);
        } else {
            setBottom(notices);
        }
        overlays.getChildren().addFirst(connection.isPresent() ? workspace.get() : connect);
        edge.getStyleClass()
                .setAll(
                        "edge",
                        connection
                                .map(c -> EnvironmentBadge.styleClass(c.environment()))
                                .orElse("nowhere"));
        focusContent();
    }

    private void focusContent() {
        if (model.connectionProperty().get().isPresent()) {
            workspace.get().page().focusContent();
        } else {
            connect.focusForm();
        }
    }

    Workspace workspace() {
        return workspace.get();
    }

    boolean hasWorkspace() {
        return workspace.ifMade().isPresent();
    }

    /// Starts the preview of the server. Call this once the window is visible, because it uses the network.
    public void shown() {
        model.connect().previewServer();
        focusForm();
    }

    public void focusForm() {
        connect.focusForm();
    }
}
