package dev.reseat.app;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.profile.Keychain;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import java.util.Map;
import javafx.application.Platform;

/// The complete program with one window, as a tour has it. A window that stayed open would get the clicks of later tests.
record ProgramWindow(App app, Window window) implements AutoCloseable {
    static ProgramWindow show(Path folder) {
        return show(folder, new FakeKeychain(), new Tunnels(Map.of()));
    }

    static ProgramWindow show(Path folder, Keychain keychain, Tunnels tunnels) {
        return show(OpenProgram.user(folder, Map.of(), keychain, tunnels));
    }

    static ProgramWindow show(UserEnvironment user) {
        return Toolkit.on(() -> {
            App app = new App(user, Platform::runLater, signIn -> signIn);
            Window window = app.window(1280, 800);
            window.show(_ -> {});
            return new ProgramWindow(app, window);
        });
    }

    @Override
    public void close() {
        try (app) {
            Toolkit.run(() -> {
                window.hide();
                app.model().close();
            });
        }
    }
}
