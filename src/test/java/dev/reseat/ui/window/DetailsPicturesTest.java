package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.Gallery.whole;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.OddEntries;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Details of mounts, plugins and nodes.
@Tag("pictures")
class DetailsPicturesTest {
    private static DetailsTarget mount(String path) {
        return new DetailsTarget.OfMount(new MountPath(path));
    }

    private static DetailsTarget node(int number) {
        return new DetailsTarget.OfNode(
                new NodeAddress("https://bao-" + number + ".eu.example.com:8200"));
    }

    private static DetailsTarget plugin(PluginType type, String name) {
        return new DetailsTarget.OfPlugin(type, name);
    }

    @TestFactory
    Stream<DynamicTest> details() {
        ClusterSnapshot full = SampleCluster.full();
        Databases read = full.databases().known().orElseThrow();
        Part<Databases> kept =
                new Part.Known<>(
                        new Databases(
                                read.connections(),
                                read.closed(),
                                false,
                                Map.of(
                                        MountPath.secret("db-ledger"),
                                        SampleCluster.READ.minusSeconds(170))),
                        SampleCluster.READ);
        return Stream.of(
                whole(
                        "details-mount",
                        w -> asked(w, mount("auth/corp/")),
                        "Why is it still v0.9.1?",
                        "\"seal_wrap\" : false"),
                whole(
                        "details-plugin",
                        w -> asked(w, plugin(PluginType.AUTH, "corp-sso")),
                        "2 mounts need a reload"),
                whole(
                        "details-node",
                        w -> asked(w, node(2)),
                        "Runs its own plugins and reports on them itself."),
                small(
                        "details-failed",
                        w -> w.open(mount("auth/okta-legacy/")),
                        "Why does it say that the last reload failed?"),
                small(
                        "details-plugin",
                        w -> w.open(plugin(PluginType.AUTH, "corp-sso")),
                        "2 mounts need a reload"),
                small(
                        "details-node",
                        SampleWindow::troubled,
                        w -> w.open(node(4)),
                        "Why is it unreachable?"),
                small(
                        "details-node-large-text",
                        SampleWindow::troubled,
                        w -> w.large().open(node(4)),
                        "Hide this node"),
                small(
                        "details-large-text",
                        w -> w.large().open(mount("auth/corp/")),
                        "Why is it still v0.9.1?"),
                whole(
                        "details-test-read",
                        w -> tested(w, "auth/corp/config"),
                        "Works. Saved for the next reload."),
                whole(
                        "details-test-read-refused",
                        w -> tested(w, "auth/corp/login"),
                        "Reading this path may create credentials or a token."),
                picture(
                        "details-unnamed",
                        w ->
                                w.show(OddEntries.snapshot())
                                        .open(mount("legacy/"))
                                        .press("#details-checked-fold"),
                        "It is an external plugin"),
                small(
                        "details-maybe-used",
                        w ->
                                w.show(OddEntries.snapshot())
                                        .open(plugin(PluginType.SECRET, "old-pki")),
                        "legacy/ may run it"),
                picture(
                        "details-without-sum",
                        w -> w.show(OddEntries.snapshot()).open(mount("certs/")),
                        "acme"),
                picture(
                        "details-latest",
                        w -> w.show(OddEntries.snapshot()).open(mount("docs/")),
                        "latest"),
                picture(
                        "details-plugin-without-sum",
                        w -> w.show(OddEntries.snapshot()).open(plugin(PluginType.SECRET, "acme")),
                        "certs/"),
                picture(
                        "details-own-engine",
                        w -> w.show(OddEntries.snapshot()).open(mount("secret/")),
                        "builtin"),
                picture(
                        "details-builtin",
                        w -> w.open(plugin(PluginType.SECRET, "kv")),
                        "payments/us/kv/"),
                picture(
                        "details-database",
                        w -> w.open(mount("db-ledger/")),
                        "Reloading this mount closes all its connections."),
                picture(
                        "details-plugin-database",
                        w -> w.open(plugin(PluginType.DATABASE, "oracle-db")),
                        "Details of oracle-db: external"),
                picture(
                        "details-node-trouble",
                        SampleWindow::troubled,
                        w -> w.open(node(4)),
                        "38 s before the leader’s last check"),
                picture(
                        "details-member",
                        w ->
                                w.show(SampleCluster.fourNodes())
                                        .open(
                                                new DetailsTarget.OfNode(
                                                        new NodeAddress(
                                                                "bao-4.eu.example.com:8201"))),
                        "Raft lists it as a member, but the cluster’s node list doesn’t."),
                picture(
                        "details-database-kept",
                        w -> w.show(full.withDatabases(kept)).open(mount("db-ledger/")),
                        "connections as of 13:59:21"),
                picture(
                        "details-gone",
                        w -> w.open(mount("auth/was-here/")),
                        "There is no mount at auth/was-here/"),
                picture(
                        "details-denied",
                        w ->
                                w.show(SampleCluster.denied())
                                        .open(mount("acme/"))
                                        .press("#details-checked-fold"),
                        "What a reload would start is unknown"),
                picture(
                        "details-many-nodes",
                        w -> w.show(SampleCluster.stretched(60)).open(mount("auth/corp/")),
                        "60 nodes · 45 unhealthy"),
                small(
                        "details-long-path",
                        w ->
                                w.show(SampleCluster.stretched(60))
                                        .open(
                                                new DetailsTarget.OfMount(
                                                        MountPath.auth(SampleCluster.longPath(1)))),
                        "team-01/single-sign-on/"),
                picture(
                        "details-past-broken",
                        () -> SampleWindow.connected(new FakePast().broken()),
                        w -> w.open(node(0)),
                        "Can’t read the reload history: The file is damaged."));
    }

    /// Opens a mount and tries a test read.
    private static SampleWindow tested(SampleWindow window, String path) {
        window.cluster.testing((_, _) -> new TestResult.Works(List.of("max_ttl"), 0));
        return window.open(mount("auth/corp/"))
                .press("#details-test-fold")
                .write("#details-test-path", path)
                .press("#details-test-try");
    }

    /// Opens details of nodes that differ, and asks for the server's own JSON.
    private static SampleWindow asked(SampleWindow window, DetailsTarget target) {
        FakeCluster cluster = window.cluster;
        cluster.saying((node, _) ->
                switch (node.value().charAt(12)) {
                    case '2' -> new MountReading.Own(SampleCluster.CORP_NEW, "v0.9.2", "");
                    case '3' -> new MountReading.Forwarded();
                    case '4' -> new MountReading.NotReadable(SampleCluster.GONE);
                    default -> new MountReading.Own(SampleCluster.CORP_OLD, "v0.9.2", "");
                });
        String json = "{\n  \"plugin_version\" : \"v0.9.2\",\n  \"seal_wrap\" : false\n}";
        cluster.rawJson(_ ->
                List.of(
                        new RawJson(
                                "GET /v1/sys/mounts/auth/corp",
                                new Part.Known<>(json, SampleCluster.READ),
                                List.of())));
        return window.open(target).press("#details-raw-fold");
    }
}
