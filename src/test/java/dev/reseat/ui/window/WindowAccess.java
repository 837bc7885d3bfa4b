package dev.reseat.ui.window;

import dev.reseat.ui.reload.history.HistoryModel;
import dev.reseat.ui.window.fixtures.SampleWindow;
import javafx.scene.Node;

/// Gives the fixtures access to package-private parts of the window, so that these needn't be public.
public final class WindowAccess {
    private WindowAccess() {}

    public static boolean hasWorkspace(MainWindow window) {
        return window.hasWorkspace();
    }

    public static Node panel(MainWindow window) {
        return window.workspace().panel();
    }

    public static void showPanel(MainWindow window) {
        window.workspace().panel().show();
    }

    public static void focusScreen(MainWindow window) {
        window.workspace().page().focusContent();
    }

    public static HistoryModel history(ReloadFeature feature) {
        return feature.history();
    }

    static Popovers popovers(SampleWindow sample) {
        return sample.parts.window().workspace().popovers();
    }
}
