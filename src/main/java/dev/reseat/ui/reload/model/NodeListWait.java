package dev.reseat.ui.reload.model;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Session;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;

/// Waits in the background until a new active node lists all its standbys, for the shown plan. FX thread only.
public final class NodeListWait {

    private final LatestOnlyWorker<Session> worker;
    private Runnable readAgain = () -> {};

    /// @param planAgain runs before a wait, so that the plan tells of it
    NodeListWait(Threads threads, Runnable planAgain) {
        this.worker =
                new LatestOnlyWorker<>(
                        threads.background(),
                        session -> {
                            if (session.awaitLead(_ -> threads.fx().execute(planAgain))) {
                                threads.fx().execute(() -> readAgain.run());
                            }
                        });
    }

    /// Sets the action that reads the cluster after a wait.
    public void thenRead(Runnable action) {
        readAgain = action;
    }

    /// Looks at the list of a plan, unless the plan waits already.
    void begin(Session session, ReloadPlan plan) {
        if (!plan.says(Check.Code.NODES_UNSETTLED)) {
            worker.ask(session);
        }
    }
}
