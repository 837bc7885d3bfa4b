package dev.reseat.ui.window;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.screen.Eyes;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.SignIn;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// The complete window for keyboard tests, on fakes that answer at once.
final class KeyboardWindow {
    private static final Threads THREADS = new Threads(Platform::runLater, Runnable::run);

    final QuickRobot robot = new QuickRobot();
    final FakeRuns runs;
    final FakeCluster cluster;
    final WindowParts parts;
    final WindowModel model;
    final Scene scene;

    private KeyboardWindow(WindowParts parts, FakeCluster cluster, FakeRuns runs) {
        this.parts = parts;
        this.cluster = cluster;
        this.runs = runs;
        model = parts.shell();
        scene = parts.window().getScene();
    }

    /// Opens the Connect screen.
    static KeyboardWindow connect(SignIn signIn) {
        return connect(signIn, THREADS);
    }

    /// Opens the Connect screen of a window with threads of its own.
    static KeyboardWindow connect(SignIn signIn, Threads threads) {
        Stage stage = Toolkit.stage();
        FakeRuns runs = FakeRuns.willing();
        WindowParts parts =
                Toolkit.on(() -> {
                    WindowModel model =
                            Pictures.model(FakeServices.of(threads, Pictures.CLOCK), signIn);
                    return WindowParts.of(model, runs).shown(stage, 1280);
                });
        Eyes.frame();
        return new KeyboardWindow(parts, new FakeCluster(SampleCluster.reachable()), runs);
    }

    /// Opens a screen of the sample cluster.
    static KeyboardWindow at(Screen place, Environment environment, int width) {
        FakeRuns runs = FakeRuns.willing();
        FakeCluster cluster = new FakeCluster(SampleCluster.reachable());
        WindowParts parts =
                WindowParts.signedIn(
                        FakeServices.of(THREADS, Pictures.CLOCK),
                        cluster,
                        runs,
                        environment,
                        place,
                        width);
        return new KeyboardWindow(parts, cluster, runs);
    }

    KeyboardWindow go(Screen place) {
        return act(() -> model.go(place));
    }

    KeyboardWindow act(Runnable action) {
        robot.interact(action);
        return this;
    }

    KeyboardWindow type(KeyCode key, KeyCode... held) {
        for (KeyCode h : held) {
            robot.press(h);
        }
        robot.type(key);
        for (KeyCode h : held) {
            robot.release(h);
        }
        return this;
    }

    /// Finds a node anywhere in the window.
    Node node(String selector) {
        return Toolkit.on(() -> scene.getRoot().lookup(selector));
    }

    /// Returns the name of the focused node.
    String keyboard() {
        return Toolkit.on(() -> {
            Node owner = scene.getFocusOwner();
            return owner == null ? "nowhere" : TabWalk.name(owner);
        });
    }

    /// Moves the focus to a node, as Tab does.
    KeyboardWindow at(String selector) {
        Node node = node(selector);
        return act(node::requestFocus);
    }
}
