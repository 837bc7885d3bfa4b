package dev.reseat.history;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal.Outline;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.MountPath;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Reads the outlines of runs. Parses each kind of run once, because a job repeats one kind thousands of times.
final class Outlines {
    /// The newest runs can get late reports after their verdict.
    static final String REVISION =
            """
            SELECT coalesce((SELECT max(ordinal) FROM run), 0) || coalesce((
              SELECT group_concat(' ' || ordinal || ':' || coalesce((SELECT max(number) FROM event WHERE run = ordinal), 0))
              FROM run WHERE closed = 0), '') || ' ' || (
                SELECT total((SELECT max(number) FROM event WHERE run = ordinal))
                FROM run WHERE ordinal > (SELECT max(ordinal) FROM run) - 100)\
            """;

    private static final String VERDICT =
            """
            (SELECT json_extract(body, '$.verdict') FROM event AS e
              WHERE e.run = s.run AND json_extract(body, '$.kind') = 'closed' ORDER BY number DESC LIMIT 1)\
            """;

    private static final String GOOD =
            """
            (verdict = 'refused' OR ((verdict IN ('verified', 'accepted')
                OR (verdict = 'dispatched' AND json_extract(%1$s, '$.detail') IS 'REPORTED')) AND NOT EXISTS (
              SELECT 1 FROM json_tree(%1$s)
              WHERE (key, atom) IN (VALUES ('detail', 'UNCONFIRMED'), ('topic', 'HALF_STARTED')))))\
            """
                    .formatted(VERDICT);

    static final String SINCE_FIRST_TROUBLE =
            """
            SELECT id, begun_at, closed, s.namespace, s.address, %1$s,
              json_extract(plan, '$.origin.clusterId', '$.origin.cluster', '$.origin.kubernetes', '$.origin.nodeAddresses',
                '$.mounts', '$.connections', '$.nodes', '$.choice', '$.move'),
              coalesce(iif(closed AND (
                    SELECT json_extract(body, '$.kind') FROM event AS e WHERE e.run = s.run
                    ORDER BY number DESC LIMIT 1) IS NOT 'reported', %2$s, NULL), id)
            FROM run JOIN summary AS s ON s.run = ordinal
            WHERE ordinal >= (SELECT min(s.run) FROM summary AS s WHERE NOT %1$s)
            ORDER BY ordinal\
            """
                    .formatted(GOOD, VERDICT);

    /// The first run of each kind.
    private final Map<String, Outline> kinds = new HashMap<>();

    Outline read(ResultSet row) throws SQLException {
        RunId run = new RunId(row.getString(1));
        Instant begunAt = JournalFile.time(row.getString(2));
        boolean closed = row.getBoolean(3);
        Namespace namespace = new Namespace(row.getString(4));
        String address = row.getString(5);
        boolean good = row.getBoolean(6);
        String planned = row.getString(7);
        String kind = String.join("\n", namespace.path(), address, planned, row.getString(8));
        Outline first = kinds.get(kind);
        if (first != null) {
            return new Outline(
                    run,
                    begunAt,
                    first.site(),
                    namespace,
                    closed,
                    good,
                    first.mounts(),
                    first.kind());
        }
        JsonNode parts = StoredJson.plain().readTree(planned);
        first =
                new Outline(
                        run,
                        begunAt,
                        site(parts, address),
                        namespace,
                        closed,
                        good,
                        mounts(parts),
                        kinds.size());
        kinds.put(kind, first);
        return first;
    }

    /// @param parts begin with the cluster's ID, its name, its place in Kubernetes and the addresses of its nodes
    static Site site(JsonNode parts, String address) {
        JsonNode pods = parts.path(2);
        String place =
                pods.isObject()
                        ? new Tunnel.Kubernetes(
                                        text(pods, "/context"), text(pods, "/namespace"), "")
                                .place()
                        : "";
        return new Site(
                text(parts, "/0"),
                text(parts, "/1"),
                address,
                place,
                parts.path(3)
                        .valueStream()
                        .map(node -> text(node, ""))
                        .collect(Collectors.toSet()));
    }

    private static Map<MountPath, String> mounts(JsonNode parts) {
        Map<MountPath, String> mounts = new HashMap<>();
        try {
            for (JsonNode mount : parts.path(4)) {
                String version =
                        text(mount, "/expectation/to/version")
                                + text(mount, "/expectation/build/version");
                mounts.put(new MountPath(text(mount, "/path")), version);
            }
            for (JsonNode connection : parts.path(5)) {
                mounts.put(new MountPath(text(connection, "/config/engine")), "");
            }
        } catch (IllegalArgumentException _) {
            // Reading the whole run reports a damaged plan.
        }
        return mounts;
    }

    private static String text(JsonNode json, String pointer) {
        return json.at(pointer).stringValueOpt().orElse("");
    }
}
