package dev.reseat.ui.connect;

import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.state.TunnelPrompts;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;

/// The dialog with one question of `ssh`, in its own words.
public final class SshQuestionView extends Overlay {
    private final Node first;

    private SshQuestionView(TunnelPrompts.Question question) {
        super("ssh-question", () -> question.answer().complete(Optional.empty()));
        Label text = PanelWidgets.words(question.text().strip(), "code");
        PasswordField secret = SteadyCaret.in(new PasswordField());
        secret.setId("ssh-answer");
        text.setLabelFor(secret);
        Visibility.show(secret, question.secret());
        Button cancel =
                PanelWidgets.button(
                        "ssh-cancel",
                        Messages.text("connect.cancel"),
                        () -> question.answer().complete(Optional.empty()));
        Button go =
                question.secret()
                        ? PanelWidgets.primary(
                                "ssh-go",
                                Messages.text("connect.continue"),
                                () -> question.answer().complete(Optional.of(secret.getText())))
                        : PanelWidgets.button(
                                "ssh-go",
                                Messages.text("connect.ssh.yes"),
                                () -> question.answer().complete(Optional.of("yes")));
        secret.setOnAction(_ -> go.fire());
        cancel.setAccessibleHelp(question.text());
        // An Enter that was meant for something else must not accept a host key.
        first = question.secret() ? secret : cancel;
        ask(
                new VBox(
                        PanelWidgets.words(Messages.text("connect.ssh.asks"), "overlay-title"),
                        new FittedScroll(text),
                        secret,
                        PanelWidgets.row("reload-buttons", PanelWidgets.space(), cancel, go)));
    }

    /// Shows each question above all other layers, for as long as it waits.
    public static void follow(TunnelPrompts prompts, Pane layers) {
        prompts.questionProperty()
                .subscribe(now -> {
                    for (Node layer : layers.getChildren().toArray(Node[]::new)) {
                        if (layer instanceof SshQuestionView answered) {
                            answered.close();
                            layers.getChildren().remove(answered);
                        }
                    }
                    now.ifPresent(question -> open(question, layers));
                });
    }

    public static void open(TunnelPrompts.Question question, Pane layers) {
        SshQuestionView dialog = new SshQuestionView(question);
        layers.getChildren().add(dialog);
        dialog.open();
    }

    @Override
    public Node first() {
        return first;
    }
}
