package dev.reseat.ui.reload.model;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.session.Approval;
import dev.reseat.session.HistoryCheck;
import dev.reseat.session.Refusal;
import dev.reseat.session.RehearsedVersions;
import dev.reseat.session.Session;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Asks the nodes and rehearses in the background, and shows what the session knows from that. FX thread only.
public final class RehearsalModel {
    private final WindowSession session;
    private final Threads threads;
    private final FxValue<Optional<RehearsedVersions>> newest;
    private final LatestOnlyWorker<BooleanSupplier> questions;
    private final ReadOnlyObjectWrapper<Optional<ReloadPlan>> unconfirmed =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// The rehearsal state of one plan's new versions.
    ///
    /// @param busy true while any rehearsal runs
    /// @param rehearsed the newest rehearsal, if it is about these versions
    /// @param risk as [RehearsalModel#risk]
    public record Known(
            boolean offered,
            boolean busy,
            Optional<RehearsedVersions> rehearsed,
            List<Finding> findings,
            Optional<String> risk) {}

    /// @param onResult runs when a rehearsal has ended or the nodes have answered, because plans can have other checks then
    RehearsalModel(WindowSession session, Threads threads, Runnable onResult) {
        this.session = session;
        this.threads = threads;
        this.newest = new FxValue<>(Optional.empty(), threads.fx());
        this.questions =
                new LatestOnlyWorker<>(
                        threads.background(),
                        asked -> {
                            if (asked.getAsBoolean()) {
                                threads.fx().execute(onResult);
                            }
                        });
        newest.property()
                .subscribe(() -> {
                    if (!running()) {
                        onResult.run();
                    }
                });
        session.connectionProperty().subscribe(this::cancel);
    }

    /// Asks the plan's nodes if they have the programs that it starts, unless they have answered since the last snapshot.
    void ask(ReloadPlan plan) {
        session.get().ifPresent(s -> questions.ask(() -> s.askNodes(plan, false)));
    }

    /// Asks the nodes although the snapshot is the same, because the user has repaired something.
    public void askAgain(ReloadPlan plan) {
        session.get()
                .ifPresent(s ->
                        questions.ask(() -> {
                            s.askAboutPermissions(plan);
                            return s.askNodes(plan, true);
                        }));
    }

    /// Rehearses the plan, if that is possible. On production, first asks for the name.
    public void rehearse(ReloadPlan plan) {
        session.get()
                .filter(s -> s.mayRehearse(plan))
                .ifPresent(s -> {
                    if (s.needsNameToRehearse(plan)) {
                        unconfirmed.set(Optional.of(plan));
                    } else {
                        start(s, Approval.of(plan));
                    }
                });
    }

    /// Returns true if the typed name allows the rehearsal that waits for it.
    public boolean confirmedBy(String typed) {
        Optional<ReloadPlan> plan = unconfirmed.get();
        if (plan.isEmpty()) {
            return false;
        }
        Approval approval = Approval.of(plan.get()).named(typed);
        return session.get().filter(on -> on.objectionToRehearsal(approval).isEmpty()).isPresent();
    }

    public void confirm(String typed) {
        if (confirmedBy(typed)) {
            Approval approval = Approval.of(unconfirmed.get().orElseThrow()).named(typed);
            cancel();
            start(session.get().orElseThrow(), approval);
        }
    }

    public void cancel() {
        unconfirmed.set(Optional.empty());
    }

    private void start(Session on, Approval approval) {
        if (running()) {
            return;
        }
        RehearsedVersions begun = RehearsedVersions.begun(approval.plan());
        show(begun);
        threads.background().execute(() -> rehearse(on, approval, begun));
    }

    private void rehearse(Session on, Approval approval, RehearsedVersions begun) {
        Optional<Refusal> refusal = on.rehearse(approval, this::show);
        if (refusal.isPresent()) {
            show(begun.with(new RehearsalResult(List.of(), refusal.get().why()), false));
        }
    }

    private void show(RehearsedVersions now) {
        newest.publish(Optional.of(now));
    }

    public Known known(ReloadPlan plan) {
        List<PluginChange> started = PluginChange.startedBy(plan);
        return new Known(
                session.get().filter(s -> s.mayRehearse(plan)).isPresent(),
                running(),
                newest.get().filter(r -> r.isAbout(plan)),
                session.get().stream()
                        .flatMap(s -> s.findings(plan).stream())
                        .filter(t -> t.change().isIn(started))
                        .toList(),
                risk());
    }

    /// Returns why a rehearsal isn't offered although server and token allow it, as a sentence.
    public Optional<String> cannotBegin(ReloadPlan plan) {
        return session.get().flatMap(s -> s.rehearsalCannotBegin(plan)).map(HistoryCheck::text);
    }

    /// Returns the harm that a rehearsal can do on this cluster, as a sentence.
    public Optional<String> risk() {
        return session.get().flatMap(Session::rehearsalRisk);
    }

    boolean running() {
        return newest.get().filter(RehearsedVersions::running).isPresent();
    }

    public ReadOnlyObjectProperty<Optional<RehearsedVersions>> newestProperty() {
        return newest.property();
    }

    /// The plan whose rehearsal waits for the connection's name.
    public ReadOnlyObjectProperty<Optional<ReloadPlan>> unconfirmedProperty() {
        return unconfirmed.getReadOnlyProperty();
    }
}
