package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.signin.Environment;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExternalRequestTest {
    private final FakeCluster cluster = new FakeCluster(SampleCluster.half(), SampleCluster.full());
    private final WindowModel model =
            Pictures.model(FakeServices.of(Pictures.HERE, Pictures.CLOCK), FakeSignIn.to(cluster));
    private final ExternalRequest asked = new ExternalRequest(model);

    private Notice said() {
        return asked.askedProperty().get().orElseThrow();
    }

    private SavedConnection save(String name) {
        return model.services()
                .connections()
                .add(
                        SavedConnection.of(
                                Map.of(
                                        "name", name,
                                        "address", "https://bao.us.example.com:8200",
                                        "method", "oidc")));
    }

    @Test
    void aLinkIsSaidAndSignsInNowhere() {
        asked.link("reseat://connect/production");
        assertEquals(
                "A link from outside Reseat asks for the connection “production”.",
                said().sentence());
        assertEquals(
                "No saved connection has this name. Anyone can write such a link, so don’t trust what it says.",
                said().advice());
        SavedConnection saved = save("production");
        asked.link("reseat://connect/production");
        assertEquals(saved.address(), model.connect().form().address().get());
        assertEquals(Optional.empty(), model.connectionProperty().get());
        assertEquals(0, cluster.readings());
    }

    @Test
    void anOpenConnectionStays() {
        model.connect().signIn();
        save("elsewhere");
        asked.link("reseat://connect/elsewhere");
        assertTrue(said().advice().contains("is still connected to bao.eu.example.com"));
        asked.practice("openbao-2.7.2", "all-well");
        assertEquals("Reseat was asked to open the practice cluster.", said().sentence());
        assertEquals(
                Environment.PRODUCTION,
                model.connectionProperty().get().orElseThrow().environment());
    }

    @Test
    void garbageGetsOneSentence() {
        asked.link("reseat:garbage");
        assertEquals(Tone.ATTENTION, said().tone());
        assertEquals("", said().advice());
    }

    @Test
    void practiceBeginsWhereNothingIsConnected() {
        asked.practice("openbao-2.7.2", "all-well");
        assertEquals(Optional.empty(), asked.askedProperty().get());
        assertEquals(
                Environment.PRACTICE, model.connectionProperty().get().orElseThrow().environment());
    }

    @Test
    void theMessageGoesWithTheNextConnectionAndByHand() {
        asked.link("reseat:garbage");
        asked.dismiss();
        assertEquals(Optional.empty(), asked.askedProperty().get());
        asked.link("reseat://connect/production");
        model.connect().signIn();
        assertEquals(Optional.empty(), asked.askedProperty().get());
    }
}
