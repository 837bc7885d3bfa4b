package dev.reseat.ui.reload.plan;

import dev.reseat.session.Connection;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Asks for the name of a production connection.
public final class NameField extends VBox {
    private final TextFlow ask = new TextFlow();
    private final TextField typed = SteadyCaret.in(new TextField());

    /// @param id of the text field
    public NameField(String id) {
        getStyleClass().add("field");
        typed.setId(id);
        typed.getStyleClass().add("code");
        getChildren().setAll(ask, typed);
    }

    /// Shows the field, or hides it if no name is needed.
    public void askFor(Optional<Connection> connection) {
        Visibility.show(this, connection.isPresent());
        connection
                .map(Connection::name)
                .ifPresent(name -> {
                    String sentence = Messages.text("reload.confirm.type", name);
                    int at = sentence.lastIndexOf(name);
                    ask.getChildren()
                            .setAll(
                                    text(sentence.substring(0, at), "flow-muted"),
                                    text(name, "flow-strong"),
                                    text(sentence.substring(at + name.length()), "flow-muted"));
                    typed.setAccessibleText(sentence);
                });
    }

    private static Text text(String words, String styleClass) {
        Text text = new Text(words);
        text.getStyleClass().add(styleClass);
        return text;
    }

    public TextField input() {
        return typed;
    }
}
