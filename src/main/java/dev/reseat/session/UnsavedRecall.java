package dev.reseat.session;

import dev.reseat.reload.advice.Ledger;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.ReloadRun.Placed;
import dev.reseat.vault.Cluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Tells a connection which mounts couldn't save after their runs, and which good reloads have followed. Asks no server.
record UnsavedRecall(Ledger memory, Connection on) {

    void all() {
        recall(_ -> true);
    }

    /// Follows the runs of commands while a window is open. Brings back no finding that a new lead has ended.
    void awaitingRestart() {
        recall(p -> on.cluster().awaitsRestart(p.node().asked(), p.mount().path()));
    }

    /// Only a run that may have revived a mount dates the finding anew, also if it was cut off. The others repeat what was remembered.
    private void recall(Predicate<Placed> wanted) {
        Cluster cluster = on.cluster();
        memory.goodReloads().forEach(cluster::recallReload);
        Set<List<Object>> recalled = new HashSet<>();
        for (ReloadRun run : memory.runs()) {
            if ((recalled.isEmpty() && run.cells().counts().failed() == 0)
                    || !on.reaches(run.plan())) {
                continue;
            }
            for (Placed p : run.placedCells().toList()) {
                List<Object> place = List.of(p.node().asked(), p.mount().path());
                boolean dates =
                        recalled.contains(place)
                                ? run.mayHaveRevived(p.place())
                                : run.cannotSave(p.place());
                if (dates && wanted.test(p)) {
                    recalled.add(place);
                    cluster.recallUnsaved(
                            p.node().asked(),
                            p.mount().path(),
                            p.mount().accessor(),
                            run.plan().origin().madeAt());
                }
            }
        }
    }
}
