package dev.reseat.fakes;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// A production cluster of five OpenBao nodes, used for screenshots. `auth/corp/` and `auth/corp-partners/` need a reload.
/// The last reload of `auth/okta-legacy/` failed, and `legacy-nomad/` has no catalog row.
public final class SampleCluster {
    /// Time at which everything was read.
    public static final Instant READ = Instant.parse("2026-11-24T14:02:11Z");

    public static final ServerTraits TRAITS =
            TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2"));
    public static final NodeAddress ADDRESS = new NodeAddress("https://bao.eu.example.com:8200");

    /// No server answers at the address.
    public static final VaultFailure GONE =
            new VaultFailure.Unreachable(
                    new FailedRequest("GET", ADDRESS, "/v1/sys/health"), "refused");

    private static final Instant BEGUN = READ.minusMillis(38);
    private static final PluginBuild BUILTIN = new PluginBuild("v2.7.2+builtin.bao", "");
    public static final PluginBuild CORP_OLD = build("v0.9.1", "9b1d44e0");
    public static final PluginBuild CORP_NEW = build("v0.9.2", "c3d41f0a");
    public static final PluginBuild ACME_OLD = build("v1.4.2", "5a20c7d1");
    private static final PluginBuild ACME_NEW = build("v1.5.0", "77b09e2c");
    private static final PluginBuild ORACLE = build("v0.11.0", "e90a11bb");

    private SampleCluster() {}

    private static PluginBuild build(String version, String beginning) {
        return new PluginBuild(
                version, (beginning + "0123456789abcdef".repeat(4)).substring(0, 64));
    }

    /// Everything has been read.
    public static ClusterSnapshot full() {
        return awaited()
                .withCatalog(known(catalog()))
                .withAuths(known(auths()))
                .withSecrets(known(secrets()))
                .withNodes(known(SampleNodes.all()))
                .withToken(known(token()))
                .withRights(
                        known(
                                new Capabilities(
                                        Map.of(Capabilities.RELOAD, Set.of("update", "sudo")))))
                .withRaft(known(SampleNodes.raft()))
                .withDatabases(known(databases()));
    }

    /// Everything has been read, and `bao-4` answers too, so that a reload can be seen on every node.
    public static ClusterSnapshot reachable() {
        return reachable(full());
    }

    /// Returns the sample cluster in the root namespace, which every product has.
    public static ClusterSnapshot inRoot(ServerTraits traits) {
        ClusterSnapshot from = reachable();
        return ClusterSnapshot.awaited(traits, "", Namespace.ROOT, READ)
                .withCatalog(from.catalog())
                .withSecrets(from.secrets())
                .withAuths(from.auths())
                .withNodes(from.nodes())
                .withToken(from.token())
                .withRights(from.rights());
    }

    public static ClusterSnapshot reachable(ClusterSnapshot of) {
        return of.withNodes(
                of.nodes()
                        .map(all ->
                                all.stream()
                                        .map(n ->
                                                n.answered(
                                                        n.asked(),
                                                        n.role(),
                                                        SealStatus.UNSEALED,
                                                        n.version()))
                                        .toList()));
    }

    /// Nothing has been read yet.
    public static ClusterSnapshot awaited() {
        return ClusterSnapshot.awaited(TRAITS, "prod-eu", new Namespace("team-payments"), BEGUN);
    }

    /// Everything has been read except the secrets mounts.
    public static ClusterSnapshot half() {
        return full().withSecrets(new Part.Awaited<>());
    }

    /// `bao-4` is missing from the list of nodes, but is still a raft member.
    public static ClusterSnapshot fourNodes() {
        return full().withNodes(known(SampleNodes.all().subList(0, 4)));
    }

    /// The sample with another node at a place in its list.
    public static ClusterSnapshot withNode(int place, Node node) {
        List<Node> nodes = new ArrayList<>(SampleNodes.all());
        nodes.set(place, node);
        return full().withNodes(known(nodes));
    }

    /// The token may read the secrets mounts and little else.
    public static ClusterSnapshot denied() {
        return full().withAuths(denied("/v1/sys/auth", "read on sys/auth"))
                .withCatalog(denied("/v1/sys/plugins/catalog", "read on sys/plugins/catalog"))
                .withNodes(denied("/v1/sys/ha-status", "read on sys/ha-status"));
    }

    /// The sample with this many additional secrets mounts.
    public static ClusterSnapshot large(int mounts) {
        List<Mount> many = new ArrayList<>(secrets());
        IntStream.range(0, mounts)
                .mapToObj(i ->
                        secret(
                                "team-%05d/%s/".formatted(i, i % 3 == 0 ? "kv" : "pki"),
                                i % 3 == 0 ? "kv" : "pki"))
                .forEach(many::add);
        many.sort(Comparator.comparing(Mount::path));
        return full().withSecrets(known(many));
    }

    /// The sample with many nodes, and mounts whose paths have about 120 characters.
    public static ClusterSnapshot stretched(int nodes) {
        List<Mount> longer = new ArrayList<>(auths());
        IntStream.range(0, 4)
                .mapToObj(i -> auth(longPath(i), "corp-sso", "v0.9.2", CORP_OLD, ""))
                .forEach(longer::add);
        longer.sort(Comparator.comparing(Mount::path));
        return full().withAuths(known(longer))
                .withNodes(known(IntStream.range(0, nodes).mapToObj(SampleNodes::node).toList()));
    }

    /// A cluster whose nodes are named by their long addresses.
    public static ClusterSnapshot withLongNodeNames(ClusterSnapshot of) {
        return of.withNodes(
                known(
                        of.nodes().known().orElseThrow().stream()
                                .map(n ->
                                        n.named(
                                                "very-long-"
                                                        + n.name()
                                                        + ".region.example.internal:8200"))
                                .toList()));
    }

    /// A long path without `auth/`.
    public static String longPath(int i) {
        return "department-of-payments/region-europe-west/".repeat(2)
                + "team-%02d/single-sign-on".formatted(i);
    }

    private static <T> Part<T> denied(String path, String right) {
        return new Part.Unreadable<>(
                new VaultFailure.Denied(
                        new FailedRequest("GET", ADDRESS, path), Example.right(right)));
    }

    private static <T> Part<T> known(T value) {
        return new Part.Known<>(value, READ);
    }

    private static Catalog catalog() {
        List<Plugin> rows = new ArrayList<>();
        rows.add(external(PluginType.AUTH, "corp-sso", CORP_OLD));
        rows.add(external(PluginType.AUTH, "corp-sso", CORP_NEW));
        rows.add(external(PluginType.AUTH, "okta-legacy", build("v0.3.0", "41f7aa90")));
        rows.add(external(PluginType.SECRET, "acme-dns", ACME_OLD));
        rows.add(external(PluginType.SECRET, "acme-dns", ACME_NEW));
        rows.add(external(PluginType.DATABASE, "oracle-db", ORACLE));
        List.of("jwt", "userpass", "approle", "kubernetes")
                .forEach(n -> rows.add(builtin(PluginType.AUTH, n)));
        List.of("kv", "pki", "transit", "ssh", "totp")
                .forEach(n -> rows.add(builtin(PluginType.SECRET, n)));
        List.of("postgresql-database-plugin", "mysql-database-plugin")
                .forEach(n -> rows.add(builtin(PluginType.DATABASE, n)));
        rows.add(new Plugin(PluginType.SECRET, "ad", BUILTIN, true, "deprecated"));
        return new Catalog(
                rows, List.of(new Catalog.Pin(PluginType.AUTH, "okta-legacy", "v0.3.0")));
    }

    private static Plugin external(PluginType type, String name, PluginBuild build) {
        return new Plugin(type, name, build, false, "");
    }

    private static Plugin builtin(PluginType type, String name) {
        return new Plugin(type, name, BUILTIN, true, "supported");
    }

    private static List<Mount> auths() {
        List<Mount> mounts =
                new ArrayList<>(
                        List.of(
                                auth(
                                        "corp/",
                                        "corp-sso",
                                        "v0.9.2",
                                        CORP_OLD,
                                        "Single sign-on for staff"),
                                auth(
                                        "corp-partners/",
                                        "corp-sso",
                                        "v0.9.2",
                                        CORP_OLD,
                                        "Single sign-on for partners"),
                                auth("corp-ci/", "corp-sso", "v0.9.2", CORP_NEW, "Build agents"),
                                auth(
                                        "okta-legacy/",
                                        "okta-legacy",
                                        "v0.3.0",
                                        new PluginBuild("v0.3.0", ""),
                                        "Until March"),
                                auth("jwt-gitlab/", "jwt", "", BUILTIN, ""),
                                auth("jwt-github/", "jwt", "", BUILTIN, ""),
                                auth("kubernetes/", "kubernetes", "", BUILTIN, "Payment clusters"),
                                auth("token/", "token", "", BUILTIN, "token based credentials"),
                                auth("userpass/", "userpass", "", BUILTIN, "")));
        mounts.sort(Comparator.comparing(Mount::path));
        return mounts;
    }

    private static List<Mount> secrets() {
        List<Mount> mounts =
                new ArrayList<>(
                        List.of(
                                new Mount(
                                        MountPath.secret("acme"),
                                        "acme-dns",
                                        "acme_3f01",
                                        "Public zones",
                                        "v1.5.0",
                                        ACME_NEW,
                                        ""),
                                new Mount(
                                        MountPath.secret("acme-edge"),
                                        "acme-dns",
                                        "acme_77ab",
                                        "Edge zones",
                                        "v1.4.2",
                                        ACME_OLD,
                                        ""),
                                new Mount(
                                        MountPath.secret("legacy-nomad"),
                                        "nomad",
                                        "nomad_19c2",
                                        "",
                                        "v0.2.0",
                                        build("v0.2.0", "0d2e4410"),
                                        ""),
                                secret("cubbyhole/", "cubbyhole"),
                                secret("identity/", "identity"),
                                secret("sys/", "system")));
        List.of("kv", "payments/kv", "payments/eu/kv", "payments/us/kv", "ledger/kv", "fraud/kv")
                .forEach(p -> mounts.add(secret(p, "kv")));
        List.of("pki-int", "pki-edge", "payments/pki").forEach(p -> mounts.add(secret(p, "pki")));
        List.of("transit", "transit-hsm", "payments/transit")
                .forEach(p -> mounts.add(secret(p, "transit")));
        List.of("ssh-bastion", "ssh-build").forEach(p -> mounts.add(secret(p, "ssh")));
        mounts.add(secret("db-ledger", "database"));
        mounts.sort(Comparator.comparing(Mount::path));
        return mounts;
    }

    private static Mount auth(
            String key, String plugin, String version, PluginBuild running, String description) {
        String accessor = "auth_%s_%04x".formatted(plugin, key.hashCode() & 0xffff);
        return new Mount(MountPath.auth(key), plugin, accessor, description, version, running, "");
    }

    private static Mount secret(String key, String plugin) {
        String accessor = "%s_%04x".formatted(plugin, key.hashCode() & 0xffff);
        return new Mount(MountPath.secret(key), plugin, accessor, "", "", BUILTIN, "supported");
    }

    /// The connection `oracle-main` is set to a version that the catalog lacks.
    public static ClusterSnapshot withUnregisteredConnection() {
        DatabaseConnection main =
                new DatabaseConnection(
                        new MountPath("db-ledger/"), "oracle-main", "oracle-db", "v0.10.0", null);
        return full().withDatabases(known(new Databases(List.of(main), List.of(), false)));
    }

    private static Databases databases() {
        MountPath ledger = MountPath.secret("db-ledger");
        return new Databases(
                List.of(
                        new DatabaseConnection(
                                ledger, "archive", "postgresql-database-plugin", "", null),
                        new DatabaseConnection(
                                ledger, "oracle-main", "oracle-db", "v0.11.0", null)),
                List.of(),
                false);
    }

    private static TokenFacts token() {
        return new TokenFacts(
                "oidc-alex",
                List.of("default", "plugin-admin"),
                READ.plus(Duration.ofMinutes(47)),
                0,
                Namespace.ROOT,
                "",
                false);
    }
}
