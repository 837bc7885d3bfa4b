package dev.reseat.history;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.CsvField;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renders one row per cell, and per database connection with trouble, as CSV with CRLF. Every field is quoted and safe for spreadsheets.
final class CsvReport {
    private static final List<String> HEAD =
            List.of(
                    "mount",
                    "node",
                    "state",
                    "before version",
                    "before sha256",
                    "after version",
                    "after sha256",
                    "evidence event",
                    "time",
                    "why");

    /// The last columns of a run in Kubernetes.
    private static final List<String> PLACE = List.of("kubernetes context", "kubernetes namespace");

    private CsvReport() {}

    static String of(ReloadRun run) {
        Tunnel.Kubernetes pods = run.plan().origin().kubernetes();
        List<String> place = pods == null ? List.of() : List.of(pods.context(), pods.namespace());
        String head = line(HEAD, pods == null ? List.of() : PLACE);
        return Stream.concat(run.placedCells().map(CsvReport::fields), connections(run))
                .map(fields -> line(fields, place))
                .collect(Collectors.joining("", head, ""));
    }

    private static String line(List<String> fields, List<String> more) {
        return CsvField.line(Stream.concat(fields.stream(), more.stream()).toList());
    }

    /// Only connections with trouble have a row, so that scripts which count mounts keep working.
    private static Stream<List<String>> connections(ReloadRun run) {
        return ConnectionResults.of(run).all().stream()
                .filter(at -> at.result().down() || at.result().open())
                .map(at -> {
                    ConnectionResult r = at.result();
                    CellState state =
                            r.down()
                                    ? new CellState.Down(r.words())
                                    : new CellState.Unknown(r.words());
                    return List.of(
                            r.connection().toString(),
                            at.node(),
                            state.word(),
                            "",
                            "",
                            r.version(),
                            "",
                            "",
                            "",
                            r.words().isEmpty() ? r.state().shown() : r.words());
                });
    }

    private static List<String> fields(ReloadRun.Placed placed) {
        Cell cell = placed.cell();
        return List.of(
                placed.mount().path().value(),
                placed.node().name(),
                cell.state().word(),
                version(cell.before()),
                sha256(cell.before()),
                version(cell.seen()),
                sha256(cell.seen()),
                cell.evidence() == 0 ? "" : "" + cell.evidence(),
                cell.at() == null ? "" : cell.at().toString(),
                RunReports.why(cell.state()));
    }

    private static String version(@Nullable PluginBuild build) {
        return build == null ? "" : build.version().isEmpty() ? build.label() : build.version();
    }

    private static String sha256(@Nullable PluginBuild build) {
        return build == null ? "" : build.sha256();
    }
}
