package dev.reseat.ui.reload.model;

import dev.reseat.profile.TextStore;
import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.MoveAlong;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.rehearsal.TrialFailure;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Approval;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Connection;
import dev.reseat.session.HistoryCheck;
import dev.reseat.session.Refusal;
import dev.reseat.session.Scope;
import dev.reseat.session.Session;
import dev.reseat.session.StartResult;
import dev.reseat.session.VersionOptions;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReloads;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The state of a reload from selection to verdict, without a scene graph. Plans are made in the background, and only the newest
/// counts.
public final class ReloadModel {
    private final Selection selection;
    private final CurrentSnapshot snapshots;
    private final Threads threads;
    private final Clock clock;
    private final WindowSession session;
    private final ReportModel report;
    private final CheckAgainModel checkAgain;
    private final NextStepsModel nextSteps;
    private final RehearsalModel rehearsal;
    private final NodeListWait nodeList;
    private final LatestOnlyWorker<Supplier<PlanInput.Planned>> latest;
    private final FxValue<Optional<PlanInput.Planned>> planned;
    private final PlanOptions options = new PlanOptions(this::plan);
    private final ReadOnlyObjectWrapper<ReloadState> state =
            new ReadOnlyObjectWrapper<>(new ReloadState.Nothing());
    private final ReadOnlyObjectWrapper<Optional<RunView>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private Optional<Approval> waiting = Optional.empty();
    private Optional<Refusal> refusal = Optional.empty();
    private Optional<RunFeed> feed = Optional.empty();
    private final ReadOnlyBooleanWrapper held = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper logs = new ReadOnlyBooleanWrapper();
    private final TextStore remembered;
    private final BooleanProperty unseenAccepted = new SimpleBooleanProperty();
    private final BooleanProperty sumsCompared = new SimpleBooleanProperty();
    private final StringProperty note = new SimpleStringProperty("");
    private Optional<PlanInput.Planned> offered = Optional.empty();
    private Optional<ReloadPlan> elsewhere = Optional.empty();

    /// The mounts that were selected for the newest run.
    private Set<MountPath> taken = Set.of();

    private long asked;
    private long answered;

    public ReloadModel(Selection selection, WindowSession session, UiServices services) {
        this.connection = session.connectionProperty();
        this.selection = selection;
        this.snapshots = session.snapshots();
        this.threads = services.threads();
        this.clock = services.clock();
        this.session = session;
        this.remembered = services.remembered();
        connection.subscribe(
                now -> logs.set(now.filter(c -> c.cluster().logsAllowed()).isPresent()));
        this.report = new ReportModel(services);
        this.checkAgain = new CheckAgainModel(session, threads);
        this.nextSteps = new NextStepsModel(session, threads);
        this.rehearsal = new RehearsalModel(session, threads, this::plan);
        this.nodeList = new NodeListWait(threads, this::plan);
        this.planned = new FxValue<>(Optional.empty(), threads.fx());

        this.latest =
                new LatestOnlyWorker<>(
                        threads.background(), q -> planned.publish(Optional.of(q.get())));
        planned.property().addListener((_, _, now) -> now.ifPresent(this::show));
        selection
                .mountsProperty()
                .addListener((_, _, now) -> {
                    options.selected(now);
                    note.set("");
                    plan();
                });
        snapshots
                .shownProperty()
                .addListener((_, _, now) -> {
                    now.map(Assessment::snapshot).ifPresent(this::takeOver);
                    now.ifPresent(this::notice);
                    plan();
                });
        connection.addListener((_, _, now) -> {
            if (now.isEmpty()) {
                feed.ifPresent(RunFeed::forget);
                shown.set(Optional.empty());
                state.set(new ReloadState.Nothing());
                options.reset();
                note.set("");
            }
            plan();
        });
    }

    /// Returns true while a requested plan isn’t there yet.
    public boolean planning() {
        return asked != answered;
    }

    /// Requests a new plan, unless a run is shown.
    public void plan() {
        if (state.get().underWay() || state.get() instanceof ReloadState.Ended) {
            return;
        }
        asked++;
        Optional<Assessment> assessment = snapshots.shownProperty().get();
        if (assessment.isEmpty()
                || (selection.mounts().isEmpty() && !options.changes())
                || session.get().isEmpty()) {
            answered = asked;
            offered = Optional.empty();
            held.set(false);
            state.set(new ReloadState.Nothing());
            return;
        }
        PlanInput input = options.wanted(selection.mounts(), assessment.get().snapshot());
        long number = asked;
        Session on = session.get().get();
        boolean recommended = options.isRecommended(input);
        latest.ask(() -> input.plan(number, assessment.get(), on, recommended));
    }

    private void show(PlanInput.Planned newest) {
        if (newest.number() != asked) {
            return;
        }
        answered = newest.number();
        offered = Optional.of(newest);
        ReloadPlan plan = newest.plan();
        switch (state.get()) {
            case ReloadState.Nothing _ -> state.set(new ReloadState.Planning(plan, ""));
            case ReloadState.Planning(ReloadPlan old, String trouble) -> {
                // a refresh must not hide why nothing was sent, even if it changes the usual scope
                boolean same =
                        old.choice().target().equals(plan.choice().target())
                                && Objects.equals(old.choice().version(), plan.choice().version());
                state.set(new ReloadState.Planning(plan, same ? trouble : ""));
            }
            case ReloadState.Confirming c -> {
                if (session.get().filter(on -> on.isReviewed(plan, c.plan())).isEmpty()) {
                    held.set(false);
                    state.set(new ReloadState.Confirming(c.plan(), Optional.of(plan)));
                } else if (held.get()) {
                    waiting.ifPresent(this::begin);
                }
            }
            case ReloadState.Starting _, ReloadState.Running _, ReloadState.Ended _ -> {
                return;
            }
        }
        rehearsal.ask(plan);
        if (newest.needsAllNodes()) {
            session.get().ifPresent(on -> nodeList.begin(on, plan));
        }
    }

    public void clear() {
        selection.clear();
        options.reset();
        note.set("");
        plan();
    }

    /// Plans a change of the catalog, of database connections or of the active node. Does nothing during a reload.
    public void change(ReloadTarget target) {
        if (!state.get().underWay()) {
            state.set(new ReloadState.Nothing());
            selection.clear();
            options.change(target);
            note.set("");
            plan();
        }
    }

    /// Takes a database connection into the planned move, or leaves it out.
    public void include(ReloadTarget.Connections.Config connection, boolean included) {
        options.include(connection, included);
        plan();
    }

    /// Opens the confirmation. Does nothing without a plan that can be sent, and while a rehearsal still has to clean up.
    public void review() {
        if (state.get() instanceof ReloadState.Planning p) {
            review(p.plan());
        }
    }

    private void review(ReloadPlan plan) {
        if (plan.sendable() && !rehearsal.running()) {
            unseenAccepted.set(false);
            sumsCompared.set(false);
            state.set(new ReloadState.Confirming(plan, Optional.empty()));
        }
    }

    /// Returns the plan with the failures of its trial, if those have refused it. Empty otherwise.
    public Optional<ReloadPlan> despiteTrial(ReloadPlan plan) {
        return session.get().flatMap(on -> on.despiteTrial(plan));
    }

    public List<TrialFailure> trialFailures(ReloadPlan plan) {
        return session.get().map(on -> on.trialFailures(plan)).orElse(List.of());
    }

    /// Finds the file of a plugin in which the shown plan's trial has found another build.
    public Optional<String> overwrittenFile(ReloadTarget.OfPlugin plugin) {
        return state.get() instanceof ReloadState.Planning p
                ? session.get().flatMap(on -> on.overwrittenFile(p.plan(), plugin))
                : Optional.empty();
    }

    /// Opens the confirmation of the shown plan, with the failures of its trial as a risk to accept.
    public void reviewDespiteTrial() {
        if (state.get() instanceof ReloadState.Planning p) {
            despiteTrial(p.plan()).ifPresent(this::review);
        }
    }

    /// Returns to the plan, or to a newer one if there is one: from the confirmation, or from the last check before the run.
    public void cancel() {
        if (state.get() instanceof ReloadState.Confirming c) {
            held.set(false);
            state.set(new ReloadState.Planning(c.newer().orElse(planned(c.plan())), ""));
        } else if (state.get() instanceof ReloadState.Starting s
                && feed.filter(RunFeed::withdraw).isPresent()) {
            state.set(new ReloadState.Planning(planned(s.plan()), ""));
            plan();
        }
    }

    /// Returns a confirmed plan as it was planned, without the failures of its trial.
    private ReloadPlan planned(ReloadPlan confirmed) {
        return offered.map(PlanInput.Planned::plan)
                .filter(plan -> despiteTrial(plan).filter(confirmed::doesTheSameAs).isPresent())
                .orElse(confirmed);
    }

    /// Returns true if the typed text allows sending. Production connections require their name; others accept anything. Changes
    /// only with [#stateProperty()], [#heldProperty()], [#unseenAcceptedProperty()] and [#sumsComparedProperty()].
    public boolean confirmedBy(String typed) {
        return state.get() instanceof ReloadState.Confirming c
                && c.newer().isEmpty()
                && !held.get()
                && session.get()
                        .filter(s -> s.objection(approval(c.plan(), typed)).isEmpty())
                        .isPresent();
    }

    /// Returns true if a failure speaks against the shown plan, so that the user has to reload *anyway*.
    public boolean alarming(ReloadPlan plan) {
        return plan.alarming()
                && offered.filter(o -> !o.alarming() && o.plan().doesTheSameAs(plan)).isEmpty();
    }

    public boolean needsName(ReloadPlan plan) {
        return session.get().filter(s -> s.needsName(plan)).isPresent();
    }

    /// Builds the approval. The user accepts unseen nodes with a check box, and a known failure with the button that names
    /// it. An unclear rehearsal is accepted, because the panel shows its result, unless the user has to compare sums.
    private Approval approval(ReloadPlan plan, String typed) {
        List<Check.Code> accepted =
                Approval.risks(plan).stream().filter(Check::fails).map(Check::code).toList();
        return Approval.of(plan)
                .accepting(accepted)
                .accepting(unseenAccepted.get() ? List.of(Check.Code.UNSEEN_NODES) : List.of())
                .despite(
                        sumsCompared.get() || !asksForSums(plan)
                                ? Set.of(HistoryCheck.Code.REHEARSAL_UNCLEAR)
                                : Set.of())
                .named(typed)
                .noted(note.get());
    }

    /// Sends the confirmed plan if allowed. If another selection or snapshot is still being planned, first waits for that plan, and
    /// sends only if both are the same.
    public void send(String typed) {
        if (state.get() instanceof ReloadState.Confirming c && confirmedBy(typed)) {
            waiting = Optional.of(approval(c.plan(), typed));
            held.set(planning());
            if (!held.get()) {
                waiting.ifPresent(this::begin);
            }
        }
    }

    /// True if the user accepts that the confirmed plan reaches nodes that can't be seen. Each confirmation asks anew.
    public BooleanProperty unseenAcceptedProperty() {
        return unseenAccepted;
    }

    /// Returns true if the user has to say that each node has the right file.
    public boolean asksForSums(ReloadPlan plan) {
        return session.get().flatMap(on -> on.sumsToCompare(plan)).isPresent();
    }

    /// True if the user has said so. Each confirmation asks anew.
    public BooleanProperty sumsComparedProperty() {
        return sumsCompared;
    }

    /// True if reloads on this connection read the nodes' logs.
    public ReadOnlyBooleanProperty logsProperty() {
        return logs.getReadOnlyProperty();
    }

    public void readLogs(boolean allowed) {
        connection
                .get()
                .ifPresent(on -> {
                    on.readLogs(allowed, remembered);
                    logs.set(allowed);
                });
    }

    /// The ticket or reason that reports name. It ends with its run or selection, and only a next step of a run takes it over.
    public StringProperty noteProperty() {
        return note;
    }

    /// Passes an approval to the session, and shows the run or why it was refused. Does nothing during a reload.
    public void begin(Approval approval) {
        if (state.get().underWay() || session.get().isEmpty()) {
            return;
        }
        ReloadPlan plan = approval.plan();
        refusal = Optional.empty();
        held.set(false);
        taken = selection.mounts();
        state.set(new ReloadState.Starting(plan));
        shown.set(Optional.empty());
        // an earlier run may still report that its journal failed
        feed.ifPresent(RunFeed::forget);
        RunFeed run = new RunFeed(threads, this::show);
        feed = Optional.of(run);
        run.begin(
                session.get().orElseThrow(),
                approval,
                SecretValues.NONE,
                why -> {
                    refusal = Optional.of(why);
                    // The failures of a trial have their own card.
                    boolean tried =
                            why.code() == Refusal.Code.RISK_NOT_ACCEPTED
                                    && despiteTrial(plan).isPresent();
                    state.set(new ReloadState.Planning(planned(plan), tried ? "" : why.why()));
                    // the nodes may have reported something new
                    plan();
                });
    }

    /// The reason why the newest approval sent nothing. Empty if it did.
    public Optional<Refusal> refusal() {
        return refusal;
    }

    /// Shows a run. After signing in again, it is the one that was shown before.
    public void show(RunView now) {
        if (state.get() instanceof ReloadState.Starting) {
            // from now on, a selection is for the next plan
            selection.drop(taken);
            note.set("");
        }
        shown.set(Optional.of(now));
        state.set(now.over() ? new ReloadState.Ended(now) : new ReloadState.Running(now));
    }

    /// Takes the last reload off the Results screen after a newer run elsewhere, unless the panel still shows it.
    public void forgetClosedRun() {
        if (state.get().run().isEmpty()) {
            shown.set(Optional.empty());
        }
    }

    public void stopAfterThisStep() {
        feed.ifPresent(f -> f.tell(StartResult.Begun::stopAfterThisStep));
    }

    /// Sends the rest of the plan also after the window has left the run.
    public void finishInBackground() {
        feed.ifPresent(f -> f.tell(StartResult.Begun::finishInBackground));
    }

    /// Stops watching the nodes. The current request continues.
    public void stopWatching() {
        feed.ifPresent(f -> f.tell(StartResult.Begun::stopWatching));
    }

    /// Closes the verdict and returns to planning. Unless another selection waits, selects the mounts that the run hasn't
    /// handled, or all of them after a failure.
    public void done() {
        if (state.get() instanceof ReloadState.Ended e) {
            ReloadRun run = e.view().run();
            state.set(new ReloadState.Nothing());
            if (reaches(run.plan()) && selection.mounts().isEmpty()) {
                Set<MountPath> handled = ChoiceBuilder.dealtWith(run);
                selection.set(taken.stream().filter(m -> !handled.contains(m)).toList());
                assessmentProperty().get().ifPresent(selection::dropMissing);
            }
            options.reset();
            plan();
        }
    }

    /// Selects mounts and plans their reload, also while a verdict is shown.
    public void choose(List<MountPath> mounts) {
        if (state.get() instanceof ReloadState.Ended) {
            state.set(new ReloadState.Nothing());
            options.reset();
        }
        selection.set(mounts);
        note.set("");
        plan();
    }

    /// Plans to move mounts of one plugin to a version, also while a verdict is shown.
    public void move(List<MountPath> mounts, String version) {
        choose(mounts);
        Optional<Assessment> shown = snapshots.shownProperty().get();
        mounts.stream()
                .findFirst()
                .flatMap(path -> shown.flatMap(a -> a.mount(path)))
                .map(m -> new ReloadTarget.OfPlugin(m.mount().path().type(), m.mount().plugin()))
                .ifPresent(plugin -> options.moveTo(plugin, version));
    }

    /// Finds the action that plans to move the mounts along which the shown plan would leave down. Empty if no move can.
    public Optional<Runnable> moveAlong() {
        ReloadChoice along =
                offered.flatMap(PlanInput.Planned::along).map(MoveAlong::choice).orElse(null);
        if (along != null && along.target() instanceof ReloadTarget.OfMounts(var mounts)) {
            return Optional.of(() -> move(mounts, Objects.requireNonNull(along.version())));
        }
        return Optional.empty();
    }

    public boolean recommendsMoveAlong() {
        return offered.flatMap(PlanInput.Planned::along).filter(MoveAlong::recommended).isPresent();
    }

    /// Plans a step after a verdict, or a repair from the details. Sends nothing. Does nothing during a reload.
    public void follow(FollowUp step) {
        NextSteps listed = nextSteps.listedProperty().get();
        follow(
                step,
                listed.offers().stream()
                        .filter(o -> o.step().equals(step))
                        .allMatch(listed::recommends));
    }

    /// Plans a step that the details have offered.
    public void follow(FollowUp step, boolean recommended) {
        if (state.get().underWay()) {
            return;
        }
        ReloadChoice wanted = ChoiceBuilder.of(step, ChoiceBuilder.USUAL_PACE);
        String ticket = nextSteps.ticketFor(step);
        state.set(new ReloadState.Nothing());
        if (wanted.target() instanceof ReloadTarget.OfMounts(var mounts)) {
            selection.set(mounts);
            options.follow(mounts, wanted);
            if (step instanceof NextStep reload) {
                assessmentProperty().get().ifPresent(now -> options.reachAll(reload, now));
            }
        } else {
            selection.clear();
            options.change(wanted.target());
        }
        note.set(ticket);
        if (recommended) {
            assessmentProperty()
                    .get()
                    .ifPresent(now -> options.recommend(selection.mounts(), now.snapshot()));
        }
        plan();
    }

    /// Plans here what was planned on another cluster, once this one has been read. Sends nothing.
    public void planLike(ReloadPlan other) {
        elsewhere = Optional.of(other);
    }

    private void takeOver(ClusterSnapshot now) {
        if (now.nodes().known().isPresent() && elsewhere.isPresent()) {
            ReloadPlan plan = elsewhere.get();
            elsewhere = Optional.empty();
            selection.set(plan.mounts().stream().map(PlannedMount::path).toList());
            options.like(plan, now);
        }
    }

    /// Returns true if the window still shows the cluster and namespace of a plan.
    public boolean reaches(ReloadPlan plan) {
        return connection.get().filter(c -> c.reaches(plan)).isPresent();
    }

    private void notice(Assessment now) {
        if (state.get() instanceof ReloadState.Ended(RunView view) && reaches(view.run().plan())) {
            checkAgain.ifWorse(view, now, this::showChecked);
        }
    }

    /// Shows what a later check of the ended run found, unless the user has closed that.
    public void showChecked(RunView later) {
        if (state.get() instanceof ReloadState.Ended e && e.view().isSameRun(later)) {
            show(later);
        }
    }

    public ReadOnlyObjectProperty<Set<MountPath>> selectedProperty() {
        return selection.mountsProperty();
    }

    public NextStepsModel nextSteps() {
        return nextSteps;
    }

    public CheckAgainModel checkAgain() {
        return checkAgain;
    }

    public ReadOnlyObjectProperty<Optional<Connection>> connectionProperty() {
        return connection;
    }

    public ReadOnlyObjectProperty<ReloadState> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// True while a confirmed plan waits for the plan of a newer snapshot.
    public ReadOnlyBooleanProperty heldProperty() {
        return held.getReadOnlyProperty();
    }

    /// The newest run, until the next one starts.
    public ReadOnlyObjectProperty<Optional<RunView>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /// The plugin whose mounts are exactly the selected ones. Only then can it be reloaded by name.
    public Optional<ReloadTarget.OfPlugin> wholePlugin() {
        return offered.flatMap(PlanInput.Planned::wholePlugin);
    }

    /// Returns why a scope can't be chosen on this cluster. Empty if it can.
    public Optional<String> objection(Scope scope) {
        return assessmentProperty()
                .get()
                .map(a -> scope.objection(a.snapshot()))
                .orElse(Optional.of(Messages.text("reload.scope.unread")));
    }

    /// Sets the scope of the present plan, or else of the next one.
    ///
    /// @return the reason if nothing was set
    public Optional<String> setScope(Scope scope) {
        if (state.get().underWay() || state.get() instanceof ReloadState.Ended) {
            return Optional.of(Messages.text("reload.scope.busy"));
        }
        Optional<String> objection = objection(scope);
        if (objection.isEmpty()) {
            options.scopeProperty().set(PlanOptions.SCOPES.indexOf(scope));
        }
        return objection;
    }

    /// Returns the shown plan if it reloads mounts, which a copy of the cluster can repeat.
    public Optional<ReloadPlan> planToPractice() {
        return state.get() instanceof ReloadState.Planning(ReloadPlan plan, _)
                        && !plan.steps().isEmpty()
                        && !plan.mounts().isEmpty()
                ? Optional.of(plan)
                : Optional.empty();
    }

    public Optional<VersionOptions> versions() {
        return offered.flatMap(PlanInput.Planned::versions);
    }

    public PlanOptions options() {
        return options;
    }

    public ReadOnlyObjectProperty<Optional<Assessment>> assessmentProperty() {
        return snapshots.shownProperty();
    }

    public FailedReloads failures() {
        return assessmentProperty().get().map(Assessment::failures).orElse(FailedReloads.NONE);
    }

    public NodeNames names() {
        return snapshots.names();
    }

    public NodeListWait nodeList() {
        return nodeList;
    }

    public RehearsalModel rehearsal() {
        return rehearsal;
    }

    public ReportModel report() {
        return report;
    }

    public Clock clock() {
        return clock;
    }
}
