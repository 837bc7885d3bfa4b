package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.UnseenCure;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Names the nodes whose results Reseat won't have: those that serve where it can't see them, and those that run nothing now.
record UnseenNodeChecks(ClusterSnapshot snapshot, ReloadPlan plan, CheckList found) {
    void add() {
        if (plan.reporting().applies()) {
            // See `ReportChecks`.
            return;
        }
        unseen();
        if (plan.choice().globalForSilence()) {
            silent();
        }
        if (!plan.origin().unlisted().isEmpty()) {
            add(
                    List.of(),
                    "The reload may reach more nodes, which Reseat can’t check: %s."
                            .formatted(plan.origin().unlisted()));
        } else if (snapshot.nodes() instanceof Part.Partial<List<Node>> p) {
            found.note(
                    Code.NODES_PARTLY_READ,
                    "There may be more nodes that this plan doesn’t cover: %s."
                            .formatted(p.why().brief()));
        } else {
            List<String> members =
                    snapshot.unlisted().stream()
                            .filter(_ -> !snapshot.listsStandbys())
                            .map(Raft.Server::id)
                            .toList();
            if (!members.isEmpty()) {
                found.note(
                        Code.UNLISTED_MEMBERS,
                        members,
                        "The cluster has members that aren’t in its list of nodes: %s."
                                .formatted(Plurals.some(members)));
            }
        }
    }

    private void unseen() {
        Map<String, String> unseen = new LinkedHashMap<>();
        for (PlannedNode n : plan.nodes()) {
            if (n.unseen() != null
                    && !n.needsRestart()
                    && (plan.reachesAll() || n.equals(plan.nodes().getFirst()))) {
                unseen.put(n.listedName(), n.unseen());
            }
        }
        // An unnamed standby can be any of the listed nodes, so use only the plan's names.
        boolean unnamed = plan.nodes().stream().anyMatch(PlannedNode::unnamedStandby);
        List<String> planned = List.copyOf(unseen.keySet());
        List<String> beside = new ArrayList<>();
        for (Node n : snapshot.nodes().known().orElse(List.of())) {
            if (n.failure().isPresent() && !snapshot.absent(n)) {
                if (plan.reachesAll()) {
                    unseen.putIfAbsent(n.name(), ExpectedNodes.why(n));
                } else {
                    beside.add(n.name());
                }
            }
        }
        if (!unseen.isEmpty()
                && unseen.values().stream().allMatch(Balancing.NOT_ACCEPTED::equals)) {
            List<String> names = List.copyOf(unseen.keySet());
            found.warn(
                    RiskKind.NOT_ACCEPTED,
                    Code.UNSEEN_NODES,
                    names,
                    "Let Reseat send your token to %s. Without that, it may miss a failure there and continue."
                                    .formatted(Plurals.some(names.stream().sorted().toList()))
                            + quorum());
        } else if (!unseen.isEmpty()) {
            List<String> names = List.copyOf(unseen.keySet());
            Set<String> reasons = new LinkedHashSet<>(unseen.values());
            add(
                    names,
                    "Reseat can’t check %s (%s%s). If the reload fails there, Reseat may miss that and continue."
                                    .formatted(
                                            Plurals.some(
                                                    unnamed && !planned.isEmpty()
                                                            ? planned
                                                            : names),
                                            reasons.iterator().next(),
                                            reasons.size() > 1 ? ", …" : "")
                            + cure().map(cure -> " " + cure).orElse(""));
        }
        if (!beside.isEmpty() && !unnamed) {
            found.note(
                    Code.UNSEEN_OUTSIDE_PLAN,
                    beside,
                    "Reseat can’t check %s, which this plan doesn’t reload."
                            .formatted(Plurals.some(beside)));
        }
    }

    /// Keeps a global reload that nobody has asked for from going out unnoticed, even if the standbys answer again by now.
    private void silent() {
        List<String> names =
                new RunningNodes(snapshot).silentStandbys().stream().map(Node::name).toList();
        if (names.isEmpty()) {
            add(
                    names,
                    "This reload is global only because a standby gave no answer a moment ago. Plan again to go node by node.");
            return;
        }
        add(
                names,
                "Reseat gets no answer from %s, which may still be starting plugins. So this reload is global, and Reseat may miss a failure there. %s A new plan then goes node by node."
                        .formatted(Plurals.some(names), UnseenCure.WAIT));
    }

    private void add(List<String> nodes, String text) {
        found.warn(RiskKind.UNSEEN, Code.UNSEEN_NODES, nodes, text + quorum());
    }

    /// Accepting unseen nodes is then the only question that the user gets about the quorum. [QuorumChecks] has run before.
    private String quorum() {
        if (plan.spreadsToStandbys()) {
            return " The standbys start the new build at once, even where Reseat can’t try it. If it fails there, one write to its mount crashes them, and the whole cluster can stop.";
        }
        boolean atStake = found.all().stream().anyMatch(c -> c.code() == Code.CLUSTER_MAY_STOP);
        return atStake ? " A failure on a standby can cost the cluster its quorum." : "";
    }

    /// A route that leads elsewhere, refuses the token or lacks its CA has a cure of its own.
    private Optional<String> cure() {
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(Node::unrouted)
                .flatMap(n -> n.failure().stream())
                .filter(why -> why instanceof VaultFailure.RouteFailed || why.lacksAuthority())
                .map(why ->
                        why.lacksAuthority()
                                ? "To check every node, select your CA certificate."
                                : why.what() + " " + why.advice())
                .findFirst()
                .or(() -> UnseenCure.of(plan));
    }
}
