package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeAddressesTest {
    private static final NodeAddress ONE = new NodeAddress("https://10.0.0.1:8200");
    private static final NodeAddress TWO = new NodeAddress("https://10.0.0.2:8200");
    private static final NodeAddress THREE = new NodeAddress("https://10.0.0.3:8200");
    private static final String TUNNEL = "http://127.0.0.1:8200";

    private final UiServices services = FakeServices.of(Pictures.HERE, Pictures.CLOCK);

    /// Signs in again with what was remembered.
    private WindowModel connected(FakeCluster cluster, String address) {
        WindowModel model = Pictures.model(services, FakeSignIn.to(cluster));
        model.connect().form().address().set(address);
        model.connect().form().secret().set("t");
        model.connect().signIn();
        return model;
    }

    private static FakeCluster naming(NodeAddress... nodes) {
        FakeCluster cluster = new FakeCluster(SampleCluster.full());
        cluster.name(nodes);
        return cluster;
    }

    private static Environment environment(WindowModel model) {
        return model.connectionProperty().get().orElseThrow().environment();
    }

    private static List<Card> banners(WindowModel model) {
        return new Banners(model, new ExternalRequest(model), _ -> {}).cardsProperty().get();
    }

    private static void choose(WindowModel model, String action) {
        banners(model).stream()
                .flatMap(c -> c.actions().stream())
                .filter(a -> a.id().equals(action))
                .findFirst()
                .orElseThrow()
                .run()
                .run();
    }

    @Test
    void whatTheUserAcceptsIsReadAtOnceAndRemembered() {
        FakeCluster cluster = naming(TWO, ONE);
        WindowModel model = connected(cluster, "https://bao.example.com");
        assertEquals(List.of(ONE, TWO), model.addresses().askedProperty().get());
        int readings = cluster.readings();

        choose(model, "window-addresses-use");

        assertEquals(Set.of(), cluster.unaccepted());
        assertEquals(readings + 1, cluster.readings());
        assertEquals(List.of(), model.addresses().askedProperty().get());

        FakeCluster later = naming(ONE, TWO, THREE);
        assertEquals(
                List.of(THREE),
                connected(later, "https://bao.example.com").addresses().askedProperty().get());
        assertEquals(Set.of(THREE), later.unaccepted());
    }

    @Test
    void anAnswerForOneClusterIsNoneForAnother() {
        connected(naming(ONE), "https://bao.example.com").addresses().accept(List.of(ONE));

        FakeCluster other = naming(ONE);
        connected(other, "https://other.example.com");

        assertEquals(Set.of(ONE), other.unaccepted());
    }

    @Test
    void notNowHoldsForTheseAddressesUntilTheUserAsksForThem() {
        FakeCluster cluster = naming(ONE);
        WindowModel model = connected(cluster, "https://bao.example.com");
        choose(model, "window-addresses-later");
        model.refresh();
        assertEquals(List.of(), model.addresses().askedProperty().get());

        cluster.name(ONE, TWO);
        model.refresh();
        assertEquals(List.of(TWO), model.addresses().askedProperty().get());

        model.addresses().askAgain();
        assertEquals(List.of(ONE, TWO), model.addresses().askedProperty().get());
        assertEquals(Set.of(ONE, TWO), cluster.unaccepted());
    }

    @Test
    void aLoopbackAddressThatLeadsElsewhereIsProduction() {
        WindowModel model = connected(naming(ONE), TUNNEL);

        assertEquals(Environment.PRODUCTION, environment(model));
        assertEquals(Optional.of(ONE), model.addresses().elsewhereProperty().get());
    }

    @Test
    void aLoopbackAddressIsLocalWhileTheClusterNamesNothingElsewhere() {
        FakeCluster cluster = naming(new NodeAddress("http://0.0.0.0:8200"));
        WindowModel model = connected(cluster, TUNNEL);
        assertEquals(Environment.LOCAL, environment(model));

        cluster.name(ONE);
        model.refresh();

        assertEquals(Environment.PRODUCTION, environment(model));
        assertEquals(Optional.of(ONE), model.addresses().elsewhereProperty().get());
    }

    @Test
    void theUserMaySayThatItIsLocalOnceForAll() {
        WindowModel model = connected(naming(ONE), TUNNEL);
        choose(model, "window-elsewhere-local");
        model.refresh();
        assertEquals(Environment.LOCAL, environment(model));
        assertEquals(Environment.LOCAL, header(model).environment());

        WindowModel again = connected(naming(ONE), TUNNEL);

        assertEquals(Environment.LOCAL, environment(again));
        assertEquals(Optional.empty(), again.addresses().elsewhereProperty().get());
    }

    @Test
    void anotherClusterBehindTheSameTunnelIsProductionAgain() {
        connected(naming(ONE), TUNNEL).addresses().local();

        WindowModel other = connected(naming(TWO), TUNNEL);

        assertEquals(Environment.PRODUCTION, environment(other));
        assertEquals(Optional.of(TWO), other.addresses().elsewhereProperty().get());
    }

    @Test
    void anEnvironmentThatTheUserHasChosenStays() {
        WindowModel model = connected(naming(ONE), TUNNEL);
        model.disconnect();
        assertEquals(Optional.empty(), model.addresses().elsewhereProperty().get());

        model.connect().environmentProperty().set(Environment.STAGING);
        model.connect().form().secret().set("t");
        model.connect().signIn();

        assertEquals(Environment.STAGING, environment(model));
    }

    private static HeaderFacts header(WindowModel model) {
        return model.texts().headerProperty().get().orElseThrow();
    }

    /// The entered address is encrypted or a tunnel, so nothing was asked when signing in.
    @Test
    void aNodeWithoutTlsIsSaidBeforeItGetsTheTokenAndEverAfter() {
        NodeAddress open = new NodeAddress("http://10.0.0.5:8200");
        FakeCluster cluster = naming(open);
        WindowModel model = connected(cluster, "https://bao.example.com");
        String asked = banners(model).getFirst().text();
        assertTrue(asked.contains("others on the network can read the token"), asked);

        List<Node> nodes = new ArrayList<>(SampleNodes.all());
        nodes.add(Node.listed("bao-9", open, NodeRole.STANDBY, "", null, ""));
        cluster.become(SampleCluster.full().withNodes(new Part.Known<>(nodes, SampleCluster.READ)));
        model.refresh();
        assertEquals("not encrypted", header(model).limits().getFirst().word());
    }
}
