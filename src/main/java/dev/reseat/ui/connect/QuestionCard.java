package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.SignInQuestions;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Says what to do while a sign-in waits, and takes the answer.
final class QuestionCard extends VBox {
    private final Label what = PanelWidgets.words("", "strong");

    QuestionCard(SignInQuestions asked) {
        setId("connect-question");
        getStyleClass().add("card");
        setMinHeight(USE_PREF_SIZE);
        setSpacing(8);
        asked.property()
                .subscribe(now -> {
                    Visibility.show(this, now.isPresent());
                    getChildren().clear();
                    now.ifPresent(a -> show(a.question(), a.answer()));
                });
    }

    private void show(SignInQuestion question, CompletableFuture<String> answer) {
        Button cancel =
                button("connect-question-cancel", "connect.cancel", () -> answer.cancel(false));
        switch (question) {
            case SignInQuestion.OpenPage page -> {
                showParts(
                        Messages.text("connect.browser"),
                        about("connect.browser.port", page.portOwner()),
                        browser(page.link(), cancel),
                        PanelWidgets.muted(Messages.text("connect.browser.stuck")),
                        field(answer, ""));
                browse(page.link());
            }
            case SignInQuestion.AwaitPage page -> {
                String elsewhere = page.code().isEmpty() ? "" : page.link();
                showParts(
                        Messages.text("connect.browser"),
                        about("connect.browser.code", page.code(), "strong"),
                        about("connect.browser.elsewhere", elsewhere),
                        browser(page.link(), cancel),
                        PanelWidgets.muted(Messages.text("connect.browser.then")));
                browse(page.link());
            }
            case SignInQuestion.Passcode code ->
                    ask(
                            Messages.text("connect.passcode", code.method()),
                            field(answer, "primary"),
                            new FlowPane(cancel));
            case SignInQuestion.Confirm device ->
                    ask(
                            Messages.text("connect.confirm", device.method()),
                            about("connect.confirm.number", device.number(), "strong"),
                            PanelWidgets.words(Messages.text("connect.confirm.about")),
                            new FlowPane(cancel));
            case SignInQuestion.SelectFactor several -> {
                FlowPane buttons = new FlowPane(8, 8);
                several.allowed().forEach(f -> buttons.getChildren().add(factor(f, answer)));
                buttons.getChildren().add(cancel);
                ask(Messages.text("connect.factor"), buttons);
            }
            case SignInQuestion.SendUnencrypted plain ->
                    ask(
                            Messages.text("connect.unencrypted", plain.server().host()),
                            PanelWidgets.words(Messages.text("connect.unencrypted.about")),
                            new FlowPane(8, 8, cancel, sendUnencrypted(answer)));
        }
    }

    private Button sendUnencrypted(CompletableFuture<String> answer) {
        return button("connect-unencrypted", "connect.unencrypted.go", () -> answer.complete(""));
    }

    private void showParts(String title, Node... parts) {
        what.setText(title);
        getChildren().setAll(what);
        getChildren().addAll(parts);
    }

    /// Also moves the focus to the first field or button.
    private void ask(String title, Node... parts) {
        showParts(title, parts);
        TabStops.in(this).getFirst().requestFocus();
    }

    /// Opens the page. Without a browser, the user can open the link elsewhere.
    private void browse(String link) {
        OpenLink.ask(
                this,
                link,
                () -> {
                    // by now, the card may ask something else
                    if (lookup("#connect-browser-copy") instanceof Button copy) {
                        what.setText(Messages.text("connect.browser.none"));
                        PanelWidgets.emphasize(copy, "primary");
                        copy.requestFocus();
                    }
                });
    }

    private Node browser(String link, Button cancel) {
        return new FlowPane(
                8,
                8,
                button("connect-browser-open", "connect.browser.open", () -> browse(link)),
                button(
                        "connect-browser-copy",
                        "connect.browser.copy",
                        () -> TextClipboard.copy(link)),
                cancel);
    }

    private static Button factor(SignInQuestion.Factor factor, CompletableFuture<String> answer) {
        String key = factor.passcode() ? "connect.factor.code" : "connect.factor.confirm";
        return PanelWidgets.button(
                "connect-factor-" + factor.name(),
                Messages.text(key, factor.name()),
                () -> answer.complete(factor.id()));
    }

    private static Button button(String id, String key, Runnable action) {
        return PanelWidgets.button(id, Messages.text(key), action);
    }

    /// Creates a text about a value, hidden if that is empty.
    private static Label about(String key, String value, String... styleClasses) {
        Label about = PanelWidgets.words(Messages.text(key, value), styleClasses);
        Visibility.show(about, !value.isEmpty());
        return about;
    }

    /// @param emphasis style class of the button that sends the answer
    private static HBox field(CompletableFuture<String> answer, String emphasis) {
        TextField field = SteadyCaret.in(new TextField());
        field.setId("connect-answer");
        field.getStyleClass().add("code");
        Button go =
                button(
                        "connect-answer-send",
                        "connect.continue",
                        () -> answer.complete(field.getText()));
        PanelWidgets.emphasize(go, emphasis);
        go.disableProperty().bind(field.textProperty().map(String::isBlank));
        go.setMinWidth(USE_PREF_SIZE);
        field.setOnAction(_ -> go.fire());
        HBox.setHgrow(field, Priority.ALWAYS);
        return PanelWidgets.row("reload-buttons", field, go);
    }
}
