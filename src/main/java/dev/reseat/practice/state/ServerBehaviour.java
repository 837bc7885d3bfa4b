package dev.reseat.practice.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Behavior that differs between server versions.
///
/// @param product `bao` or `vault`
/// @param version as reported, for example `2.7.2`
/// @param plugins the builtin plugins, one line per type: `type: name name=version name!status …`. A name without a version has
///     that of the server.
/// @param fields what only this version reports, in `sys/health`, `sys/leader`, `sys/seal-status` and the rows of `sys/ha-status`
public record ServerBehaviour(
        String product,
        String version,
        String plugins,
        Statuses statuses,
        Set<Trait> traits,
        JsonNode fields) {
    /// HTTP statuses that differ.
    ///
    /// @param standby of `sys/health` at a standby
    /// @param failedReload of a failed reload
    /// @param globalReload of a reload with scope global
    public record Statuses(int standby, int failedReload, int globalReload) {}

    private static final Statuses OF_VAULT = new Statuses(429, 500, 202);

    private static final String BUILTINS_1_15 =
            """
            auth: alicloud=0.16.0 approle aws azure=0.16.2 centrify=0.15.1!deprecated cert \
            cf=0.15.1 gcp=0.16.1 github jwt=0.17.0 kerberos=0.10.1 kubernetes=0.17.1 ldap \
            oci=0.14.2 oidc okta pcf!deprecated radius userpass
            database: cassandra-database-plugin couchbase-database-plugin=0.9.4 \
            elasticsearch-database-plugin=0.13.3 hana-database-plugin influxdb-database-plugin \
            mongodb-database-plugin mongodbatlas-database-plugin=0.10.1 mssql-database-plugin \
            mysql-aurora-database-plugin mysql-database-plugin mysql-legacy-database-plugin \
            mysql-rds-database-plugin postgresql-database-plugin redis-database-plugin=0.2.2 \
            redis-elasticache-database-plugin=0.2.3 redshift-database-plugin \
            snowflake-database-plugin=0.9.0
            secret: ad=0.16.1!deprecated alicloud=0.15.1 aws azure=0.16.3 consul gcp=0.17.0 \
            gcpkms=0.15.1 kubernetes=0.6.0 kv=0.16.1 ldap mongodbatlas=0.10.2 nomad \
            openldap=0.11.2 pki rabbitmq ssh terraform=0.7.3 totp transit
            """;

    /// As recorded. Standbys answer for themselves, a reload with scope global reaches them, and a failed reload leaves the mount
    /// dead.
    public static final ServerBehaviour OPENBAO_2_7_2 =
            new ServerBehaviour(
                    "bao",
                    "2.7.2",
                    """
                    auth: approle cert jwt kubernetes oidc userpass
                    database: cassandra-database-plugin influxdb-database-plugin \
                    mysql-aurora-database-plugin mysql-database-plugin mysql-legacy-database-plugin \
                    mysql-rds-database-plugin postgresql-database-plugin redis-database-plugin \
                    valkey-database-plugin
                    secret: kubernetes kv pki rabbitmq ssh totp transit
                    """,
                    new Statuses(429, 400, 200),
                    Set.of(
                            Trait.STANDBYS_ANSWER,
                            Trait.STANDBYS_SHOW_THEIR_OWN,
                            Trait.NAMESPACES,
                            Trait.LISTS_WAIT_FOR_RELOAD,
                            Trait.FAILURE_KILLS,
                            Trait.REFUSES_ODD_NAMES,
                            Trait.GLOBAL_REACHES_STANDBYS,
                            Trait.STANDBY_RESTARTS_AFTER_FAILURE,
                            Trait.OCI_IN_CATALOG),
                    json(
                            """
                            {"health": {"replication_performance_mode": "primary"},
                             "seal": {"commit_date": "2026-10-26T20:32:27Z"}}
                            """));

    /// Vault Community 1.15.4, as recorded. Standbys run no plugins and forward everything. A reload with scope global reaches one
    /// node only, and a failed mount recovers at its next request.
    public static final ServerBehaviour VAULT_1_15 =
            new ServerBehaviour(
                    "vault",
                    "1.15.4",
                    BUILTINS_1_15,
                    OF_VAULT,
                    Set.of(Trait.STORAGE_STAYS_STUCK),
                    json(
                            """
                            {"health": {"performance_standby": false, "replication_performance_mode": "disabled"},
                             "leader": {"performance_standby": false, "performance_standby_last_remote_wal": 0},
                             "follower": {"active_time": "0001-01-01T00:00:00Z"},
                             "seal": {"build_date": "2023-12-04T17:45:28Z"}}
                            """));

    /// Vault Community 2.0.1, as recorded. Standbys run no plugins. A new active node starts every mount by itself, and shows the
    /// new version also of a mount that it couldn't start.
    public static final ServerBehaviour VAULT_2_0 =
            new ServerBehaviour(
                    "vault",
                    "2.0.1",
                    """
                    auth: alicloud=0.23.1 approle aws azure=0.24.0 cert cf=0.23.0 gcp=0.23.1 github \
                    jwt=0.26.3 kerberos=0.17.1 kubernetes=0.24.1 ldap oci=0.21.1 oidc okta pcf!deprecated \
                    radius userpass
                    database: cassandra-database-plugin couchbase-database-plugin=0.16.1 \
                    elasticsearch-database-plugin=0.20.1 hana-database-plugin influxdb-database-plugin \
                    mongodb-database-plugin mongodbatlas-database-plugin=0.17.1 mssql-database-plugin \
                    mysql-aurora-database-plugin mysql-database-plugin mysql-legacy-database-plugin \
                    mysql-rds-database-plugin postgresql-database-plugin redis-database-plugin=0.8.1 \
                    redis-elasticache-database-plugin=0.9.1 redshift-database-plugin \
                    snowflake-database-plugin=0.16.0
                    secret: ad=0.22.1!deprecated alicloud=0.22.1 aws azure=0.25.0 consul gcp=0.24.0 \
                    gcpkms=0.24.0 kubernetes=0.13.1 kv=0.26.2 ldap mongodbatlas=0.17.1 nomad \
                    openldap=0.18.0 pki rabbitmq ssh terraform=0.14.1 totp transit
                    """,
                    OF_VAULT,
                    Set.of(
                            Trait.STORAGE_STAYS_STUCK,
                            Trait.PINS,
                            Trait.AGENT_REGISTRY,
                            Trait.FAILURE_NOT_SHOWN,
                            Trait.RELOADS_DATABASE_PLUGINS,
                            Trait.WARNS_IF_NOTHING_MATCHES,
                            Trait.MOUNT_TYPE_IN_ANSWERS),
                    json(
                            """
                            {"health": {"performance_standby": false, "replication_performance_mode": "disabled",
                              "enterprise": false, "echo_duration_ms": 0, "clock_skew_ms": 0,
                              "replication_primary_canary_age_ms": 0, "removed_from_cluster": false},
                             "standby": {"ha_connection_healthy": true, "last_request_forwarding_heartbeat_ms": 1072},
                             "leader": {"performance_standby": false, "performance_standby_last_remote_wal": 0},
                             "follower": {"active_time": "0001-01-01T00:00:00Z"},
                             "seal": {"build_date": "2025-12-23T16:33:04Z", "removed_from_cluster": false},
                             "member": {"echo_duration_ms": 0, "clock_skew_ms": 0, "replication_primary_canary_age_ms": 0}}
                            """));

    /// Based on its documentation and never compared with a real server. Standbys are performance standbys: they reload for
    /// themselves but show the shared mount table. The status of a global reload can be read by its id.
    public static final ServerBehaviour VAULT_ENTERPRISE_1_19 =
            new ServerBehaviour(
                    "vault",
                    "1.19.2+ent",
                    BUILTINS_1_15,
                    new Statuses(473, 500, 202),
                    Set.of(
                            Trait.STORAGE_STAYS_STUCK,
                            Trait.STANDBYS_ANSWER,
                            Trait.PINS,
                            Trait.RELOADS_DATABASE_PLUGINS,
                            Trait.WARNS_IF_NOTHING_MATCHES,
                            Trait.NAMESPACES,
                            Trait.GLOBAL_REACHES_STANDBYS,
                            Trait.RELOAD_STATUS,
                            Trait.MOUNT_TYPE_IN_ANSWERS),
                    json(
                            """
                            {"health": {"performance_standby": false, "replication_performance_mode": "disabled",
                              "enterprise": true, "echo_duration_ms": 0, "clock_skew_ms": 0,
                              "license": {"state": "autoloaded", "expiry_time": "2027-12-31T00:00:00Z", "terminated": false}},
                             "standby": {"performance_standby": true},
                             "leader": {"performance_standby": false, "performance_standby_last_remote_wal": 0, "last_wal": 990},
                             "follower": {"active_time": "0001-01-01T00:00:00Z", "performance_standby": true},
                             "seal": {"build_date": "2025-04-10T00:00:00Z"}}
                            """));

    private static JsonNode json(String fields) {
        return JsonAnswers.JSON.readTree(fields);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean vault() {
        return product.equals("vault");
    }

    public String release() {
        return version.replaceFirst("\\+.*", "");
    }

    /// Version of the engines that are part of the server itself.
    String coreVersion() {
        return "v" + release() + "+builtin." + product;
    }

    public List<CatalogRow> builtins() {
        var rows = new ArrayList<CatalogRow>();
        for (var line : plugins.lines().toList()) {
            var words = List.of(line.split(" +"));
            var type = words.getFirst().replace(":", "");
            for (var word : words.subList(1, words.size())) {
                var status = List.of(word.split("!", -1));
                var name = List.of(status.getFirst().split("=", -1));
                var version = name.size() > 1 ? "v" + name.get(1) + "+builtin" : coreVersion();
                var deprecation = status.size() > 1 ? status.get(1) : "supported";
                rows.add(
                        new CatalogRow(
                                new PluginId(type, name.getFirst(), version), "", "", deprecation));
            }
        }
        return rows;
    }

    /// Adds the fields that only this version has.
    ///
    /// @param part `health`, `leader`, `seal` or `member`; `standby` and `follower` are what a standby adds to the first two
    public void describe(String part, ObjectNode body) {
        fields.path(part).properties().forEach(field -> body.set(field.getKey(), field.getValue()));
    }
}
