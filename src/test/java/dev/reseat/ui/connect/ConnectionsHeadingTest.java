package dev.reseat.ui.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeServices;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.time.Clock;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

@Headless
class ConnectionsHeadingTest {
    private final StringProperty trouble = new SimpleStringProperty("The file couldn’t be read.");
    private final UiServices services =
            FakeServices.of(
                    new Threads(Runnable::run, Runnable::run),
                    Clock.systemUTC(),
                    new FakePast(),
                    new SavedConnections(List.of(), Runnable::run, _ -> {}, trouble));

    @Test
    void saysWhyConnectionsAreMissingOrWillBe() {
        Toolkit.run(() -> {
            ConnectModel model = new ConnectScreen(services).model();
            ConnectionsHeading heading = new ConnectionsHeading(model, new ConnectionCards(model));
            Label words = (Label) heading.lookup("#connect-connections-trouble");
            assertEquals("The file couldn’t be read.", words.getText());
            assertTrue(words.isVisible());
            assertEquals("", services.notifications().textProperty().get(), "it is said once");

            trouble.set("Your connections couldn’t be saved.");
            assertEquals("Your connections couldn’t be saved.", words.getText());
            assertEquals(
                    "Your connections couldn’t be saved.",
                    services.notifications().textProperty().get(),
                    "whoever is signed in doesn’t see this screen");

            trouble.set("");
            assertFalse(words.isVisible());
        });
    }
}
