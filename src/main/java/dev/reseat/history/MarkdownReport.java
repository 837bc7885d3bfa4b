package dev.reseat.history;

import static dev.reseat.history.MarkdownText.address;
import static dev.reseat.history.MarkdownText.words;
import static dev.reseat.history.RunReports.why;

import dev.reseat.reload.Check;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunName;
import dev.reseat.reload.ScopeText;
import dev.reseat.reload.Step;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ErrorSources;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.ProgramName;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Capabilities.Right;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renders a page for a change ticket. It has the verdict, every cell with its evidence, and what
/// is not verified. It also says how to find each request in the server's audit log.
final class MarkdownReport {
    private static final String FIND =
            "Where a request has no request ID, find it in its node’s audit log by time and path.";

    private final MarkdownText out = new MarkdownText();
    private final ReloadPlan plan;
    private final ReloadRun run;
    private final ReportedVerdict result;
    private final DateTimeFormatter time;
    private final Map<Integer, Instant> sent = new HashMap<>();

    private MarkdownReport(Journal.Stored stored, ZoneId zone) {
        this.time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx").withZone(zone);
        this.plan = stored.plan();
        this.run = stored.run();
        this.result = ReportedVerdict.of(run);
        for (ReloadEvent e : stored.events()) {
            if (e instanceof ReloadEvent.Intended i) {
                sent.put(i.step(), i.at());
            } else if (e instanceof ReloadEvent.Sent s) {
                sent.put(s.step(), s.at());
            }
        }
    }

    /// @param zone in which times are written, with their offset
    static String of(Journal.Stored stored, ZoneId zone) {
        MarkdownReport report = new MarkdownReport(stored, zone);
        report.top();
        report.continued();
        if (stored.plan().rehearses()) {
            report.rehearsal(stored.events());
            return report.out.toString();
        }
        if (!stored.plan().mounts().isEmpty()) {
            report.unseenRestarts();
            report.notVerified();
            report.cells();
        }
        report.connections(stored.events());
        report.otherMounts();
        report.pendingVersions();
        report.logs(stored.events());
        report.explained();
        report.requests();
        report.participants();
        report.rest();
        return report.out.toString();
    }

    private void top() {
        ReloadPlan.Origin origin = plan.origin();
        boolean reloads = !plan.stepsDown() && !plan.rehearses() && !plan.changesSettings();
        out.heading(1, RunName.title(plan));
        out.paragraph(
                "**"
                        + result.word()
                        + "**: "
                        + words(result.text())
                        + (run.verdict().isPresent()
                                ? ""
                                : " *(The run has no end: this is the state as recorded.)*"));
        run.checkedAgain()
                .ifPresent(c ->
                        out.paragraph(
                                "Checked again at "
                                        + time.format(c.at())
                                        + ": "
                                        + words(EventText.checkedAgain(c, run))
                                        + "."));
        fact("Ticket or note", words(origin.note()));
        ReportedPlugins.of(run).forEach(line -> out.item(words(line)));
        fact("Done by", words(origin.by()));
        out.item("When: " + when());
        Tunnel.Kubernetes pods = Journal.Where.of(plan).kubernetes();
        if (pods == null) {
            out.item(
                    "Connection: " + words(origin.connection()) + ", " + address(origin.address()));
        } else {
            out.item("Connection: " + words(origin.connection()));
            out.item("Kubernetes context: " + words(pods.context()));
            out.item("Kubernetes namespace: " + words(pods.namespace()));
            out.item("StatefulSet: " + words(pods.cluster()));
        }
        fact("SSH bastion", words(origin.bastion()));
        fact("Cluster", words(origin.cluster()));
        out.item("Server: " + words(origin.traits().label()));
        out.item("Namespace: " + words(origin.namespace().label()));
        if (reloads) {
            out.item("Scope: " + words(ScopeText.of(plan)));
        }
        out.item("Run: " + words(plan.id().value()));
    }

    /// A good verdict alone would hide the failure that came before it.
    private void continued() {
        List<EarlierRun> runs = plan.origin().continues();
        if (runs.isEmpty()) {
            return;
        }
        out.heading(2, "Earlier runs that this one continues");
        if (runs.size() == EarlierRun.MOST) {
            out.paragraph(
                    "These are the last %d. If there were more, the report of the first one names them."
                            .formatted(EarlierRun.MOST));
        }
        out.head(List.of("Planned", "Run", "What", "Mounts", "Verdict"));
        for (EarlierRun earlier : runs) {
            out.row(
                    List.of(
                            time.format(earlier.madeAt()),
                            words(earlier.id().value()),
                            words(earlier.name()),
                            words(String.join(", ", earlier.mounts())),
                            "**"
                                    + earlier.word().shown(earlier.detail())
                                    + "**: "
                                    + words(earlier.sentence())));
        }
    }

    /// Names a pod instead of the address that Reseat has invented for it.
    private String shown(NodeAddress node) {
        return plan.origin().kubernetes() == null
                ? node.value()
                : Tunnel.Kubernetes.podAt(node).map(pod -> "pod " + pod).orElse("one of the pods");
    }

    private void fact(String name, String value) {
        if (!value.isEmpty()) {
            out.item(name + ": " + value);
        }
    }

    /// The local time of the first request, and the time until the verdict.
    private String when() {
        Instant begun =
                sent.values().stream().min(Instant::compareTo).orElse(plan.origin().madeAt());
        boolean crashed =
                run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.CRASH).isPresent();
        return time.format(begun)
                + run.endedAt()
                        .filter(end -> !crashed && end.isAfter(begun))
                        .map(end -> ", took " + took(Duration.between(begun, end)))
                        .orElse("");
    }

    private static String took(Duration time) {
        return time.toSeconds() < 120
                ? Math.max(1, time.toSeconds()) + " s"
                : time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }

    /// Lists what was tried where, and what changed on the server for that.
    private void rehearsal(List<ReloadEvent> events) {
        out.heading(2, "Nodes");
        for (ReloadEvent e : events) {
            if (e instanceof ReloadEvent.Tried) {
                out.item(words(EventText.of(e, run)));
            }
        }
        out.heading(2, "Requests");
        for (ReloadEvent e : events) {
            if (e instanceof ReloadEvent.Requested r) {
                out.item(requested(r));
            }
        }
    }

    private void unseenRestarts() {
        List<String> limits = ReportedVerdict.unseenRestarts(run);
        if (!limits.isEmpty()) {
            out.heading(2, "What the server doesn’t show");
            limits.forEach(limit -> out.item(words(limit)));
        }
    }

    private void cells() {
        out.heading(2, "Mounts and nodes");
        out.head(List.of("Mount", "Node", "State", "Before", "After", "Evidence", "Why"));
        run.placedCells().forEach(p -> out.row(row(p)));
    }

    private List<String> row(ReloadRun.Placed placed) {
        Cell c = placed.cell();
        return List.of(
                words(placed.mount().path().value()),
                words(placed.node().name()),
                state(placed),
                words(build(c.before())),
                words(build(c.seen())),
                c.evidence() == 0 ? "" : "event " + c.evidence() + ", " + time.format(c.at()),
                ReportedVerdict.unseenRestart(run, placed) ? "" : words(why(c.state())));
    }

    /// Names what was seen of a mount whose restart wasn't.
    private String state(ReloadRun.Placed placed) {
        if (!(placed.cell().state() instanceof CellState.Unverified)) {
            return placed.cell().state().shown();
        }
        if (!run.confirmed(placed.place())) {
            return "unconfirmed";
        }
        return placed.cell().responds() ? "responds" : "reported";
    }

    /// Formats a build with the start of its sha256, which stands whole above the table. Empty if there is none: OpenBao 2.7.2
    /// reports neither version nor sha256 of a mount that is down.
    private static String build(@Nullable PluginBuild build) {
        return build == null || (build.version() + build.sha256()).isEmpty()
                ? ""
                : build.label() + (build.sha256().isEmpty() ? "" : " (" + build.shortSha() + "…)");
    }

    private void notVerified() {
        Map<String, Integer> reasons = new LinkedHashMap<>();
        run.placedCells()
                .filter(p -> !(p.cell().state() instanceof CellState.Verified))
                .filter(p -> !ReportedVerdict.unseenRestart(run, p))
                .forEach(p -> reasons.merge(p.node().name() + ", " + open(p), 1, Integer::sum));
        List<String> items = new ArrayList<>();
        if (!plan.origin().unlisted().isEmpty()) {
            items.add("Other nodes, if there are any: " + plan.origin().unlisted());
        }
        reasons.forEach((why, count) -> items.add(Plurals.of(count, "mount") + " on " + why));
        Stream.concat(plan.unseenNodeChecks().stream(), run.lasting().stream())
                .filter(check -> !check.onlyRemindsOfRestart())
                .map(Check::text)
                .filter(text -> !result.text().contains(text))
                .forEach(items::add);
        if (!items.isEmpty()) {
            out.heading(2, "Not verified");
            items.forEach(item -> out.item(words(item)));
        }
    }

    private String open(ReloadRun.Placed placed) {
        CellState state = placed.cell().state();
        String why =
                state instanceof CellState.Waiting
                        ? untouched(run.steps().get(run.stepOf(placed.place())))
                        : why(state);
        return state(placed) + (why.isEmpty() ? "" : ": " + why);
    }

    private void connections(List<ReloadEvent> events) {
        ConnectionResults results = ConnectionResults.of(run);
        if (results.all().isEmpty() && results.untold().isEmpty()) {
            return;
        }
        out.heading(2, "Database connections");
        if (!results.all().isEmpty()) {
            Map<ReloadTarget.Connections.Config, String> before = new HashMap<>();
            plan.connections().forEach(c -> before.put(c.config(), c.before()));
            out.head(List.of("Connection", "Node", "State", "Plugin", "Before", "After", "Why"));
            for (ConnectionResults.AtNode at : results.all()) {
                ConnectionResult r = at.result();
                out.row(
                        List.of(
                                words(r.connection().toString()),
                                words(at.node()),
                                r.state().shown(),
                                words(r.plugin()),
                                words(before.getOrDefault(r.connection(), "")),
                                words(r.version()),
                                words(r.words())));
            }
        }
        if (!results.untold().isEmpty()) {
            out.paragraph(
                    "Not all were checked: " + words(String.join(", ", results.untold())) + ".");
        }
        for (ReloadEvent e : events) {
            if (e instanceof ReloadEvent.Requested r) {
                out.paragraph("Opened by " + requested(r));
            }
        }
    }

    private String requested(ReloadEvent.Requested r) {
        return words(r.request() + " to " + shown(r.asked()))
                + ", answered "
                + time.format(r.at())
                + ": "
                + r.expected(plan)
                        .map(status -> "status " + status + ".")
                        .orElseGet(() -> ended(r.answer(), Right.of(r.request())));
    }

    private void otherMounts() {
        Damage damage = Damage.of(run);
        if (!damage.none()) {
            out.heading(2, "Down");
            for (Damage.Place down : damage.places()) {
                String mount = words(down.mount().seenFrom(plan.origin().namespace()));
                String node = words(down.node());
                out.item(mount + " on " + node + part(down.part()) + ": " + words(down.words()));
            }
        }
    }

    private void logs(List<ReloadEvent> events) {
        List<ReloadEvent> lines =
                events.stream()
                        .filter(e ->
                                e instanceof ReloadEvent.Logged
                                        || e instanceof ReloadEvent.LogMissed)
                        .toList();
        if (!lines.isEmpty()) {
            out.heading(2, "From the nodes’ logs");
            lines.forEach(e ->
                    out.item(
                            "Event "
                                    + e.number()
                                    + ", "
                                    + time.format(e.at())
                                    + ": "
                                    + words(EventText.of(e, run))));
        }
    }

    private void pendingVersions() {
        PendingVersions left = PendingVersions.of(run);
        if (!left.none()) {
            out.heading(2, "Left set");
            if (!result.text().contains(left.sentences())) {
                out.paragraph(words(left.sentences()));
            }
            left.entries().forEach(e -> out.item(words(e.mount() + ": " + e.version())));
        }
    }

    private static String part(Damage.Part part) {
        return switch (part) {
            case RELOADED -> "";
            case NOT_REQUESTED -> " (not in a request yet)";
            case NOT_PLANNED -> " (not in this reload)";
        };
    }

    /// Explains the words with which servers reported failures.
    private void explained() {
        record Failure(String words, ProgramName file) {}
        Map<Failure, Set<String>> failures = new LinkedHashMap<>();
        Function<Failure, Set<String>> nodes =
                f -> failures.computeIfAbsent(f, _ -> new TreeSet<>());
        for (var placed : run.placedCells().filter(p -> p.cell().state().bad()).toList()) {
            ProgramName file = ProgramName.ofVersion(placed.mount().plugin(), placed.tried());
            nodes.apply(new Failure(placed.cell().state().detail(), file))
                    .add(placed.node().name());
        }
        for (ReloadEvent.DownMount down : run.otherMounts().down()) {
            nodes.apply(new Failure(down.words(), ProgramName.UNKNOWN)).add(down.node());
        }
        run.reports()
                .errors()
                .forEach(e ->
                        nodes.apply(new Failure(e.words(), ProgramName.UNKNOWN)).add(e.sender()));
        Set<String> causes = new LinkedHashSet<>();
        ErrorSources sources = new ErrorSources(run, Damage.ofCellsAndSurvey(run));
        failures.forEach((failure, at) ->
                PluginErrorGuide.explain(
                                failure.words(),
                                plan.traits().product(),
                                sources.of(failure.words(), at),
                                plan.nodes().getFirst().asked(),
                                failure.file(),
                                PluginErrorGuide.Request.RELOAD)
                        .map(PluginErrorGuide.Advice::sentences)
                        .ifPresent(causes::add));
        if (!causes.isEmpty()) {
            out.heading(2, "Causes and cures");
            causes.forEach(cause -> out.item(words(cause)));
        }
    }

    private static String untouched(StepState step) {
        return step instanceof StepState.Ended && !step.neverLeft()
                ? "its request was refused"
                : "its request was not sent";
    }

    private void requests() {
        if (plan.keepsEntry()) {
            return;
        }
        out.heading(2, "Requests");
        if (plan.steps().stream().anyMatch(this::sentWithoutId)) {
            out.paragraph(FIND);
        }
        plan.checks().stream()
                .filter(check -> check.code() == Check.Code.TRIAL_REQUEST)
                .forEach(check -> out.item("Trial: " + words(check.text())));
        for (Step step : plan.steps()) {
            Instant at = sent.get(step.number());
            StepState state = run.steps().get(step.number());
            out.item(
                    "Step "
                            + (step.number() + 1)
                            + ", "
                            + words(what(step))
                            + ": "
                            + words(step.wire().method() + " " + step.wire().path())
                            + " to "
                            + address(shown(step.asked()))
                            + parameters(step)
                            + (at == null || state.neverLeft()
                                    ? ", not sent" + neverLeft(state) + "."
                                    : ", sent " + time.format(at) + ". " + answer(step, state)));
        }
    }

    /// Says how a reload names its mounts. With `plugin`, the server chooses them.
    private String parameters(Step step) {
        if (!(step instanceof Step.Reload)) {
            return "";
        }
        String scope = plan.choice().scope() == ReloadScope.GLOBAL ? " and `scope` global" : "";
        if (step.byName() && plan.choice().target() instanceof ReloadTarget.OfPlugin plugin) {
            return " with `plugin` " + words(plugin.name()) + scope;
        }
        List<String> paths =
                step.mounts().stream().map(m -> plan.mounts().get(m).path().value()).toList();
        return " with `mounts` " + words(Plurals.some(paths)) + scope;
    }

    private boolean sentWithoutId(Step step) {
        StepState state = run.steps().get(step.number());
        return sent.containsKey(step.number())
                && !state.neverLeft()
                && !(state instanceof StepState.Ended(_, Answer.Done d)
                        && !d.requestId().isEmpty());
    }

    private String what(Step step) {
        return switch (step) {
            case Step.Reload r -> "reload of " + Plurals.of(r.mounts().size(), "mount");
            case Step.SetVersion s -> s.subject(plan) + " to be " + s.change();
            case Step.StepDown _ -> "step down";
            case Step.PinConnections _ -> "move of the pin";
            case Step.MoveConnection c -> c.subject(plan);
            case Step.ChangeCatalog _ -> "change of the catalog";
        };
    }

    private static String neverLeft(StepState state) {
        return state instanceof StepState.Ended(_, Answer.Refused r)
                ? ": " + words(r.words()) + " (" + words(r.proof()) + ")"
                : "";
    }

    private String answer(Step step, StepState state) {
        return switch (state) {
            case StepState.Pending _ -> "";
            case StepState.Out _ -> "No answer was recorded.";
            case StepState.Ended e ->
                    time.format(e.at()) + ": " + ended(e.answer(), Right.of(step.wire()));
        };
    }

    private String ended(Answer answer, Right needed) {
        return switch (answer) {
            case Answer.Done d ->
                    "status "
                            + d.status()
                            + (d.requestId().isEmpty()
                                    ? ""
                                    : ", request_id " + words(d.requestId()))
                            + (d.warnings().isEmpty()
                                    ? ""
                                    : ". Warnings: " + words(String.join("; ", d.warnings())));
            case Answer.Failed f ->
                    "failed with status " + f.status() + ": " + words(f.words()) + ".";
            case Answer.Refused r when r.held() -> words(r.words()) + ".";
            case Answer.Refused r when r.status() == 403 && needed.mayNeedSudo(plan.traits()) ->
                    "refused: %s (your token lacks %s)."
                            .formatted(words(r.words()), words(needed.refusedBy(plan.traits())));
            case Answer.Refused r ->
                    "refused: " + words(r.words()) + " (" + words(r.proof()) + ").";
            case Answer.Lost l -> "lost: " + words(l.why()) + ".";
        };
    }

    private static String rehearsal(Check check) {
        return check.rehearsal() == null
                ? ""
                : " Found by the rehearsal in run " + words(check.rehearsal().value()) + ".";
    }

    private void participants() {
        Optional<ReloadStatus> status = run.status();
        if (status.isEmpty()) {
            return;
        }
        out.heading(2, "Reports by participants");
        if (run.reports().all().isEmpty()) {
            out.paragraph("The server’s IDs don’t name the nodes.");
            participants(status.get(), Map.of());
        }
        for (StepReports reports : run.reports().all()) {
            out.paragraph(
                    words("Step " + (reports.poll().step() + 1) + ": " + reports.summary() + "."));
            participants(reports.status(), reports.senders());
        }
    }

    private void participants(ReloadStatus status, Map<String, Integer> senders) {
        for (ReloadStatus.Report report : status.reports()) {
            Integer node = senders.get(report.participant());
            String name = node == null ? "" : " (" + plan.nodes().get(node).name() + ")";
            out.item(
                    words(report.participant() + name)
                            + ": "
                            + (report.failed() ? words(report.error()) : "success"));
        }
    }

    private void rest() {
        if (!plan.leftOut().isEmpty()) {
            out.heading(2, "Left out");
            plan.leftOut().forEach(l -> out.item(words(l.path().value()) + ": " + words(l.why())));
        }
        if (!plan.interrupted().isEmpty()) {
            out.heading(2, "May also have restarted");
            plan.interrupted().forEach(m -> out.item(words(m.seenFrom(plan.origin().namespace()))));
        }
        if (!plan.checks().isEmpty()) {
            out.heading(2, "Checks before the " + (plan.mounts().isEmpty() ? "change" : "reload"));
            for (Check check : plan.checks()) {
                if (check.code() == Check.Code.TRIAL_REQUEST) {
                    continue;
                }
                String level = check.level().name().toLowerCase(Locale.ROOT);
                out.item(level + ": " + words(check.text()) + rehearsal(check));
            }
        }
    }
}
