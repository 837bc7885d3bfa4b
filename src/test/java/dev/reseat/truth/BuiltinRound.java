package dev.reseat.truth;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reloads a builtin without a fault. A `pki` engine keeps the state of its last tidy in memory, so a restart shows from inside.
final class BuiltinRound {
    private BuiltinRound() {}

    static void play(Laboratory laboratory, long seed, Summary summary) {
        RaftCluster cluster = laboratory.cluster();
        String path = "pki-" + seed;
        List<String> problems = new ArrayList<>();
        try {
            cluster.setUp().mountBuiltin(path, "pki");
            ServerApi api = cluster.api();
            api.put(path + "/tidy", Map.of("tidy_cert_store", true)).ok();
            Await.until("the tidy ends", () -> tidy(api, path).equals("Finished"));
            try (Operator operator =
                    laboratory.signIn(cluster.active(), Namespace.ROOT, cluster.rootToken())) {
                ReloadScope scope =
                        operator.read().traits().offersGlobal()
                                ? ReloadScope.GLOBAL
                                : ReloadScope.LOCAL;
                ReloadTarget target = new ReloadTarget.OfMounts(List.of(new MountPath(path + "/")));
                ReloadRun run = operator.run(operator.plan(target, scope, Pace.CAREFUL));
                boolean restarted = !tidy(api, path).equals("Finished");
                // Only the active node has tidied, so no standby can show a restart.
                boolean wrong =
                        run.placedCells()
                                .anyMatch(p ->
                                        p.cell().state() instanceof CellState.Verified
                                                && !(restarted
                                                        && p.node().role() == NodeRole.ACTIVE));
                summary.addBuiltin(run);
                if (wrong) {
                    problems.add("verified without a restart");
                }
            }
            api.delete("sys/mounts/" + path).ok();
        } catch (RuntimeException | AssertionError e) {
            problems.add("could not be played: " + e);
        }
        summary.addRound(
                seed,
                problems,
                "%4d  builtin, %s | %s"
                        .formatted(
                                seed,
                                Distance.of(seed).label(),
                                problems.isEmpty() ? Outcome.RIGHT.label() : problems));
    }

    private static String tidy(ServerApi api, String path) {
        return api.get(path + "/tidy-status").data().path("state").asString("");
    }
}
