package dev.reseat.ui.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import java.time.Duration;
import java.util.stream.IntStream;
import javafx.scene.Scene;
import javafx.scene.control.ChoiceBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

@Headless
class SignInFieldsTest {
    private static final int MANY = 600;

    /// This took 13 seconds on the window's thread.
    @Test
    void aMenuThatIsOpenTakesHundredsOfMethodsAtOnce() {
        Toolkit.run(() -> {
            ConnectScreen screen = new ConnectScreen();
            ConnectModel model = screen.model();
            SignInFields fields = new SignInFields(model, new FieldErrors());
            Stage stage = new Stage();
            stage.setScene(new Scene(fields));
            stage.show();
            ChoiceBox<?> menu = (ChoiceBox<?>) fields.lookup("#connect-method");
            menu.show();
            screen.server()
                    .naming(
                            IntStream.range(0, MANY)
                                    .mapToObj(i -> new AuthMount(AuthMethod.OIDC, "team-" + i, ""))
                                    .toArray(AuthMount[]::new));
            model.form().address().set("https://bao.example.com:8200");

            assertTimeout(Duration.ofSeconds(5), model::previewServer);

            assertFalse(menu.isShowing(), "nobody selects what has just moved below the mouse");
            assertEquals(MANY + AuthMethod.values().length, menu.getItems().size());
            assertEquals(new AuthMount(AuthMethod.OIDC, "team-0", ""), menu.getValue());
            assertEquals(0, menu.getSelectionModel().getSelectedIndex());

            model.form().method().set(AuthMethod.LDAP);
            model.form().user().set("alex");
            screen.server().naming();
            model.previewServer();
            assertEquals(AuthMount.usual(AuthMethod.LDAP), menu.getValue());
            assertEquals(
                    menu.getItems().indexOf(menu.getValue()),
                    menu.getSelectionModel().getSelectedIndex(),
                    "the menu marks what the form shows");
            stage.hide();
        });
    }
}
