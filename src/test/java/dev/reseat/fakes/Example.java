package dev.reseat.fakes;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.plan.Planner;
import dev.reseat.session.Connection;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Short factory methods for domain objects in tests.
public final class Example {
    /// Start time of every example.
    public static final Instant START = Instant.parse("2026-03-04T10:00:00Z");

    public static final ServerTime ECHO = ServerTime.of(START, START);

    public static final ServerTraits BAO_2_4 = traits(Product.OPENBAO, "2.4.4");
    public static final ServerTraits BAO_2_6 = traits(Product.OPENBAO, "2.6.1");
    public static final ServerTraits BAO_2_6_6 = traits(Product.OPENBAO, "2.6.6");
    public static final ServerTraits BAO_2_7_1 = traits(Product.OPENBAO, "2.7.1");
    public static final ServerTraits BAO_2_7 = traits(Product.OPENBAO, "2.7.2");
    public static final ServerTraits VAULT_1_9 = traits(Product.VAULT_COMMUNITY, "1.9.10");
    public static final ServerTraits VAULT_1_15 = traits(Product.VAULT_COMMUNITY, "1.15.4");
    public static final ServerTraits VAULT_1_20 = traits(Product.VAULT_COMMUNITY, "1.20.0");
    public static final ServerTraits VAULT_2_2 = traits(Product.VAULT_COMMUNITY, "2.2.3");
    public static final ServerTraits ENTERPRISE = traits(Product.VAULT_ENTERPRISE, "1.19.2+ent");

    /// Trusts the authorities of this computer.
    public static final TlsSettings SYSTEM_TLS = new TlsSettings(null, null);

    /// The answer of a node with another storage than raft.
    public static final RaftPosition NO_RAFT = new RaftPosition(0, false);

    private Example() {}

    public static ServerTraits traits(Product product, String version) {
        return TraitsTable.of(product, ServerVersion.of(version));
    }

    /// A build whose sha256 is derived from its version.
    public static PluginBuild build(String version) {
        return build(version, String.format("%064x", version.hashCode() & 0xffffffffL));
    }

    public static PluginBuild build(String version, String sha256) {
        return new PluginBuild(version, sha256);
    }

    /// The build of a builtin plugin.
    public static PluginBuild builtin() {
        return new PluginBuild("v2.7.2+builtin.bao", "");
    }

    /// A mount that is configured with the version that it runs.
    public static Mount mount(String path, String plugin, PluginBuild running) {
        return mount(path, plugin, running.builtin() ? "" : running.version(), running);
    }

    public static Mount mount(
            String path, String plugin, String configured, @Nullable PluginBuild running) {
        return new Mount(new MountPath(path), plugin, plugin + "_1", "", configured, running, "");
    }

    /// A catalog row for mounts with this type of path: `auth/` or not.
    public static Plugin row(String path, String plugin, PluginBuild build) {
        return new Plugin(new MountPath(path).type(), plugin, build, build.builtin(), "");
    }

    /// A mount of the plugin `docs` as a node itself reports it.
    public static ExternalMounts.Row running(
            String node, String namespace, String path, PluginBuild build) {
        MountLocation mount = new MountLocation(new Namespace(namespace), new MountPath(path));
        return new ExternalMounts.Row(address(node), mount, "docs", build);
    }

    public static ExternalMounts external(ExternalMounts.Row... rows) {
        return new ExternalMounts(List.of(rows), List.of());
    }

    public static NodeAddress address(String node) {
        return new NodeAddress("https://" + node + ".example.com:8200");
    }

    /// An ordinary program that was registered by a request.
    public static PluginProgram program(String command, List<String> args, String sha256) {
        return new PluginProgram(command, args, sha256, "", "", EntrySource.API);
    }

    public static Route route(Tunnel tunnel) {
        return new Route(List.of(), null, ExtraHeaders.NONE, tunnel, "", Set.of());
    }

    /// A connection without a note, to a cluster whose ID is unknown.
    public static Connection connection(
            Cluster cluster, String name, Environment environment, NodeAddress address) {
        return new Connection(
                cluster, name, environment, address, "", Set.of(), ClusterIdentity.UNKNOWN, "");
    }

    public static Planner.Destination destination(String name, NodeAddress address) {
        return destination(name, address, false);
    }

    public static Planner.Destination destination(
            String name, NodeAddress address, boolean readOnly) {
        return new Planner.Destination(name, address, readOnly, address, null, "");
    }

    public static Node node(String name, NodeRole role) {
        return new Node(
                name,
                address(name),
                address(name),
                role,
                SealStatus.UNSEALED,
                "2.7.2",
                role == NodeRole.ACTIVE ? null : ECHO,
                null,
                "");
    }

    /// A node of a cluster with these traits. Only where a change spreads does each node's own version matter.
    public static Node node(String name, NodeRole role, ServerTraits traits) {
        Node node = node(name, role);
        return traits.changeRestartsStandbys()
                ? node.answered(node.asked(), role, node.seal(), traits.version().text())
                : node;
    }

    /// Three nodes; `bao-0` is active.
    public static List<Node> threeNodes() {
        return List.of(
                node("bao-0", NodeRole.ACTIVE),
                node("bao-1", NodeRole.STANDBY),
                node("bao-2", NodeRole.STANDBY));
    }

    public static <T> Part<T> known(T value) {
        return new Part.Known<>(value, START);
    }

    /// Parses words such as `read on sys/mounts`.
    public static RequiredRight right(String words) {
        String[] parts = words.split(" on ", 2);
        return new RequiredRight(parts[0], parts[1]);
    }

    public static <T> Part<T> denied(String right) {
        return new Part.Unreadable<>(new VaultFailure.Denied(tried(), right(right)));
    }

    /// What a token without this right sees.
    public static <T> Part<T> partial(T value, String right) {
        return new Part.Partial<>(value, START, new VaultFailure.Denied(tried(), right(right)));
    }

    /// A node that nobody can reach.
    public static VaultFailure refused() {
        return new VaultFailure.Unreachable(tried(), "refused");
    }

    public static FailedRequest tried() {
        return new FailedRequest("GET", address("bao-0"), "/v1/sys/mounts");
    }

    public static TokenFacts token() {
        return new TokenFacts("root", List.of("root"), null, 0, Namespace.ROOT, "", false);
    }

    /// A complete snapshot of three nodes, read with a token that may reload.
    public static ClusterSnapshot snapshot(
            ServerTraits traits, List<Mount> mounts, List<Plugin> rows) {
        NodeRole standby =
                traits.product() == Product.VAULT_ENTERPRISE
                        ? NodeRole.PERFORMANCE_STANDBY
                        : NodeRole.STANDBY;
        return ClusterSnapshot.awaited(traits, "vault-cluster-1", Namespace.ROOT, START)
                .withCatalog(known(new Catalog(rows, List.of())))
                .withSecrets(known(mounts.stream().filter(m -> !m.path().isAuth()).toList()))
                .withAuths(known(mounts.stream().filter(m -> m.path().isAuth()).toList()))
                .withNodes(
                        known(
                                List.of(
                                        node("bao-0", NodeRole.ACTIVE, traits),
                                        node("bao-1", standby, traits),
                                        node("bao-2", standby, traits))))
                .withToken(known(token()))
                .withRights(known(new Capabilities(Map.of(Capabilities.RELOAD, Set.of("update")))))
                .withRaft(denied("read on sys/storage/raft/configuration"))
                .withDatabases(known(Databases.NONE));
    }
}
