package dev.reseat.real;

import static dev.reseat.real.CatalogWork.change;
import static dev.reseat.real.CatalogWork.move;
import static dev.reseat.real.CatalogWork.registration;
import static dev.reseat.real.CatalogWork.removal;
import static dev.reseat.real.CatalogWork.verified;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.reseat.reload.ReloadChoice;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;

/// Changes the catalog through Reseat. After each change another node takes over, loads the catalog and starts the mount.
final class ChangingLead {
    private static final String PATH = "survivor";

    private final RaftCluster cluster;
    private final PluginFile old = named("v1.0.0");
    private final PluginFile next = named("v1.1.0");

    ChangingLead(RaftCluster cluster) {
        this.cluster = cluster;
        cluster.install(old);
        cluster.nodes().forEach(node -> next.installInto(node.pluginDirectory()));
        cluster.mount(PATH, old);
    }

    /// A name of its own keeps the entries of other tests as they are.
    private static PluginFile named(String version) {
        return new PluginFile("secret", "lab-survivor", version, LabPlugins.engine(version).file());
    }

    void register() {
        survives(change(registration(next)), old);
    }

    void registerAgain() {
        survives(change(registration(old)), old);
    }

    void pin() {
        survives(move(PATH + "/", next.version(), ReloadChoice.Pinning.SET), next);
    }

    void unpin() {
        survives(move(PATH + "/", null, ReloadChoice.Pinning.REMOVE), old);
    }

    void remove() {
        survives(change(removal(next)), old);
    }

    private void survives(ReloadChoice choice, PluginFile running) {
        try (Operator operator = Operator.at(cluster)) {
            verified(operator, operator.plan(choice));
        }
        // A node that steps down can't lead again for 10 s. One that was sealed can.
        ServerNode before = cluster.active();
        cluster.seal(before);
        ServerNode after = cluster.active();
        assertNotEquals(before, after);
        assertEquals(running.version(), new ServerSetUp(cluster.api(after)).info(PATH).version());
        cluster.unseal(before);
        cluster.settled();
    }
}
