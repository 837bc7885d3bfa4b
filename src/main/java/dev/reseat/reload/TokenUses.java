package dev.reseat.reload;

import java.util.List;

/// Estimates how many uses of a limited token a plan takes. Every request takes one, also a read or a refused one.
public record TokenUses(ReloadPlan plan) {
    /// Planning again, right before the run.
    private static final int START = 2;

    /// The request itself, and the checks of token, nodes, running reloads and pins before it.
    private static final int STEP = 5;

    /// A reading and a probe.
    private static final int USUAL_LOOK = 2;

    /// A reading can need a second path, and a mount can have a test read.
    private static final int LONGEST_LOOK = 4;

    /// Reading the cluster for the pin of a database plugin.
    private static final int PIN = 13;

    /// Returns the uses with which a run sends all its steps.
    public int ofPlan() {
        int spent = START + (movesConnections() ? PIN : 0);
        int needed = 0;
        for (Step step : plan.steps()) {
            if (beginsBatch(step)) {
                needed = Math.max(needed, spent + throughReload(step));
            }
            spent += of(step, USUAL_LOOK);
        }
        if (!movesConnections()) {
            // After its engine's reload, a connection is read, and may be reset.
            int connections = plan.connections().size();
            spent += connections + Math.min(connections, PlannedConnection.RESETS);
        }
        return Math.max(needed, spent);
    }

    /// Returns the uses that must be left before a version is set. They cover the reloads of its batch, and one check of each.
    public int throughReload(Step set) {
        List<Step> later = plan.steps().subList(set.number() + 1, plan.steps().size());
        return of(set, LONGEST_LOOK)
                + later.stream()
                        .takeWhile(step -> !beginsBatch(step))
                        .mapToInt(step -> of(step, LONGEST_LOOK))
                        .sum();
    }

    /// Returns true if a step sets a version that only later steps start.
    public static boolean setsVersion(Step step) {
        return step instanceof Step.SetVersion || step instanceof Step.PinConnections;
    }

    private boolean movesConnections() {
        return plan.choice().target() instanceof ReloadTarget.Connections;
    }

    private boolean beginsBatch(Step step) {
        return setsVersion(step)
                && (step.number() == 0 || !setsVersion(plan.steps().get(step.number() - 1)));
    }

    /// @param look the requests about one mount at one node, before the step and again after a reload
    private int of(Step step, int look) {
        if (movesConnections()) {
            // A connection is read before and after its step.
            return STEP + 2;
        }
        // Neighbors are probed before the first step, and after each reload.
        int rounds = (step.number() == 0 ? 1 : 0) + (step instanceof Step.Reload ? 1 : 0);
        int neighbors = rounds * plan.interrupted().size();
        int atEachNode = (step.checked().size() + step.mounts().size()) * look + neighbors;
        long read = step.nodes().stream().filter(n -> plan.nodes().get(n).unseen() == null).count();
        return STEP + atEachNode * (int) Math.max(1, read);
    }
}
