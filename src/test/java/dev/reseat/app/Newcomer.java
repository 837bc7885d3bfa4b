package dev.reseat.app;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.real.fixtures.OrdinarySite;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.tour.TourStage;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.board.BoardClicks;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.LayoutRest;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;

/// A user at the whole window who follows what is blue. With `-Djourney.pictures`, draws each screen into `target/pictures`.
final class Newcomer implements AutoCloseable {

    private static final boolean PICTURES = System.getProperty("journey.pictures") != null;

    private final ProgramWindow program;
    private final WalkedWindow window;
    private final TourStage stage;
    private final String name;

    /// @param name begins the names of the pictures
    Newcomer(String name, Path folder, OrdinarySite site) {
        Toolkit.start();
        this.name = name;
        this.program =
                ProgramWindow.show(
                        new UserEnvironment(
                                new Directories(folder, folder, folder),
                                site.network().variables(),
                                Defaults.NONE,
                                new FakeKeychain(),
                                new Tunnels(Map.of())));
        this.window = new WalkedWindow(program.app(), program.window().scene());
        this.stage =
                new TourStage(
                        program.window().stage(),
                        Platform::runLater,
                        program.app().model(),
                        Path.of("target", "pictures"));
        Toolkit.run(() ->
                window.scene()
                        .addEventFilter(
                                FileQuestion.ASKED,
                                question -> {
                                    question.answer(NodeCertificate.authority(), 0);
                                    question.consume();
                                }));
    }

    App app() {
        return program.app();
    }

    void type(String field, String text) {
        await(field, () -> window.find(field).isPresent());
        Toolkit.run(() -> ((TextInputControl) window.find(field).orElseThrow()).setText(text));
    }

    void awaitsCluster() {
        await("the cluster is read", () -> OpenProgram.hasRead(app().model()));
    }

    void clickCard(String label) {
        awaitsCluster();
        Toolkit.run(() -> {
            LayoutRest.await(window.scene());
            BoardClicks board = new BoardClicks(window.scene().getRoot());
            board.click(board.card(label));
        });
    }

    void press(String button) {
        await(button, () -> window.press(button));
    }

    /// Waits until the only blue button begins with these words.
    void seesBlue(String words) {
        await("only “" + words + "” is blue", () -> blue(words).isPresent());
    }

    void pressBlue(String words) {
        await(
                "only “" + words + "” is blue",
                () -> {
                    Optional<ButtonBase> blue = blue(words);
                    blue.ifPresent(ButtonBase::fire);
                    return blue.isPresent();
                });
    }

    private Optional<ButtonBase> blue(String words) {
        Node front = window.find("#reload-confirm").orElse(window.scene().getRoot());
        List<ButtonBase> blue =
                Gallery.visible(front)
                        .filter(n -> n.getStyleClass().contains("primary") && !n.isDisabled())
                        .map(ButtonBase.class::cast)
                        .toList();
        boolean ready =
                blue.size() == 1
                        && (app().model().connectionProperty().get().isEmpty() || window.calm());
        return blue.stream().filter(b -> ready && b.getText().startsWith(words)).findFirst();
    }

    /// Confirms the shown plan as a production connection wants it, and waits for the verdict.
    ReloadRun confirm(String words, String picture) throws Exception {
        seesBlue(words);
        looksAt(picture + "-plan");
        pressBlue(words);
        type(
                "#reload-confirm-name",
                Toolkit.on(() -> app().model().connectionProperty().get().orElseThrow().name()));
        looksAt(picture + "-confirmation");
        pressBlue(words.substring(0, words.indexOf(' ')));
        await("the verdict", () -> window.state() instanceof ReloadState.Ended && window.calm());
        looksAt(picture + "-result");
        return Toolkit.on(() -> window.state().run().orElseThrow().run());
    }

    /// Returns the texts that a part of the window shows, from top to bottom. Empty if it isn't shown.
    String reads(String part) {
        return Toolkit.on(() -> {
            LayoutRest.await(window.scene());
            return window.find(part).stream()
                    .flatMap(Gallery::visible)
                    .filter(Text.class::isInstance)
                    .map(text -> ((Text) text).getText().replace("\n", ""))
                    .collect(Collectors.joining("\n"));
        });
    }

    void looksAt(String picture) throws Exception {
        if (PICTURES) {
            boolean panel = Toolkit.on(() -> window.page() != WalkedWindow.Page.NOTHING);
            if (panel) {
                stage.pictureWithPanel(name + "-" + picture);
            } else {
                stage.picture(name + "-" + picture);
            }
            await("the window is wide again", () -> window.find("#window-panel").isEmpty());
        }
    }

    private void await(String what, BooleanSupplier holds) {
        try {
            Await.until(what, () -> Toolkit.on(holds::getAsBoolean));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + reads(".main-window"), e);
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
