package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.PluginInfo;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.session.StartResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One mount that is set to a new version, on a cluster behind a tunnel. Holds Reseat's words against the audit files and the
/// plugins themselves.
final class Upgrade implements AutoCloseable {
    static final String MOUNT = "due/";

    private static final String RELOAD = "sys/plugins/reload/backend";
    private static final String DOWN = "down";

    private final PluginFile old = LabPlugins.engineWithoutSharing("v1.0.0");
    private final PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
    private final RaftCluster cluster;
    private final Map<ServerNode, Long> audited = new HashMap<>();

    Upgrade(RaftCluster cluster) {
        this.cluster = cluster;
        cluster.mount("due", old);
        cluster.setUp().tune("due", next.version());
        countFromNow();
    }

    /// Leaves out earlier requests, such as those of a rehearsal.
    private void countFromNow() {
        cluster.nodes().forEach(node -> audited.put(node, node.audit().size()));
    }

    static void install(RaftCluster cluster) {
        cluster.install(
                LabPlugins.engineWithoutSharing("v1.0.0"),
                LabPlugins.engineWithoutSharing("v1.1.0"));
    }

    ReloadScope scope() {
        return cluster.product() == Product.VAULT ? ReloadScope.LOCAL : ReloadScope.GLOBAL;
    }

    ReloadPlan plan(Operator operator) {
        return operator.plan(Operator.mounts(MOUNT), scope());
    }

    /// Fails unless the reload is verified on every node that runs plugins.
    void assertVerified(Operator operator) {
        countFromNow();
        Findings found = new Findings(operator.run(plan(operator))).is(Verdict.Word.VERIFIED);
        assertEquals(places().size(), found.run().placedCells().count(), found::whole);
        assertWordsHold(found);
    }

    /// Keeps the request in flight for a while.
    void slowDown() {
        cluster.nodes()
                .forEach(node ->
                        next.steer(
                                node.pluginDirectory(),
                                Steering.asBuilt().setUpTakes(Duration.ofSeconds(2))));
    }

    void awaitArrival() {
        Await.until("the reload arrives", () -> arrived() > 0);
    }

    /// Strikes while the server works on the reload, and checks every word of the result.
    Findings runWith(Operator operator, Runnable fault) {
        slowDown();
        StartResult.Begun running = operator.start(plan(operator), new MemoryJournal(), _ -> {});
        awaitArrival();
        fault.run();
        Findings found = new Findings(Operator.ended(running));
        assertWordsHold(found);
        return found;
    }

    /// Fails unless one request has arrived, and the new version answers everywhere.
    void assertDone() {
        assertEquals(1, arrived());
        for (ServerNode node : places()) {
            Await.until(node + " runs the new version", () -> runs(node).equals(next.version()));
        }
    }

    private void assertWordsHold(Findings found) {
        assertEquals(1, arrived(), found::whole);
        found.run()
                .placedCells()
                .forEach(placed -> {
                    String runs = runs(place(placed.node().name()));
                    switch (placed.cell().state()) {
                        case CellState.Verified _ ->
                                assertEquals(next.version(), runs, found::whole);
                        case CellState.Down _ -> assertEquals(DOWN, runs, found::whole);
                        case CellState.Waiting _ -> assertEquals(old.version(), runs, found::whole);
                        default -> {}
                    }
                });
        if (found.verdict().confirmed()) {
            places().forEach(node -> assertEquals(next.version(), runs(node), found::whole));
        }
        assertFalse(
                List.of(Verdict.Word.REFUSED, Verdict.Word.NOTHING_MATCHED).contains(found.word()),
                found::whole);
    }

    /// On Vault only the active node runs plugins, whichever that is.
    private List<ServerNode> places() {
        return cluster.product() == Product.VAULT ? List.of(cluster.active()) : cluster.nodes();
    }

    private ServerNode place(String name) {
        return cluster.product() == Product.VAULT
                ? cluster.active()
                : cluster.nodes().stream()
                        .filter(node -> node.hostName().equals(name))
                        .findFirst()
                        .orElseThrow();
    }

    private String runs(ServerNode node) {
        Reply reply = cluster.api(node).get(MOUNT + "info");
        return reply.status() == 200 ? PluginInfo.of(reply.data()).version() : DOWN;
    }

    private int arrived() {
        return audited.entrySet().stream()
                .mapToInt(
                        node -> node.getKey().audit().requestsSince(node.getValue(), RELOAD).size())
                .sum();
    }

    @Override
    public void close() {
        cluster.nodes().forEach(node -> next.unsteer(node.pluginDirectory()));
        cluster.revive();
        cluster.api().delete("sys/mounts/" + MOUNT).ok();
    }
}
