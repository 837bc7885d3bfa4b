package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.history.PlanExport;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Approval;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.Connection;
import dev.reseat.session.ExitCode;
import dev.reseat.session.Health;
import dev.reseat.session.HistoryCheck;
import dev.reseat.session.Refusal;
import dev.reseat.session.RehearsedVersions;
import dev.reseat.session.Session;
import dev.reseat.session.StartResult;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/// Takes one change from its plan to its verdict: show, ask, rehearse, apply and report. The session decides each step.
final class ChangeWorkflow {
    private static final String PLAN = "reseat-plan/1";

    private final Invocation call;
    private final Output out;
    private final ClusterOptions where;
    private final ApprovalOptions options;
    private final Session session;

    private Assessment now;
    private boolean rehearse;
    private Optional<Pace> askedPace = Optional.empty();
    private boolean leavesConcerns;

    /// Work on this computer that follows the user's approval.
    interface Preparation {
        void run() throws CommandFailure;
    }

    private record Reviewed(ReloadPlan plan, boolean rehearses) {}

    private record Ended(Progress progress, List<ReloadEvent> events) {}

    private ChangeWorkflow(
            Invocation call,
            ClusterOptions where,
            ApprovalOptions options,
            Session session,
            Assessment now) {
        this.call = call;
        this.out = call.output();
        this.where = where;
        this.options = options;
        this.session = session;
        this.now = now;
    }

    /// Signs in and reads the cluster.
    static ChangeWorkflow connect(Invocation call, ClusterOptions where, ApprovalOptions options)
            throws CommandFailure {
        options.check();
        Session session = call.connect(where, !options.dryRun);
        // Overrides the window's switch, which the user of a command doesn't see.
        session.connection().cluster().allowLogs(options.logs || call.practice().isPresent());
        session.connection().cluster().readForPlans(true);
        return new ChangeWorkflow(
                call, where, options, session, call.announce(session, session.readForPlan()));
    }

    Assessment now() {
        return now;
    }

    /// Reads until every mount has been probed. Blocks.
    Assessment probeAll() {
        now = session.probeAll();
        return now;
    }

    /// Reads again after a failover, once the cluster lists all its nodes. Blocks.
    void awaitNodes() throws CommandFailure {
        Optional<Refusal> moved = session.awaitNodes(out::note);
        if (moved.isPresent()) {
            throw new CommandFailure(moved.get(), "");
        }
        now = session.newest();
    }

    /// Names what will need attention even if the change goes well.
    void leaves(List<Health.Concern> concerns) {
        leavesConcerns = !concerns.isEmpty();
        concerns.stream().map(Enum::name).forEach(out.document().putArray("concerns")::add);
    }

    Connection connection() {
        return session.connection();
    }

    Cluster cluster() {
        return session.connection().cluster();
    }

    ChangeWorkflow rehearsing(boolean wanted) {
        rehearse = wanted;
        return this;
    }

    /// Notes the pace that the user named, for the next commands.
    ChangeWorkflow paced(Optional<Pace> asked) {
        askedPace = asked;
        return this;
    }

    List<MountPath> chooseDue() throws CommandFailure {
        try {
            return session.chooseDue();
        } catch (JournalException e) {
            throw new CommandFailure(CommandFailure.Code.FILE, String.valueOf(e.getMessage()));
        }
    }

    /// Reads a run of the history that this connection may follow, and the cluster since.
    CheckedRun following(String id) throws CommandFailure {
        ReloadRun run = call.find(id).run();
        ReloadPlan.Origin origin = run.plan().origin();
        if (!session.mayFollow(run.plan(), where.address != null)) {
            boolean sameCluster = connection().site(now.snapshot()).isSameCluster(origin.site());
            String why =
                    "This run was on %s at %s, in the namespace %s. %s"
                            .formatted(
                                    origin.connection(),
                                    Journal.Where.of(run.plan()).placeBesideName(),
                                    origin.namespace().label(),
                                    sameCluster
                                            ? "Connect as it did."
                                            : "This connection leads to another cluster.");
            throw new CommandFailure(
                    new Refusal(Refusal.Code.OTHER_CLUSTER, why),
                    adviceToReach(origin.namespace()));
        }
        if (run.verdict().isEmpty()) {
            throw new CommandFailure(
                    CommandFailure.Code.STILL_RUNNING,
                    "Another Reseat is still carrying this run out. Wait for its verdict.");
        }
        if (!run.plan().mounts().isEmpty()
                && (run.plan().choice().nodeByNode()
                        || now.snapshot().traits().byVersion().nodesTakeTurns())) {
            awaitNodes();
        }
        CheckedRun checked = CheckedRun.of(session, run, false);
        now = checked.now();
        return checked;
    }

    private String adviceToReach(Namespace namespace) {
        if (call.practice().isPresent()) {
            return "A practice cluster ends with its command.";
        }
        if (namespace.equals(cluster().namespace())) {
            return "";
        }
        return "Use: --namespace " + call.quoted(ShellCommand.word(namespace));
    }

    /// Prints the steps for the mounts that need more than a reload of what is due. Blocks.
    ///
    /// @return false if there are none
    boolean printAdviceBeyondDue() {
        return NextCommands.printAll(
                call,
                where,
                session,
                now,
                advice ->
                        !advice.mounts().isEmpty()
                                && advice.leadsOn()
                                && advice.steps()
                                        .recommended()
                                        .filter(o -> o.kind() == NextStep.Kind.DUE)
                                        .isEmpty());
    }

    /// Ends a command that has nothing to do.
    int nothing(String why) {
        out.say(leavesConcerns ? Tone.WARNING : Tone.GOOD, why);
        out.document().putNull("plan");
        return out.end(PLAN, leavesConcerns ? ExitCode.ATTENTION : ExitCode.DONE);
    }

    int make(ReloadChoice choice) throws CommandFailure {
        return make(choice, SecretValues.NONE, () -> {});
    }

    /// Returns the exit code.
    int make(ReloadChoice choice, SecretValues secrets, Preparation preparation)
            throws CommandFailure {
        Reviewed reviewed = review(choice);
        if (options.dryRun) {
            out.say("Dry run: nothing was sent.");
            return out.end(PLAN, covers(reviewed.plan()) ? ExitCode.DONE : ExitCode.ATTENTION);
        }
        return end(send(choice, reviewed, secrets, preparation));
    }

    /// Takes a next step with the token of this command, after showing its plan and asking.
    private ReloadRun follow(ReloadChoice step) throws CommandFailure {
        ChangeWorkflow next =
                new ChangeWorkflow(call, where, options.asking(), session, session.readForPlan());
        Progress progress =
                next.send(step, next.review(step), SecretValues.NONE, () -> {}).progress();
        out.note(progress.notRecorded());
        RunText.print(progress.run(), true, next.now.snapshot().catalog().known(), out);
        RunText.printUnchecked(progress.run(), out);
        return progress.run();
    }

    /// Shows the plan of a choice, and refuses it if no answer could allow it.
    private Reviewed review(ReloadChoice choice) throws CommandFailure {
        if (session.spreads(choice)) {
            awaitNodes();
        }
        ReloadPlan plan = session.plan(choice);
        PlanText.print(plan, options.dryRun, out);
        boolean causeStays =
                plan.fails() && session.findings(plan).stream().anyMatch(Finding::fails);
        if (causeStays && !options.accepted.contains(Check.Code.FAILS_ON_NODE.name())) {
            printAdvice(plan);
        }
        if (plan.says(Check.Code.FILE_REPLACED)
                && !options.accepted.contains(Check.Code.FILE_REPLACED.name())) {
            Set<MountPath> planned =
                    plan.mounts().stream().map(PlannedMount::path).collect(Collectors.toSet());
            NextCommands.printAll(
                    call,
                    where,
                    session,
                    now,
                    advice -> !Collections.disjoint(advice.mounts(), planned));
        } else if (!options.accepted.contains(Check.Code.NEIGHBOR_CANNOT_START.name())) {
            session.along(now, plan)
                    .ifPresent(move -> new OtherPlan(call, options, rehearse, now).print(move));
        }
        review(plan);
        boolean rehearses = rehearse && rehearsable(plan);
        Optional<HistoryCheck> unclear = session.rehearsalCannotBegin(plan);
        if (rehearses && unclear.isPresent()) {
            skipRehearsal(unclear.get());
            rehearses = false;
        }
        if (rehearses) {
            // It holds for every rehearsal, but is likely only on other storage than raft.
            Tone tone = now.snapshot().raft().known().isPresent() ? Tone.PLAIN : Tone.WARNING;
            session.rehearsalRisk().ifPresent(risk -> out.say(tone, risk));
        }
        return new Reviewed(plan, rehearses);
    }

    /// Asks, rehearses, and follows the run to its end.
    private Ended send(
            ReloadChoice choice, Reviewed reviewed, SecretValues secrets, Preparation preparation)
            throws CommandFailure {
        ReloadPlan plan = reviewed.plan();
        String name = confirm(plan);
        preparation.run();
        if (reviewed.rehearses()) {
            plan = rehearse(plan, name);
        } else if (!options.yes) {
            // The question may have been open for minutes.
            session.readForPlan();
        }
        Approval approval = options.of(plan, name);
        AtomicBoolean toAnnounce = new AtomicBoolean(plan.says(Check.Code.TRIED_FIRST));
        RunProgress progress = new RunProgress(out);
        Runnable suspendable =
                cluster().logsAllowed() ? call.signals().whileReadingLogs() : () -> {};
        StartResult.Begun begun;
        List<ReloadEvent> events;
        try {
            begun =
                    switch (session.apply(
                            options.yes ? approval.unreviewed() : approval,
                            secrets,
                            progress::add,
                            () -> beginTrial(toAnnounce),
                            call.signals()::beginChange)) {
                        case Refusal refusal -> {
                            boolean newRisk = refusal.code() == Refusal.Code.RISK_NOT_ACCEPTED;
                            ReloadPlan refused = newRisk ? session.plan(choice) : plan;
                            refused = session.despiteTrial(refused).orElse(refused);
                            printOpenTrial(refused, approval.plan());
                            throw refused(refusal, refused);
                        }
                        case StartResult.Begun started -> started;
                    };
            call.signals().follow(begun);
            printOpenTrial(begun.progress().run().plan(), approval.plan());
            events = progress.follow(begun);
        } finally {
            suspendable.run();
        }
        return new Ended(begun.progress(), events);
    }

    private boolean beginTrial(AtomicBoolean toAnnounce) {
        boolean wanted = call.signals().beginChange();
        if (wanted && toAnnounce.getAndSet(false)) {
            out.say("Trying the build first…");
        }
        return wanted;
    }

    /// Prints what a trial has left open, which the reviewed plan couldn't know.
    private void printOpenTrial(ReloadPlan tried, ReloadPlan reviewed) {
        PlanText.rehearsed(
                tried.checks().stream()
                        .filter(c ->
                                c.code() == Check.Code.TRIAL_OPEN && !reviewed.checks().contains(c))
                        .toList(),
                out);
    }

    /// Prints the steps after the failed run that a blocked plan was to repair, so that `--accept` isn't the only advice.
    private void printAdvice(ReloadPlan repair) throws CommandFailure {
        Optional<String> id = session.repairedRun(repair);
        if (id.isPresent()) {
            ReloadRun found = call.find(id.get()).run();
            ReloadRun failed = session.overtaking(session.series(found)).orElse(found);
            if (failed.verdict().isPresent() && connection().reaches(failed.plan())) {
                NextCommands.of(
                                call,
                                where,
                                options,
                                session,
                                CheckedRun.of(session, failed, false))
                        .print(false);
            }
        }
    }

    private boolean covers(ReloadPlan plan) {
        return plan.leftOut().isEmpty() && !leavesConcerns;
    }

    /// Refuses a plan before the user is asked, if the answer couldn't change that.
    private void review(ReloadPlan plan) throws CommandFailure {
        describe(plan);
        Optional<Refusal> refusal =
                session.objection(options.of(plan, session.connection().name()));
        if (refusal.isPresent()) {
            throw refused(refusal.get(), plan);
        }
    }

    private void describe(ReloadPlan plan) {
        if (out.json()) {
            out.document().set("plan", PlanExport.of(plan));
            out.document()
                    .put("confirm", session.needsName(plan) ? session.connection().name() : null);
            unaccepted(plan).keySet().forEach(out.document().putArray("accept")::add);
        }
    }

    /// Returns the sentences of the risks that the options don't accept, by their codes.
    private Map<String, String> unaccepted(ReloadPlan plan) {
        Map<String, String> risks = new LinkedHashMap<>();
        Approval.risks(plan)
                .forEach(c -> risks.merge(c.code().name(), c.text(), (a, b) -> a + " " + b));
        session.historyChecks(plan)
                .forEach(d -> risks.merge(d.code().name(), d.text(), (a, b) -> a + " " + b));
        options.accepted.forEach(risks::remove);
        return risks;
    }

    private CommandFailure refused(Refusal refusal, ReloadPlan plan) {
        describe(plan);
        Map<String, String> risks = unaccepted(plan);
        return switch (refusal.code()) {
            case RISK_NOT_ACCEPTED -> risksNotAccepted(refusal, risks);
            case NAME_MISSING ->
                    new CommandFailure(
                            refusal,
                            options.yes
                                    ? "Add: --confirm " + call.quoted(session.connection().name())
                                    : "");
            default -> new CommandFailure(refusal, "");
        };
    }

    private CommandFailure risksNotAccepted(Refusal refusal, Map<String, String> risks) {
        String why = refusal.why();
        String advice = "";
        if (!risks.isEmpty()) {
            why = String.join(" ", risks.values());
            advice = "To go on anyway, add: --accept " + String.join(" --accept ", risks.keySet());
        }
        String trust = call.trustOptions(session.connection());
        if (risks.containsKey(Check.Code.UNSEEN_NODES.name()) && !trust.isEmpty()) {
            advice = "Add " + trust + " to check the nodes. " + advice;
        }
        boolean registers = risks.containsKey(HistoryCheck.Code.VARIABLES_DROPPED.name());
        String outcome = registers ? "Nothing was registered. " : "Nothing was reloaded. ";
        return new CommandFailure(new Refusal(refusal.code(), outcome + why), advice);
    }

    /// Returns false if the plan starts no new version.
    private boolean rehearsable(ReloadPlan plan) throws CommandFailure {
        if (PluginChange.of(plan).isEmpty()) {
            out.note("No mount gets a new binary, so there is nothing to rehearse.");
            return false;
        }
        if (!session.mayRehearse(plan) && session.rehearsalCannotBegin(plan).isEmpty()) {
            String why =
                    plan.checks().stream()
                            .filter(c -> c.code() == Check.Code.NO_REHEARSAL)
                            .map(Check::text)
                            .findFirst()
                            .orElse(
                                    "Your token may not create the temporary mount of a rehearsal, or its rights can’t be read.");
            throw new CommandFailure(
                    CommandFailure.Code.NO_REHEARSAL, why + " Nothing was reloaded.");
        }
        return true;
    }

    /// Goes on without a rehearsal that would try nothing, if the options accept that. A dry run only names the option.
    private void skipRehearsal(HistoryCheck unclear) throws CommandFailure {
        // The next commands would be refused for the same reason.
        rehearse = false;
        String code = unclear.code().name();
        if (options.accepted.contains(code)) {
            return;
        }
        out.document().putArray("accept").add(code);
        if (!options.dryRun) {
            throw risksNotAccepted(
                    new Refusal(Refusal.Code.RISK_NOT_ACCEPTED, unclear.text()),
                    Map.of(code, unclear.text()));
        }
        out.note("Without a rehearsal, this plan needs: --accept " + code);
    }

    /// Returns the connection's name as the user gave it. May be empty.
    private String confirm(ReloadPlan plan) throws CommandFailure {
        String own = session.connection().name();
        String name = Objects.requireNonNullElse(options.name, "");
        Optional<Refusal> misnamed = session.objectionToName(name);
        if (misnamed.isPresent()) {
            throw new CommandFailure(misnamed.get(), "");
        }
        if (!options.yes) {
            boolean named = session.needsName(plan);
            CommandEnvironment.Keyboard keys =
                    call.environment().keyboard().orElseThrow(() -> noTerminal(named, own));
            PlanText.repeatRisks(plan, out);
            boolean byName = named && name.isEmpty();
            String question =
                    byName
                            ? "This is production. Type " + Output.harmless(own) + " to go on: "
                            : "Go on? [y/N] ";
            String answer = keys.line(question).orElse("").strip();
            if (byName ? answer.isEmpty() : !answer.matches("(?i)y|yes")) {
                throw new CommandFailure(
                        new Refusal(
                                Refusal.Code.WITHDRAWN, "Nothing was sent, because you canceled."),
                        "");
            }
            name = byName ? answer : name;
        }
        Optional<Refusal> refusal = session.objection(options.of(plan, name));
        if (refusal.isPresent()) {
            throw refused(refusal.get(), plan);
        }
        return name;
    }

    private CommandFailure noTerminal(boolean needsName, String name) {
        String options = "--yes" + (needsName ? " --confirm " + call.quoted(name) : "");
        return new CommandFailure(
                CommandFailure.Code.NOT_CONFIRMED,
                "Nothing was sent, because there is no terminal to ask on. Add: " + options);
    }

    /// Returns the plan with the result, if that allows it.
    private ReloadPlan rehearse(ReloadPlan plan, String name) throws CommandFailure {
        if (!call.signals().beginChange()) {
            throw new CommandFailure(
                    CommandFailure.Code.INTERRUPTED, "Interrupted. No reload was sent.");
        }
        out.say("Rehearsing at a temporary mount…");
        AtomicReference<RehearsedVersions> last =
                new AtomicReference<>(RehearsedVersions.begun(plan));
        Optional<Refusal> refusal = session.rehearse(options.of(plan, name), last::set);
        if (refusal.isPresent()) {
            throw refused(refusal.get(), plan);
        }
        out.note(last.get().result().left());

        session.read();
        ReloadPlan after = session.plan(plan.choice());
        // Without a result, the comparison of sums is the check that is left.
        PlanText.rehearsed(
                after.checks().stream()
                        .filter(c ->
                                !plan.checks().contains(c)
                                        || (c.code() == Check.Code.NEEDS_NEW_FILE
                                                && after.says(Check.Code.START_UNKNOWN)))
                        .toList(),
                out);
        review(after);
        Optional<Refusal> changed = Session.objectionAfterRehearsal(plan, after);
        if (changed.isPresent()) {
            throw refused(changed.get(), after);
        }
        return after;
    }

    private int end(Ended ended) {
        Progress progress = ended.progress();
        ReloadRun run = progress.run();
        boolean done = CheckedRun.done(run);
        out.note(progress.notRecorded());
        RunText.print(run, true, now.snapshot().catalog().known(), out);
        List<ReloadEvent> all = new ArrayList<>(ended.events());
        out.document().remove(List.of("accept", "confirm"));
        out.document().putArray("next");
        CheckedRun after =
                CheckedRun.needed(session, run) ? CheckedRun.of(session, run, true) : null;
        if (after != null) {
            all.addAll(after.check());
            after.run()
                    .outage()
                    .filter(_ -> run.outage().isEmpty())
                    .ifPresent(outage -> out.say(Tone.BAD, EventText.outage(outage) + "."));
            after.run()
                    .checkedAgain()
                    .ifPresent(check -> out.say(EventText.of(check, after.run()) + "."));
            if (after.run().reportedErrors() > run.reportedErrors()) {
                RunText.printMessages(after.run(), now.snapshot().catalog().known(), out);
            }
            NextCommands.of(call, where, options, session, after)
                    .asking(rehearse, askedPace)
                    .print(done);
        }
        RunText.printUnchecked(run, out);
        boolean saved =
                ReportSaver.deliver(call, new Journal.Stored(run.plan(), all), options.report);
        if (after != null) {
            new LastToken(call, session, now.snapshot().token(), this::follow).keep(after);
        }
        if (!done || !covers(run.plan())) {
            return out.end(ReportSaver.FORMAT, ExitCode.ATTENTION);
        }
        boolean recorded = saved && progress.notRecorded().isEmpty();
        return out.end(ReportSaver.FORMAT, recorded ? ExitCode.DONE : ExitCode.STUCK);
    }
}
