package dev.reseat.ui.window;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.screen.Eyes;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.reload.history.HistoryModel;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.signin.Environment;
import javafx.stage.Stage;

/// The complete window with its reload views, on fakes. Used for screenshots and journeys.
public record WindowParts(
        WindowModel shell, ReloadModel reload, HistoryModel past, MainWindow window) {
    /// Adds the reload views to a window. Call this on the FX thread.
    public static WindowParts of(WindowModel shell, FakeRuns runs) {
        ReloadFeature feature = new ReloadFeature(shell, runs);
        MainWindow window = new MainWindow(shell, feature, new ExternalRequest(shell));
        return new WindowParts(shell, feature.reload(), feature.history(), window);
    }

    /// Opens a window that is signed in already, so that only the tested screen is styled. The focus is where the screen
    /// wants it.
    static WindowParts signedIn(
            UiServices services,
            FakeCluster cluster,
            FakeRuns runs,
            Environment environment,
            Screen place,
            int width) {
        Stage stage = Toolkit.stage();
        WindowModel shell =
                Toolkit.on(() -> {
                    WindowModel made = Pictures.model(services, FakeSignIn.to(cluster));
                    made.connect().environmentProperty().set(environment);
                    made.connect().signIn();
                    return made;
                });
        QuickRobot.until(() ->
                shell.snapshots().shownProperty().get().isPresent()
                        && !shell.readingProperty().get());
        WindowParts parts =
                Toolkit.on(() -> {
                    shell.go(place);
                    WindowParts made = of(shell, runs).shown(stage, width);
                    made.window().workspace().page().focusContent();
                    return made;
                });
        Eyes.frame();
        return parts;
    }

    /// Shows the window. Call this on the FX thread.
    WindowParts shown(Stage stage, int width) {
        stage.setScene(Pictures.scene(window, Theme.LIGHT, width, 760));
        stage.show();
        window.shown();
        return this;
    }
}
