package dev.reseat.reload.verdict;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.ReloadRun;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Tells the trouble of one database from that of a plugin. Only the latter endangers the other engines of a reload. Pure.
final class DatabaseFaults {
    private final Set<String> builtins = new HashSet<>();

    /// The programs that have reached a database, each with the name of the node.
    private final Set<List<String>> reached = new HashSet<>();

    DatabaseFaults(ReloadRun run) {
        // A move stops at any connection that fails.
        if (run.plan().changesSettings()) {
            return;
        }
        run.plan().connections().stream()
                .filter(PlannedConnection::builtin)
                .forEach(c -> builtins.add(c.plugin()));
        for (ReloadEvent.ConnectionsChecked check : run.connectionChecks()) {
            check.results().stream()
                    .filter(r -> r.state() == State.CONNECTS)
                    .forEach(r -> reached.add(List.of(r.program(), check.node())));
        }
    }

    /// Returns true if the plugin of a result is builtin, or has reached another database from that node.
    boolean explain(ConnectionResult result, String node) {
        return result.state() != State.CANNOT_START
                && (builtins.contains(result.program())
                        || reached.contains(List.of(result.program(), node)));
    }
}
