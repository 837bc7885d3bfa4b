package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.Keychain;
import dev.reseat.reload.state.StepState;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/// The complete program with its window. Keeps all files in one folder.
final class OpenProgram {
    final CompletableFuture<Integer> ended = new CompletableFuture<>();
    final App app;

    OpenProgram(Path folder, Map<String, String> defaults) {
        app =
                Toolkit.on(() -> {
                    App made = app(folder, defaults, Platform::runLater);
                    made.open(new Options(), ended);
                    return made;
                });
    }

    /// Creates the program without a window.
    static App app(Path folder, Map<String, String> defaults, Executor thread) {
        return new App(
                user(folder, defaults, new FakeKeychain(), new Tunnels(Map.of())),
                thread,
                signIn -> signIn);
    }

    /// Describes a user who has no variables, and this folder as home.
    static UserEnvironment user(
            Path folder, Map<String, String> defaults, Keychain keychain, Tunnels tunnels) {
        return new UserEnvironment(
                new Directories(folder, folder, folder),
                Map.of(),
                new Defaults(defaults, List.of()),
                keychain,
                tunnels);
    }

    WindowModel model() {
        return app.model();
    }

    /// Signs in with a token, and waits until everything has been read.
    void signIn(String address, String token) {
        until(() -> stages().getFirst().getScene().lookup("#connect-address") != null);
        Toolkit.run(() -> {
            model().connect().form().address().set(address);
            model().connect().form().secret().set(token);
            model().connect().environmentProperty().set(Environment.LOCAL);
            model().connect().signIn();
        });
        until(() -> hasRead(model()));
    }

    /// Returns true once everything has been read. A plan made earlier would change, and then must not be sent.
    static boolean hasRead(WindowModel model) {
        return !model.readingProperty().get() && complete(model.snapshots().shownProperty().get());
    }

    static boolean complete(Optional<Assessment> seen) {
        return seen.map(Assessment::snapshot)
                .filter(s -> s.complete() && !(s.everywhere() instanceof Part.Awaited<?>))
                .isPresent();
    }

    /// Returns true once the window knows that a request is out, which may be later than the server. Until then, closing it
    /// asks about that request. FX thread only.
    boolean showsRequestOut() {
        return app.reload().stateProperty().get() instanceof ReloadState.Running(var view)
                && view.run().steps().contains(new StepState.Out());
    }

    static List<Stage> stages() {
        return Window.getWindows().stream()
                .filter(Stage.class::isInstance)
                .map(Stage.class::cast)
                .toList();
    }

    /// Presses the close button. FX thread only.
    static void close(Stage stage) {
        stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST));
    }

    /// Closes all windows, and waits until the program has written its files.
    void end() {
        until(() -> {
            stages().forEach(OpenProgram::close);
            return ended.isDone();
        });
    }
}
