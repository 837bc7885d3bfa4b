package dev.reseat.practice;

import dev.reseat.practice.state.Backend;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.DatabaseEngine;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.ServerBehaviour;
import dev.reseat.practice.state.Trait;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Sample data of a typical company: about ten plugins and thirty mounts. Two mounts of the root have a new version that
/// needs a reload.
final class EverydayInventory {
    /// The binary that these two mounts need.
    static final String NEWEST_SSO = "corp-sso_v0.9.2";

    /// The version that these two mounts run.
    static final PluginId OLDER_SSO = new PluginId("auth", "corp-sso", "v0.9.1");

    /// Columns: type, name, version, and `shared` if one process serves all mounts.
    private static final String PLUGINS =
            """
            auth corp-sso v0.9.1 alone
            auth corp-sso v0.9.2 alone
            secret acme-dns v1.4.2 shared
            secret acme-dns v1.5.0 shared
            secret device-certs - alone
            database oracle-db v0.11.0 shared
            """;

    /// Columns: path, type, version, description.
    private static final String MOUNTS =
            """
            secret/ kv - team secrets
            apps/billing/ kv - billing
            apps/checkout/ kv - checkout
            apps/identity/ kv - identity service
            apps/search/ kv - search
            ops/ kv - operations
            ci/ kv - build pipeline
            acme/ acme-dns v1.5.0 certificates for public names
            acme-edge/ acme-dns v1.4.2 held at v1.4.2 until the edge routers are replaced
            acme-internal/ acme-dns v1.5.0 certificates for internal names
            devices/ device-certs - certificates for meters
            devices-test/ device-certs - the same, for the test field
            pki-root/ pki - root authority, offline
            pki-issuing/ pki - issuing authority
            pki-mesh/ pki - service mesh
            transit/ transit - encryption for applications
            transit-payments/ transit - encryption for card data
            ssh/ ssh - host access
            ssh-network/ ssh - network devices
            totp/ totp - one-time codes for shared accounts
            database/ database - application databases
            db-ledger/ database - ledger databases
            auth/corp/ corp-sso v0.9.2 staff sign-in
            auth/corp-partners/ corp-sso v0.9.2 partner sign-in
            auth/corp-ci/ corp-sso v0.9.2 build agents
            auth/jwt/ jwt - workload identity
            auth/userpass/ userpass - emergency accounts
            auth/approle/ approle - applications
            auth/approle-batch/ approle - nightly jobs
            auth/kubernetes/ kubernetes - clusters
            """;

    /// Columns: namespace, path, type, version, description. One mount runs another version than the configured one.
    private static final String BELOW =
            """
            team-payments cards/ kv - card programmes
            team-payments ledger/ kv - ledger
            team-payments signing/ transit - signatures of payments
            team-payments certs/ acme-dns v1.5.0 certificates of payment hosts
            team-payments auth/corp/ corp-sso v0.9.2 sign-in of the payment teams
            team-payments/fraud models/ kv - settings of fraud models
            team-payments/fraud auth/corp/ corp-sso v0.9.2 sign-in of analysts
            team-search index/ kv - search indexes
            team-search certs/ pki - service mesh of search
            """;

    private static final Map<String, List<DatabaseEngine.Database>> CONNECTIONS =
            Map.of(
                    "database/",
                    List.of(
                            postgres("orders"),
                            postgres("shop"),
                            new DatabaseEngine.Database(
                                    "sessions", "redis-database-plugin", "", "")),
                    "db-ledger/",
                    List.of(
                            postgres("archive"),
                            new DatabaseEngine.Database(
                                    "oracle-main",
                                    "oracle-db",
                                    "v0.11.0",
                                    "{{username}}/{{password}}@ledger.example.com:1521/LEDGER")));

    private EverydayInventory() {}

    private static DatabaseEngine.Database postgres(String name) {
        return new DatabaseEngine.Database(
                name,
                "postgresql-database-plugin",
                "",
                "postgresql://{{username}}:{{password}}@" + name + ".example.com:5432/" + name);
    }

    static Inventory of(ServerBehaviour behaviour) {
        var nodes = IntStream.range(0, 5).mapToObj(i -> behaviour.product() + "-" + i).toList();
        var rows = new ArrayList<CatalogRow>();
        var files = new HashMap<String, PluginFile>();
        for (var line : PLUGINS.lines().toList()) {
            var words = List.of(line.split(" "));
            var version = words.get(2).replace("-", "");
            var command = words.get(1) + (version.isEmpty() ? "" : "_" + version);
            var sha = sha256(command);
            rows.add(CatalogRow.external(words.get(0), words.get(1), version, sha, command));
            boolean shared = words.get(3).equals("shared");
            files.put(
                    command,
                    new PluginFile(sha, PluginFile.START, PluginFile.Trouble.NONE, shared));
        }
        var old = new Backend.Running(OLDER_SSO.version(), sha256("corp-sso_v0.9.1"));
        var behind =
                Map.of(
                        "auth/corp/",
                        old,
                        "auth/corp-partners/",
                        old,
                        "team-payments/auth/corp/",
                        old);
        return new Inventory(nodes, rows, mounts(behaviour), behind, files, CONNECTIONS);
    }

    private static List<Mount> mounts(ServerBehaviour behaviour) {
        var mounts = new ArrayList<>(MOUNTS.lines().map(line -> mount("", line)).toList());
        if (behaviour.has(Trait.AGENT_REGISTRY)) {
            mounts.add(mount("", "agent-registry/ agent_registry - agent registry"));
        }
        if (behaviour.has(Trait.NAMESPACES)) {
            for (var line : BELOW.lines().toList()) {
                var words = List.of(line.split(" ", 2));
                mounts.add(mount(words.getFirst(), words.getLast()));
            }
        }
        return mounts;
    }

    private static Mount mount(String namespace, String line) {
        var mount = Mount.read(namespace, line);
        var path = mount.path();
        return new Mount(
                namespace,
                path,
                mount.type(),
                mount.version(),
                mount.description(),
                path.equals("secret/") || path.startsWith("apps/"),
                path.equals("auth/corp/") || path.equals("auth/userpass/"));
    }

    private static String sha256(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
