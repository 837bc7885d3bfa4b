package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.ForwardedPort;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.vault.signin.Environment;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The saved *staging* at a forward that leads to production today.
class OtherClusterTest {
    private static final String SAID =
            "Another cluster answers here: the one that you saved as “prod”.";

    private final ForwardedPort port = new ForwardedPort();
    private final ConnectScreen screen = new ConnectScreen();
    private final ConnectModel model = screen.model(TestSignIn.plain());

    OtherClusterTest() throws IOException {
        port.leadTo("s");
        model.form().address().set(port.address());
        model.form().name().set("staging");
        model.form().environment().set(Environment.STAGING);
        ConnectScreen.signIn(model, port.address(), "s.staging");
        screen.services()
                .connections()
                .add(
                        SavedConnection.of(
                                Map.of(
                                        "name",
                                        "prod",
                                        "address",
                                        "https://prod.invalid",
                                        "knownClusterId",
                                        "p")));
        port.leadTo("p");
    }

    @AfterEach
    void close() {
        screen.made().forEach(made -> made.cluster().close());
        port.close();
    }

    @Test
    void signingInAgainSaysSoAndSendsNothing() {
        ConnectScreen.signIn(model, port.address(), "s.staging");

        assertEquals(SAID, ConnectScreen.problem(model));
        assertFalse(port.gotLogin());
        assertEquals(1, screen.made().size());
        assertEquals("s", screen.saved().cluster().id());
    }

    @Test
    void thePreviewSaysSoBeforeAnythingIsTyped() {
        model.select(screen.saved());

        assertEquals(SAID, model.preview().property().get().brief().sentence());
    }

    @Test
    void acceptedItOpensAsProductionAndIsSavedSo() {
        ConnectScreen.signIn(model, port.address(), "s.prod");
        model.problemProperty()
                .get()
                .flatMap(Problem::fix)
                .orElseThrow()
                .change()
                .accept(model.form());
        model.signIn();

        assertTrue(screen.made().getLast().production());
        assertEquals("p", screen.made().getLast().identity().id());
        assertEquals(Environment.PRODUCTION, screen.saved().environment());
        assertEquals("p", screen.saved().cluster().id());
        assertFalse(model.saved().changedProperty().get());
    }
}
