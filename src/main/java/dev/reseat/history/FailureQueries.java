package dev.reseat.history;

import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.journal.Journal;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The queries that find failed runs without reading any events.
final class FailureQueries {
    static final String REVISION =
            """
            SELECT coalesce((SELECT max(ordinal) FROM run), 0) || coalesce((
              SELECT group_concat(' ' || ordinal || ':' || coalesce((SELECT max(number) FROM event WHERE run = ordinal), 0))
              FROM run WHERE closed = 0), '')\
            """;

    private static final String MAY_HAVE_FAILED =
            Stream.of(
                            Word.VERIFIED,
                            Word.ACCEPTED,
                            Word.DISPATCHED,
                            Word.LOCAL_ONLY,
                            Word.NOTHING_MATCHED,
                            Word.REFUSED)
                    .map(Word::label)
                    .collect(Collectors.joining("', '", "verdict NOT IN ('", "')"));

    static final String SINCE_FIRST_FAILURE =
            """
            SELECT id, begun_at, closed, s.namespace, s.address, %1$s,
              json_extract(plan, '$.origin.clusterId'),
              json_extract(plan, '$.origin.kubernetes.context') || '/' || json_extract(plan, '$.origin.kubernetes.namespace'),
              json_extract(plan, '$.origin.cluster'),
              (SELECT json_group_object(json_extract(m.value, '$.path'), coalesce(
                  json_extract(m.value, '$.expectation.to.version'), json_extract(m.value, '$.expectation.build.version'), ''))
                FROM json_each(plan, '$.mounts') AS m
                WHERE m.type = 'object' AND json_type(m.value, '$.path') = 'text'),
              json_array(s.namespace, verdict, sentence, json_extract(plan, '$.nodes'),
                coalesce(json_extract(plan, '$.choice.scope'), json_extract(plan, '$.move.scope')),
                (SELECT json_group_array(json_extract(m.value, '$.before')) FROM json_each(plan, '$.mounts') AS m WHERE m.type = 'object'))
            FROM run JOIN summary AS s ON s.run = ordinal
            WHERE ordinal >= (
              SELECT min(ordinal) FROM summary JOIN run ON summary.run = ordinal WHERE %1$s AND begun_at >= ?)
            ORDER BY ordinal\
            """
                    .formatted(MAY_HAVE_FAILED);

    private FailureQueries() {}

    static Journal.Outline of(ResultSet row) throws SQLException {
        Map<MountPath, String> mounts = new HashMap<>();
        StoredJson.plain()
                .readTree(row.getString(10))
                .forEachEntry((path, version) -> {
                    try {
                        mounts.put(new MountPath(path), version.asString(""));
                    } catch (IllegalArgumentException _) {
                        // Reading the whole run reports a damaged plan.
                    }
                });
        return new Journal.Outline(
                new RunId(row.getString(1)),
                JournalFile.time(row.getString(2)),
                new Journal.Site(text(row, 7), text(row, 8), text(row, 9), row.getString(5)),
                new Namespace(row.getString(4)),
                row.getBoolean(3),
                row.getBoolean(6),
                mounts,
                row.getString(11));
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }
}
