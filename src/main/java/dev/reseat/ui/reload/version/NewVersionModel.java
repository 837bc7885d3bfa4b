package dev.reseat.ui.reload.version;

import dev.reseat.release.DeclaredVersion;
import dev.reseat.release.NewVersion;
import dev.reseat.release.VersionForm;
import dev.reseat.release.VersionSteps;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.InheritedSettings;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.FailedChange;
import dev.reseat.session.Approval;
import dev.reseat.session.Connection;
import dev.reseat.session.HistoryCheck;
import dev.reseat.session.Refusal;
import dev.reseat.session.Session;
import dev.reseat.ui.reload.model.RunFeed;
import dev.reseat.ui.reload.model.WindowSession;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Registers a new version of a plugin, so that mounts can move to it. Plans and sends it like a reload. If the
/// server's configuration declares the plugin, sends nothing and waits for the version.
public final class NewVersionModel {
    private final CurrentSnapshot snapshots;
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final WindowSession session;
    private final Practice practice;
    private final Threads threads;
    private final ReleaseModel release;

    private final Runnable readAgain;
    private Runnable ended = () -> {};
    private final ReadOnlyObjectWrapper<Optional<Subject>> subject =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Step> step =
            new ReadOnlyObjectWrapper<>(new Step.Editing(""));

    private final ReadOnlyObjectWrapper<Inherited> inherited =
            new ReadOnlyObjectWrapper<>(Inherited.NONE);

    /// True while the user accepts that the form lacks environment variables of its version, or of a running one.
    private final BooleanProperty erases = new SimpleBooleanProperty();

    private final StringProperty ticket = new SimpleStringProperty("");

    /// The entry whose settings were asked for last.
    private Optional<Plugin> model = Optional.empty();

    /// Counts how often the dialog was opened or closed, so that a late answer is dropped.
    private int shown;

    /// The version that the form describes, if the catalog has lacked it since.
    private Optional<String> awaited = Optional.empty();

    /// The plugin that gets a new version.
    ///
    /// @param overwrittenFile as in [NewVersion]
    /// @param registered receives the version once it is in the catalog
    public record Subject(
            PluginType type,
            String name,
            Optional<String> overwrittenFile,
            Consumer<String> registered) {}

    /// The settings that the form takes over.
    ///
    /// @param awaited true while they are read; nothing is registered or copied until then
    record Inherited(boolean awaited, Optional<InheritedSettings> settings) {
        static final Inherited NONE = new Inherited(false, Optional.empty());
    }

    sealed interface Step {
        /// The user fills in the form.
        ///
        /// @param trouble why the last attempt failed, as a sentence; empty if there was none
        record Editing(String trouble) implements Step {}

        /// The server has answered the last attempt with an error. The user may change the form.
        record Failed(FailedChange change) implements Step {}

        record Registering() implements Step {}
    }

    /// @param readAgain reads the cluster without cached data
    public NewVersionModel(
            WindowSession session, Practice practice, Threads threads, Runnable readAgain) {
        this.snapshots = session.snapshots();
        this.connection = session.connectionProperty();
        this.session = session;
        this.practice = practice;
        this.threads = threads;
        this.release = new ReleaseModel(threads);

        this.readAgain = readAgain;
        connection.addListener((_, _, now) -> {
            if (now.isEmpty()) {
                close();
            }
        });
    }

    /// Sets the action that follows the verdict of each registration.
    public void whenEnded(Runnable action) {
        ended = action;
    }

    public void open(PluginType type, String name, Consumer<String> registered) {
        open(new Subject(type, name, Optional.empty(), registered));
    }

    public void open(Subject plugin) {
        show(Optional.of(plugin));
    }

    /// Closes the dialog. A request that was sent goes on, and its result is in the history.
    void close() {
        show(Optional.empty());
    }

    private void show(Optional<Subject> next) {
        awaited = Optional.empty();
        erases.set(false);
        ticket.set("");
        step.set(new Step.Editing(""));
        release.clear();
        shown++;
        model = Optional.empty();
        inherited.set(Inherited.NONE);
        subject.set(next);
        rules().ifPresent(
                        r -> inherit(r, InheritedSettings.inUse(r.cluster(), r.type(), r.name())));
    }

    /// Reads other settings once a form describes a build that is registered, or no longer does.
    void followBuild(VersionForm form) {
        NewVersion rules = rules().orElse(null);
        if (rules == null || model.isEmpty() || inherited.get().awaited() || registering()) {
            return;
        }
        Optional<Plugin> next = rules.model(form);
        if (next.isPresent() && !next.equals(model)) {
            inherit(rules, next);
        }
    }

    private void inherit(NewVersion rules, Optional<Plugin> row) {
        Connection from = connection.get().orElse(null);
        if (from == null) {
            return;
        }
        int asked = shown;
        Optional<Session> on = session.get();
        model = row;
        inherited.set(new Inherited(true, Optional.empty()));
        threads.ask(
                () -> {
                    on.ifPresent(
                            s -> s.recallVariables(rules.cluster(), rules.type(), rules.name()));
                    return row.map(entry -> rules.inherit(from.cluster(), entry));
                },
                settings -> {
                    if (asked == shown) {
                        inherited.set(new Inherited(false, settings));
                    }
                });
    }

    ReleaseModel release() {
        return release;
    }

    /// Reads the files of a release, except during a registration.
    void read(List<Path> files) {
        if (!registering() && !files.isEmpty()) {
            step.set(new Step.Editing(""));
            subject.get().ifPresent(s -> release.read(files, s.name()));
        }
    }

    /// Returns the rules for the plugin's new version. Empty while the dialog is closed or the cluster unread.
    Optional<NewVersion> rules() {
        return subject.get()
                .flatMap(s ->
                        shownProperty()
                                .get()
                                .map(now ->
                                        new NewVersion(
                                                s.type(), s.name(), now, s.overwrittenFile())));
    }

    EntrySource way() {
        return rules().map(NewVersion::way).orElse(EntrySource.API);
    }

    boolean takesImage() {
        return rules().filter(NewVersion::takesImage).isPresent();
    }

    Optional<String> problem(VersionForm form) {
        return rules().flatMap(r ->
                release.stateProperty().get() instanceof ReleaseModel.State.Taken taken
                        ? r.problem(form, taken.program())
                        : r.problem(form));
    }

    /// Returns the steps for a form. Simulated nodes need none.
    List<VersionSteps.Step> steps(VersionForm form) {
        boolean inPods = connection.get().flatMap(Connection::kubernetes).isPresent();
        return rules().filter(_ -> !inherited.get().awaited() && (way().declared() || !simulated()))
                .filter(r -> r.needsServerCli(form) || problem(form).isEmpty())
                .map(r -> new VersionSteps(r, form, inPods).list(true))
                .orElse(List.of());
    }

    Optional<DeclaredVersion> declaration(VersionForm form) {
        return rules().filter(_ -> !inherited.get().awaited()).flatMap(r -> r.declaration(form));
    }

    /// Notes the version that the form shows, or that the catalog has changed. Goes on once a missing version is declared.
    void await(VersionForm form) {
        Optional<DeclaredVersion> now = declaration(form);
        Optional<String> version = now.map(d -> d.block().build().version());
        if (now.filter(d -> d.state() == DeclaredVersion.State.MISSING).isPresent()) {
            awaited = version;
        } else if (!version.equals(awaited)) {
            awaited = Optional.empty();
        } else if (now.filter(d -> d.state() == DeclaredVersion.State.DECLARED).isPresent()) {
            goOn(form);
        }
    }

    /// Closes the dialog, and passes on the version that is in the catalog now.
    void goOn(VersionForm form) {
        Optional<Subject> asked = subject.get();
        close();
        asked.ifPresent(s -> s.registered().accept(form.listedVersion()));
    }

    void checkNow() {
        readAgain.run();
    }

    /// Plans the registration that a form describes. Empty if that isn't complete.
    Optional<ReloadPlan> plan(VersionForm form) {
        return session.get()
                .filter(_ -> !inherited.get().awaited() && problem(form).isEmpty())
                .flatMap(on ->
                        rules().map(r -> on.draft(r.cluster(), r.choice(form, erases.get()))));
    }

    /// Returns the risks of a plan that the history knows.
    List<HistoryCheck> historyChecks(ReloadPlan plan) {
        return session.get().map(on -> on.historyChecks(plan)).orElse(List.of());
    }

    BooleanProperty erasesProperty() {
        return erases;
    }

    /// The ticket or reason that the registration's report names. Each dialog begins without one.
    StringProperty ticketProperty() {
        return ticket;
    }

    Optional<Connection> connection() {
        return connection.get();
    }

    /// Returns the connection whose name the user has to type. Empty if there is none, or nothing is sent.
    Optional<Connection> guarded(VersionForm form) {
        return session.get()
                .filter(on ->
                        !way().declared()
                                && plan(form)
                                        .map(on::needsName)
                                        .orElse(on.connection().production()))
                .map(Session::connection);
    }

    /// Returns the approval for a form, unless the session objects to it. A running rehearsal is reported only when the user sends.
    Optional<Approval> approval(VersionForm form, String typed) {
        Set<HistoryCheck.Code> accepted =
                erases.get() ? Set.of(HistoryCheck.Code.VARIABLES_DROPPED) : Set.of();
        return plan(form)
                .map(plan -> Approval.of(plan).named(typed).despite(accepted).noted(ticket.get()))
                .filter(a -> session.get().filter(on -> allows(on, a)).isPresent());
    }

    private static boolean allows(Session session, Approval approval) {
        return session.objection(approval)
                .filter(refusal -> refusal.code() != Refusal.Code.REHEARSAL_RUNS)
                .isEmpty();
    }

    /// Returns true if the nodes are simulated. Nobody can copy a program there, so registering does it.
    boolean simulated() {
        return connection.get().filter(c -> c.environment() == Environment.PRACTICE).isPresent();
    }

    boolean registering() {
        return step.get() instanceof Step.Registering;
    }

    /// @param typed the connection's name, where it is asked for
    void register(VersionForm form, String typed) {
        Optional<Approval> approval = approval(form, typed);
        if (approval.isEmpty() || registering()) {
            return;
        }
        step.set(new Step.Registering());
        Optional<Subject> asked = subject.get();
        boolean copies = simulated();
        Session on = session.get().orElseThrow();
        RunFeed run = new RunFeed(threads, now -> follow(now.run(), form, asked));
        threads.background()
                .execute(() -> {
                    if (copies) {
                        practice.copyProgram(form.entry().command(), form.entry().build().sha256());
                    }
                    run.begin(
                            on,
                            approval.get(),
                            form.secrets(),
                            refusal -> {
                                fail(new Step.Editing(refusal.why()), asked);
                                if (refusal.code() == Refusal.Code.CHANGED) {
                                    readAgain.run();
                                }
                            });
                });
    }

    /// Does nothing if the dialog has been closed or opened for another plugin since.
    private void fail(Step why, Optional<Subject> asked) {
        if (subject.get().equals(asked)) {
            step.set(why);
        }
    }

    private void follow(ReloadRun run, VersionForm form, Optional<Subject> asked) {
        run.verdict().ifPresent(_ -> ended.run());
        if (run.verdict().isEmpty() || !subject.get().equals(asked)) {
            return;
        }
        if (run.verdict().get().good()) {
            goOn(form);
        } else {
            Step whole = new Step.Editing(VerdictBadge.of(run.verdict().get()).why());
            fail(FailedChange.of(run).<Step>map(Step.Failed::new).orElse(whole), asked);
            // The check before sending may have found that the plugin is declared.
            readAgain.run();
        }
    }

    ReadOnlyObjectProperty<Optional<Subject>> subjectProperty() {
        return subject.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<Assessment>> shownProperty() {
        return snapshots.shownProperty();
    }

    ReadOnlyObjectProperty<Inherited> inheritedProperty() {
        return inherited.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Step> stepProperty() {
        return step.getReadOnlyProperty();
    }
}
