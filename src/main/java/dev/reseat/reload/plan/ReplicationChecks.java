package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RiskKind;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Replication;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks what a reload means for the rest of a Vault Enterprise installation. All of it is from documents.
record ReplicationChecks(ClusterSnapshot snapshot, ReloadPlan plan, CheckList found) {
    void add() {
        if (plan.traits().globalScope() != ServerTraits.GlobalScope.DISPATCHED) {
            return;
        }
        StandbyFiles.ofPlainStandbys(snapshot, found)
                .ifPresent(files -> files.forNewPrograms(plan, false));
        new StandbyFiles(snapshot, found).forNewPrograms(plan, true);
        boolean global = plan.choice().scope() == ReloadScope.GLOBAL;
        Optional<Replication> known = snapshot.replication().known();
        if (known.isPresent()) {
            others(known.get(), global);
        } else if (global) {
            found.note(
                    Code.REPLICATION_UNREAD,
                    "A global reload also reaches replicated clusters. Reseat couldn’t read whether there are any.");
        }
    }

    private void others(Replication replication, boolean global) {
        List<String> reached = global ? replication.performance() : List.of();
        boolean changes = !PluginChange.of(plan).isEmpty();
        String needed = new StandbyFiles(snapshot, found).needed(plan);
        if (!reached.isEmpty()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.REACHES_REPLICAS,
                    "By Vault’s documents, this also reloads the replicated clusters: %s. Reseat can’t check them.%s"
                            .formatted(
                                    String.join(", ", reached),
                                    changes ? " Their nodes need " + needed + " first." : ""));
        }
        List<String> later =
                Stream.concat(
                                replication.performance().stream().filter(_ -> !global),
                                replication.recovery().stream())
                        .distinct()
                        .toList();
        if (changes && !later.isEmpty()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    Code.NEEDS_FILE,
                    "These replicated clusters aren’t reloaded, but need %s before they next start it: %s."
                            .formatted(needed, String.join(", ", later)));
        }
    }
}
