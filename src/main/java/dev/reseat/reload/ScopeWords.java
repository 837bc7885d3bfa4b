package dev.reseat.reload;

import dev.reseat.vault.NodeRole;

/// Names the scopes for plans, confirmations, reports and the command line. Pure.
public final class ScopeWords {
    public static final String THIS_NODE = "This node";
    public static final String NODE_BY_NODE = "Node by node";

    private ScopeWords() {}

    /// Formats `Global (all 5 nodes)`, or `Global` for less than two nodes.
    public static String global(int nodes) {
        return nodes > 1 ? "Global (all " + Plurals.of(nodes, "node") + ")" : "Global";
    }

    /// Formats `This node (bao-0)`, `Global (all 5 nodes)` or `Node by node`.
    public static String of(ReloadPlan plan) {
        if (plan.choice().scope() == ReloadScope.GLOBAL) {
            return global(plan.nodes().size());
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
