package dev.reseat.ui.board;

import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.desktop.Png;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import javafx.scene.control.MenuItem;
import javafx.scene.image.WritableImage;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCombination;

/// Saves or copies a screenshot of the visible part of the board, and reports the result.
final class PictureMenu {
    /// In UTC, as in the name of a report's file.
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'reseat-board-'yyyy-MM-dd-HHmm'.png'")
                    .withZone(ZoneOffset.UTC);

    private final BoardSurface surface;
    private final UiServices services;

    PictureMenu(BoardSurface surface) {
        this.surface = surface;
        this.services = surface.state().model().services();
    }

    List<MenuItem> items() {
        MenuItem save = BoardTools.item("picture-save", "board.picture.save", this::save);
        save.setAccelerator(KeyCombination.valueOf("Shortcut+E"));
        return List.of(save, BoardTools.item("picture-copy", "board.picture.copy", this::copy));
    }

    /// Takes the screenshot before the file dialog opens, so that it shows what the user saw.
    private void save() {
        WritableImage image = surface.picture();
        FileQuestion.Kind png = new FileQuestion.Kind(Messages.text("board.picture.png"), "png");
        FileQuestion.ask(
                surface,
                new FileQuestion.Asked(
                        Messages.text("board.picture.title"),
                        NAME.format(services.clock().instant()),
                        List.of(png)),
                to ->
                        services.notifications()
                                .showResultOf(
                                        () -> write(image, to),
                                        Messages.text("board.picture.failed")));
    }

    private String write(WritableImage image, FileQuestion.Answer to) {
        String trouble = services.files().write(to.file(), Png.bytes(image), to.confirmed());
        return trouble.isEmpty() ? Messages.text("board.picture.saved", to.file()) : trouble;
    }

    private void copy() {
        ClipboardContent content = new ClipboardContent();
        content.putImage(surface.picture());
        boolean copied = Clipboard.getSystemClipboard().setContent(content);
        services.notifications()
                .show(Messages.text(copied ? "board.picture.copied" : "board.picture.notCopied"));
    }
}
