package dev.reseat.reload;

import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits.Standbys;

/// Names the scopes for plans, confirmations, reports and the command line. Pure.
public final class ScopeText {
    public static final String THIS_NODE = "This node";
    public static final String GLOBAL = "Global";
    public static final String NODE_BY_NODE = "Node by node";

    private ScopeText() {}

    /// Formats `Global (all 5 nodes)`, but says *all* only if the plan lists every node of the cluster.
    private static String global(ReloadPlan plan) {
        int nodes = plan.nodes().size();
        long absent =
                plan.checks().stream()
                        .filter(ScopeText::namesAbsentNodes)
                        .flatMap(c -> c.nodes().stream())
                        .filter(name -> plan.nodes().stream().noneMatch(n -> n.name().equals(name)))
                        .distinct()
                        .count();
        if (!plan.origin().unlisted().isEmpty()) {
            return GLOBAL + " (at least " + Plurals.of(nodes, "node") + ")";
        }
        if (plan.traits().standbys() != Standbys.ANSWER_FOR_THEMSELVES) {
            // The plan leaves out the standbys that run no plugins.
            return nodes > 1 ? GLOBAL + " (" + nodes + " nodes)" : GLOBAL;
        }
        if (absent > 0) {
            return GLOBAL + " (" + nodes + " of " + (nodes + absent) + " nodes)";
        }
        return nodes > 1 ? GLOBAL + " (all " + nodes + " nodes)" : GLOBAL;
    }

    private static boolean namesAbsentNodes(Check check) {
        return check.code() == Check.Code.ABSENT_NODES || check.code() == Check.Code.NEEDS_FILE;
    }

    /// Formats `This node (bao-0)`, `Global (all 5 nodes)` or `Node by node`.
    public static String of(ReloadPlan plan) {
        if (plan.choice().scope() == ReloadScope.GLOBAL) {
            return global(plan);
        }
        if (plan.choice().nodeByNode()) {
            return NODE_BY_NODE;
        }
        return plan.nodes().isEmpty() ? THIS_NODE : THIS_NODE + " (" + node(plan) + ")";
    }

    /// Names the node that a local reload reaches. A performance standby that gets the request keeps it for itself.
    public static String node(ReloadPlan plan) {
        PlannedNode first = plan.nodes().getFirst();
        boolean unsure =
                first.role() != NodeRole.STANDBY
                        && plan.checks().stream()
                                .anyMatch(c -> c.code() == Check.Code.REACHES_STANDBY);
        return unsure ? first.name() + " or the standby at " + first.asked() : first.name();
    }
}
