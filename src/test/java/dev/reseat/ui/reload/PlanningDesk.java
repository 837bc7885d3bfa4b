package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Connection;
import dev.reseat.session.Runs;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.reload.model.WindowSession;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// A reload model without a toolkit. Tests can hold back its background work.
public final class PlanningDesk {
    public static final MountPath CORP = MountPath.auth("corp");
    public static final MountPath PARTNERS = MountPath.auth("corp-partners");
    public static final MountPath CI = MountPath.auth("corp-ci");

    private final QueuedTasks later = new QueuedTasks();
    private boolean holding;
    public final Threads threads = new Threads(Runnable::run, this::run);
    public final UiServices services =
            FakeServices.of(threads, Clock.fixed(SampleCluster.READ, ZoneOffset.UTC));
    public final Selection selection = new Selection();
    public final ObjectProperty<Optional<Connection>> connection =
            new SimpleObjectProperty<>(Optional.empty());
    public final CurrentSnapshot snapshots =
            new CurrentSnapshot(new Threads(Runnable::run, Runnable::run));
    public final FakeRuns runs = FakeRuns.willing();
    public final ReloadModel model = model(runs);

    private void run(Runnable work) {
        if (holding) {
            later.execute(work);
        } else {
            work.run();
        }
    }

    /// Creates another model with the same selection and snapshots, but another run service.
    public ReloadModel model(Runs port) {
        return new ReloadModel(
                selection, new WindowSession(connection, snapshots, services, port), services);
    }

    /// Connects to the sample cluster, with a snapshot.
    public void connect(Environment environment) {
        snapshots.publish(SampleCluster.reachable());
        connection.set(
                Optional.of(new FakeCluster(SampleCluster.reachable()).connection(environment)));
    }

    public void disconnect() {
        connection.set(Optional.empty());
    }

    /// Holds back all further background work.
    public void hold() {
        holding = true;
    }

    /// Runs the held work and stops holding.
    public void letGo() {
        holding = false;
        later.runAll();
    }

    /// Returns the shown plan, or fails if there is none.
    public ReloadPlan planned() {
        return assertInstanceOf(ReloadState.Planning.class, model.stateProperty().get()).plan();
    }

    /// Connects, and opens the confirmation of a plan.
    void review(Environment environment, MountPath... mounts) {
        connect(environment);
        selection.set(List.of(mounts));
        model.review();
    }

    /// Sends a plan for two mounts.
    public void begin() {
        connect(Environment.LOCAL);
        selection.set(List.of(CORP, PARTNERS));
        // one step for each mount
        model.setScope(Scope.GLOBAL);
        model.review();
        model.send("");
    }

    /// The server refuses the first request, which ends the run.
    public void refuse() {
        runs.sent(0).answered(0, new Answer.Refused(403, "permission denied", "by policy"));
        runs.closed();
    }
}
