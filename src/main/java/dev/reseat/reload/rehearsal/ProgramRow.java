package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.wave.Lanes;
import java.util.List;
import java.util.concurrent.Executor;

/// Reads a plugin's catalog row at a node, which changes nothing there. OpenBao from 2.6.3 answers with an error where the program
/// is missing or a link out of the plugin directory. Vault from 2.1.2 does that for such a link.
public final class ProgramRow {

    private ProgramRow() {}

    /// Asks each node for these builds, all at once. Blocks.
    ///
    /// @return a finding for each answer; nothing for a build whose row the token may not read
    public static RehearsalResult ofAll(
            Cluster cluster, List<PlannedNode> nodes, List<PluginChange> builds, Executor threads) {
        record Asked(PluginChange change, PlannedNode node) {}
        List<Asked> asked =
                builds.stream()
                        .flatMap(change -> nodes.stream().map(n -> new Asked(change, n)))
                        .filter(a -> a.node().unseen() == null)
                        .toList();
        List<List<Finding>> findings =
                new Lanes(threads)
                        .map(asked, Asked::node, a -> finding(cluster, a.change(), a.node()));
        return new RehearsalResult(findings.stream().flatMap(List::stream).toList(), "");
    }

    private static List<Finding> finding(Cluster cluster, PluginChange change, PlannedNode node) {
        Part<PluginProgram> row = read(cluster, node.asked(), change, change.to());
        return row instanceof Part.Unreadable<PluginProgram>(VaultFailure.Denied _)
                ? List.of()
                : List.of(new Finding(change, node, outcome(row, change.to())));
    }

    static Part<PluginProgram> read(
            Cluster cluster, NodeAddress node, PluginChange change, PluginBuild build) {
        return cluster.readProgram(node, change.type(), change.plugin(), build.version());
    }

    /// Returns what the row says about the start of a build. [Awaited] if nothing speaks against it.
    static Outcome outcome(Part<PluginProgram> row, PluginBuild build) {
        return switch (row) {
            case Part.Known<PluginProgram> k when !k.value().image().isEmpty() ->
                    new CannotTell(RehearsalLimits.why(build, k.value()).orElseThrow());
            case Part.Known<PluginProgram> k when k.value().sha256().equals(build.sha256()) ->
                    new Awaited();
            case Part.Unreadable<PluginProgram>(VaultFailure.Rejected why)
                    when PluginProgram.refusedWhenRead(why.words()) ->
                    new Missing(why.words());
            case Part.Unreadable<PluginProgram> u -> new CannotTell(u.why().brief());
            default -> CannotTell.ENTRY_CHANGED;
        };
    }
}
