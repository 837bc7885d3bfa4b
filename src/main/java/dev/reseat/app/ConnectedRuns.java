package dev.reseat.app;

import dev.reseat.reload.Progress;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.rehearsal.PluginChange;
import dev.reseat.reload.rehearsal.ProgramRow;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.RunService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Runs plans on the cluster that one window is connected to.
final class ConnectedRuns implements RunService {
    private final JournaledRuns runs;
    private final Executor background;
    private volatile Optional<Connection> connection = Optional.empty();
    private volatile Optional<RunId> newest = Optional.empty();

    ConnectedRuns(JournaledRuns runs, Executor background) {
        this.runs = runs;
        this.background = background;
    }

    /// Sets the current connection. Tells it what the journal knows of its mounts, and removes what an interrupted rehearsal left
    /// behind there. Without a connection, leaves a run that the user didn't wait for.
    void connected(Optional<Connection> now) {
        connection = now;
        now.ifPresentOrElse(
                on ->
                        background.execute(() -> {
                            runs.recallUnsaved(on);
                            runs.rehearse(on, Rehearsal::removeLeftovers);
                        }),
                () -> newest.ifPresent(runs::leave));
    }

    private Optional<Connection> reaching(ReloadPlan plan) {
        return connection.filter(on -> on.reaches(plan));
    }

    @Override
    public Started start(ReloadPlan plan, SecretValues secrets, Consumer<Progress> publish) {
        Optional<Connection> on = connection;
        if (on.isEmpty()) {
            return new Started.Not(
                    "Nothing was sent, because the connection has ended. Sign in again.");
        }
        if (!on.get().reaches(plan)) {
            return new Started.Not(
                    "Nothing was sent, because this plan is for %s. Make a new plan on this connection."
                            .formatted(plan.origin().address()));
        }
        newest = Optional.of(plan.id());
        return runs.start(on.get().cluster(), plan, secrets, publish);
    }

    @Override
    public RehearsalResult askNodes(ReloadPlan plan, List<PluginChange> builds) {
        return reaching(plan)
                .map(on -> ProgramRow.ofAll(on.cluster(), plan, builds, background))
                .orElse(RehearsalResult.NONE);
    }

    @Override
    public RehearsalResult rehearse(ReloadPlan plan, Consumer<RehearsalResult> publish) {
        if (runs.rehearsing()) {
            // Its request may never end, and must not be cut.
            return new RehearsalResult(
                    List.of(),
                    "Nothing was tried, because another rehearsal is still waiting for its server. Try again when that has answered or restarted.");
        }
        return reaching(plan)
                .map(on -> runs.rehearse(on, r -> r.run(plan, publish)))
                .orElse(RehearsalResult.NONE);
    }

    @Override
    public List<ReloadEvent> checkAgain(ReloadRun run) {
        return reaching(run.plan()).map(c -> runs.checkAgain(run, c.cluster())).orElse(List.of());
    }
}
