package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

/// A plan asks the open question about the nodes' addresses.
@Headless
class PlanQuestionTest {

    private static final String NODE = "https://bao-7.eu.example.com:8200";

    private static SampleWindow planning(String address) {
        SampleWindow window = SampleWindow.connected();
        window.shown(900, 640);
        window.cluster.name(new NodeAddress(address));
        window.model.refresh();
        assertNotNull(window.laidOut().lookup("#window-addresses"));
        window.choose(SampleWindow.THREE).arrange();
        return window;
    }

    private static List<String> blue(SampleWindow window) {
        return Gallery.visible(window.laidOut())
                .filter(n -> n.getStyleClass().contains("primary"))
                .map(Node::getId)
                .toList();
    }

    @Test
    void sendIsBlueInPlaceOfTheReloadAndNothingIsSentWithoutIt() {
        Toolkit.run(() -> {
            SampleWindow window = planning(NODE);
            assertEquals(List.of("reload-addresses-use"), blue(window));
            assertNull(window.laidOut().lookup("#window-addresses"), "it is asked once");
            assertEquals(
                    NODE, ((Label) window.laidOut().lookup("#reload-addresses .code")).getText());

            window.press("#reload-addresses-later");
            assertEquals(List.of("reload-review"), blue(window));
            assertEquals(Set.of(new NodeAddress(NODE)), window.cluster.unaccepted());

            window.press("#reload-addresses-again").press("#reload-addresses-use");
            assertEquals(List.of("reload-review"), blue(window));
            assertEquals(Set.of(), window.cluster.unaccepted());
        });
    }

    @Test
    void nothingIsBlueWhileAnAddressLacksHttps() {
        Toolkit.run(() -> assertEquals(List.of(), blue(planning("http://10.0.0.5:8200"))));
    }
}
