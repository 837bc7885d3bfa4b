package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks what a bad plugin can do to a cluster whose standbys can crash.
record QuorumChecks(ClusterSnapshot snapshot, ReloadPlan plan, CheckList found) {
    void add() {
        RunningNodes running = new RunningNodes(snapshot);
        if (plan.traits().nodesTakeTurns()
                && plan.choice().nodeByNode()
                && running.complete()
                && running.all().stream().allMatch(this::planned)) {
            boolean usual = plan.steps().stream().noneMatch(this::followsStandby);
            found.pass(
                    Code.RELOADS_ALL_NODES,
                    "Each node gets its own request%s. The first failure stops the rest."
                            .formatted(usual ? ", the active one first" : ""));
        }
        if (!plan.canCrashStandbys()) {
            return;
        }
        boolean standbys =
                plan.reached().stream().anyMatch(n -> n.role() != NodeRole.ACTIVE)
                        || !plan.origin().unlisted().isEmpty();
        if (plan.mounts().stream().noneMatch(PlannedMount::external)) {
            return;
        }
        if (plan.everywhere() && !new FailoverCandidates(snapshot).alone()) {
            running.obstacle()
                    .ifPresent(why ->
                            found.note(
                                    Code.NOT_NODE_BY_NODE,
                                    "Node by node is safer, but %s.".formatted(why)));
        }
        if (!standbys) {
            return;
        }
        boolean noSpare = needsEachVoter(running.all());
        // A list that lacks nodes says nothing about a spare voter, and has its own question.
        boolean harms =
                noSpare
                        && plan.origin().unlisted().isEmpty()
                        && !plan.choice().goesBack()
                        && risksWorkingVoter(running.all());
        if (plan.everywhere() && !harms) {
            mayStop(
                    "The whole cluster can stop: if the plugin fails on the standbys, one write to its mount crashes them all.",
                    false);
        } else if (noSpare) {
            mayStop(
                    "The whole cluster can stop: it has no voter to spare, and a standby on which the plugin fails can crash."
                            + (harms ? " Bring back or add a voter first." + unreadVoters() : ""),
                    harms);
        }
    }

    /// Without the right to read raft, a non-voter counts as a voter. So the refusal may be needless.
    private String unreadVoters() {
        return snapshot.raft() instanceof Part.Unreadable<Raft>(VaultFailure.Denied _)
                ? " Reseat counts each node as a voter, because your token lacks read on sys/storage/raft/configuration."
                : "";
    }

    /// Returns true if the plan reloads a mount on a voting standby where it isn't down yet. Unseen nodes have their own question.
    private boolean risksWorkingVoter(List<Node> running) {
        Set<MountLocation> mounts =
                plan.mounts().stream()
                        .filter(PlannedMount::external)
                        .map(plan::locate)
                        .collect(Collectors.toSet());
        return running.stream()
                .filter(node -> !node.active() && votes(node))
                .filter(node ->
                        plan.reached().stream().anyMatch(n -> n.is(node) && n.unseen() == null))
                .anyMatch(node -> !downAt(node).containsAll(mounts));
    }

    private Set<MountLocation> downAt(Node node) {
        return snapshot.external().rows().stream()
                .filter(row -> row.node().equals(node.asked()) && !row.down().isEmpty())
                .map(ExternalMounts.Row::mount)
                .collect(Collectors.toSet());
    }

    private boolean planned(Node node) {
        return plan.nodes().stream().anyMatch(n -> n.is(node));
    }

    /// Returns true for a request to the active node that a standby has got before.
    private boolean followsStandby(Step step) {
        return step.number() > 0
                && step.asked().equals(PlannedNode.activeOf(plan.nodes()).asked())
                && !step.mounts().isEmpty()
                && step.mounts().equals(plan.steps().get(step.number() - 1).mounts());
    }

    private void mayStop(String text, boolean needsOverride) {
        found.warn(
                RiskKind.CLUSTER_STOPS, Check.ofHarm(Code.CLUSTER_MAY_STOP, text, needsOverride));
    }

    /// Returns true if the quorum ends with one more standby. If raft can't be read, each listed node counts as a voter.
    private boolean needsEachVoter(List<Node> running) {
        if (snapshot.raft() instanceof Part.Unreadable<Raft>(var why)
                && (why instanceof VaultFailure.NotOffered
                        || why instanceof VaultFailure.NotFound)) {
            return false;
        }
        long voters =
                snapshot.raft()
                        .known()
                        .map(raft -> raft.servers().stream().filter(Raft.Server::voter).count())
                        .orElse((long) snapshot.nodes().known().orElse(running).size());
        long voting = running.stream().filter(this::votes).count();
        return voting > 1 && voting - 1 <= voters / 2;
    }

    private boolean votes(Node node) {
        return snapshot.raft()
                .known()
                .flatMap(raft -> raft.server(node))
                .map(Raft.Server::voter)
                .orElse(true);
    }
}
