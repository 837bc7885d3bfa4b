package dev.reseat.ui.window;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.FixedAppearance;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.RunHistory;
import dev.reseat.ui.kit.Appearance;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.kit.desktop.Png;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.image.WritableImage;

/// Screenshots of the window without a display.
public final class Pictures {
    static final Threads HERE = new Threads(Runnable::run, Runnable::run);
    public static final Clock CLOCK = Clock.fixed(SampleCluster.READ, ZoneOffset.UTC);
    public static final OfferedSettings OFFER =
            new OfferedSettings(
                    new Sourced<>(SampleCluster.ADDRESS.value(), "BAO_ADDR"),
                    new Sourced<>(new Token("s.sample"), "~/.vault-token"),
                    new Sourced<>("team-payments", "BAO_NAMESPACE"));

    private Pictures() {}

    /// Creates a model on fakes that run everything at once on the calling thread.
    static WindowModel model(SignIn signIn, OfferedSettings offer) {
        return new WindowModel(FakeServices.of(HERE, CLOCK), signIn, offer, new FakePractice());
    }

    public static WindowModel model(UiServices services, SignIn signIn) {
        return new WindowModel(services, signIn, OFFER, new FakePractice());
    }

    /// Creates a model with past runs, connected to a cluster.
    static WindowModel connected(FakeCluster cluster, RunHistory past) {
        return signedIn(
                model(FakeServices.of(HERE, CLOCK, past), FakeSignIn.to(cluster)),
                Environment.PRODUCTION);
    }

    /// Creates a connected model with a snapshot.
    public static WindowModel connected(ClusterSnapshot snapshot) {
        return connected(snapshot, Environment.PRODUCTION);
    }

    /// Creates a connected model with a snapshot and an environment.
    static WindowModel connected(ClusterSnapshot snapshot, Environment environment) {
        return connected(new FakeCluster(snapshot), environment);
    }

    /// Creates a model that is connected to a cluster.
    static WindowModel connected(FakeCluster cluster, Environment environment) {
        return signedIn(model(FakeSignIn.to(cluster), OFFER), environment);
    }

    static WindowModel signedIn(WindowModel model, Environment environment) {
        model.connect().environmentProperty().set(environment);
        model.connect().form().secret().set("t");
        model.connect().signIn();
        model.go(Screen.MOUNTS);
        return model;
    }

    /// Saves a screenshot of the complete window. Call this on the FX thread.
    static Path write(
            String name,
            WindowModel model,
            Theme theme,
            int width,
            int height,
            Consumer<MainWindow> before) {
        MainWindow window = window(model);
        Scene scene = scene(window, theme, width, height);
        window.shown();
        before.accept(window);
        return write(name, scene);
    }

    /// Creates the complete window of a model, including the reload views. Call this on the FX thread.
    public static MainWindow window(WindowModel model) {
        return WindowParts.of(model, FakeRuns.willing()).window();
    }

    /// Creates a scene with stylesheets and layout applied.
    public static Scene scene(Parent root, Theme theme, int width, int height) {
        Scene scene = new Scene(root, width, height);
        FixedAppearance.of(theme).applyTo(scene);
        root.applyCss();
        root.layout();
        return scene;
    }

    /// Shows a window in a scene that follows the model's theme and text size. Call this on the FX thread.
    public static Scene shown(WindowModel model, MainWindow window, int width, int height) {
        Scene scene = new Scene(window, width, height);
        new Appearance(model.themeProperty(), model.textPercentProperty()).applyTo(scene);
        window.shown();
        return scene;
    }

    /// Styles and lays out a scene as a frame does, but paints only one pixel.
    public static void pulse(Scene scene) {
        scene.snapshot(new WritableImage(1, 1));
    }

    /// Saves a screenshot of a scene to `target/pictures`.
    public static Path write(String name, Scene scene) {
        Path file = Path.of("target", "pictures", name + ".png");
        try {
            // tables create their rows in the second pass
            pulse(scene);
            Png.write(scene.snapshot(null), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }
}
