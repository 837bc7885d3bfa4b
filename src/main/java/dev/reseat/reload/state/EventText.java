package dev.reseat.reload.state;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Step;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Comparator;
import java.util.List;

/// Describes an event in one line. The window, the tour and the reports use the same text.
public final class EventText {

    private EventText() {}

    /// Tone of an event, for the color of its dot.
    public enum Weight {
        /// Neither good nor bad by itself.
        PLAIN,
        /// Speaks for the reload.
        GOOD,
        /// The user should look at it again.
        NOTABLE,
        /// Speaks against the reload.
        BAD,
        UNKNOWN
    }

    /// Names the result of a step-down, without a period.
    public static String activeNow(String node) {
        return node + " is active now";
    }

    /// Describes the event in one line without a period.
    ///
    /// @param run names the nodes as they were when the event happened
    public static String of(ReloadEvent event, ReloadRun run) {
        ReloadPlan plan = run.plan();
        return switch (event) {
            case ReloadEvent.Intended e -> "Step " + (e.step() + 1) + " saved, not sent yet";
            case ReloadEvent.Sent e -> sent(plan.steps().get(e.step()), plan);
            case ReloadEvent.Answered e ->
                    answer(name(plan.steps().get(e.step()).asked(), plan), e.answer());
            case ReloadEvent.Read e ->
                    where(e, e.place(), run) + " runs " + build(e.build(), run.plan());
            case ReloadEvent.NotRead e ->
                    where(e, e.place(), run) + " couldn’t be read: " + e.why();
            case ReloadEvent.Probed e -> where(e, e.place(), run) + probe(e);
            case ReloadEvent.Tested e -> tested(e, run);
            case ReloadEvent.GivenUp e -> where(e, e.place(), run) + " gave no result: " + e.why();
            case ReloadEvent.Surveyed e -> surveyed(e, plan);
            case ReloadEvent.Reported e -> reported(e, plan);
            case ReloadEvent.TakenOver e ->
                    e.node().isEmpty() ? "No node took over" : e.node() + " is active now";
            case ReloadEvent.CheckedAgain e -> "Checked again: " + checkedAgain(e, run);
            case ReloadEvent.Requesting e -> e.request() + " saved, not sent yet";
            case ReloadEvent.Requested e when e.expected(plan).isPresent() ->
                    e.request()
                            + ": "
                            + name(e.asked(), plan)
                            + " answered "
                            + e.expected(plan).orElseThrow();
            case ReloadEvent.Requested e ->
                    e.request() + ": " + answer(name(e.asked(), plan), e.answer());
            case ReloadEvent.Tried e -> tried(e, plan);
            case ReloadEvent.Listed e ->
                    e.sha256().isEmpty()
                            ? "The catalog has no such entry"
                            : "The catalog has it with sha256 " + e.sha256();
            case ReloadEvent.Inspected e -> inspected(e);
            case ReloadEvent.ConnectionsChecked e -> connections(e);
            case ReloadEvent.Logged e -> logged(e, plan);
            case ReloadEvent.LogMissed e ->
                    NodeLogs.Gap.of(e, plan).at(plan.nodes().get(e.node()).name());
            case ReloadEvent.RaftChecked e ->
                    plan.nodes().get(e.node()).name()
                            + (e.reached() ? " has received" : " hasn’t shown that it has received")
                            + " step "
                            + (e.step() + 1)
                            + (e.index() == 0 ? "" : " · raft index " + e.index());
            case ReloadEvent.Outage e -> outage(e);
            case ReloadEvent.Stopped e -> e.why();
            case ReloadEvent.Closed e ->
                    "Verdict: " + e.verdict().shown() + ". " + e.verdict().sentence();
        };
    }

    /// Names the worst of an outage, without a period.
    public static String outage(ReloadEvent.Outage e) {
        if (e.stopped().isEmpty()) {
            return e.leaderless()
                    ? "The cluster has no active node, and saves nothing"
                    : "No node is known to have stopped";
        }
        String stopped =
                Plurals.some(e.stopped())
                        + (e.stopped().size() == 1
                                ? " has crashed or stopped"
                                : " have crashed or stopped");
        return e.leaderless() ? "The cluster has lost its quorum: " + stopped : stopped;
    }

    private static String reported(ReloadEvent.Reported e, ReloadPlan plan) {
        ReloadEvent.Poll poll = e.poll();
        if (poll == null) {
            return Plurals.of(e.status().reports().size(), "participant")
                    + " reported, "
                    + Plurals.of(e.status().errors(), "error");
        }
        return StepReports.first(plan, poll).after(e.status(), poll).reading();
    }

    private static String logged(ReloadEvent.Logged e, ReloadPlan plan) {
        if (e.says() == ReloadEvent.Says.CORE_RESTART && e.text().isEmpty()) {
            return plan.nodes().get(e.node()).name()
                    + " ends its log, as when it restarts all plugins";
        }
        return plan.nodes().get(e.node()).name()
                + (e.says() == ReloadEvent.Says.CORE_RESTART
                        ? " restarts all plugins, and logs"
                        : " logs")
                + (e.mount() < 0 ? "" : " about " + plan.mounts().get(e.mount()).path())
                + ": "
                + e.text();
    }

    private static String connections(ReloadEvent.ConnectionsChecked e) {
        List<String> results =
                e.results().stream()
                        .sorted(Comparator.comparing(ConnectionResult::state).reversed())
                        .map(r -> r.connection().name() + ": " + r.state().shown())
                        .toList();
        return "%s: connections of %s checked%s%s"
                .formatted(
                        e.node(),
                        e.engine(),
                        results.isEmpty() ? "" : ". " + Plurals.some(results),
                        e.untold().isEmpty() ? "" : ". Not all: " + e.untold());
    }

    private static String inspected(ReloadEvent.Inspected e) {
        String read =
                e.settings().isEmpty()
                        ? "Looked at the nodes again"
                        : "Read again what "
                                + Plurals.of(e.settings().size(), "mount")
                                + (e.settings().size() == 1 ? " is" : " are")
                                + " set to";
        return e.unconfirmed().isEmpty()
                ? read
                : read + ". Not confirmed on " + Plurals.some(e.unconfirmed());
    }

    private static String surveyed(ReloadEvent.Surveyed e, ReloadPlan plan) {
        String looked = Plurals.of(e.looked(), "probe") + " of other mounts";
        String found =
                e.looked() == 0
                        ? ""
                        : e.down().isEmpty()
                                ? ": none is down"
                                : ". Down: " + places(e.down(), plan);
        return looked + found + (e.untold().isEmpty() ? "" : ". " + Plurals.some(e.untold()));
    }

    private static String sent(Step step, ReloadPlan plan) {
        String to = " sent to " + name(step.asked(), plan);
        return switch (step) {
            case Step.Reload r ->
                    "Reload of "
                            + (r.mounts().size() == 1
                                    ? plan.mounts().get(r.mounts().getFirst()).path().value()
                                    : Plurals.of(r.mounts().size(), "mount"))
                            + to
                            + (plan.choice().scope() == ReloadScope.GLOBAL
                                    ? ", for all nodes"
                                    : "");
            case Step.SetVersion s ->
                    "Request for " + s.subject(plan) + " to be " + s.change() + to;
            case Step.StepDown _ -> "Step-down" + to;
            case Step.PinConnections _ -> "Move of the pin" + to;
            case Step.ChangeCatalog _ -> "Change of the catalog" + to;
            case Step.MoveConnection c -> "Move of " + c.subject(plan) + to;
        };
    }

    /// Describes a check after the verdict, without a period.
    public static String checkedAgain(ReloadEvent.CheckedAgain e, ReloadRun run) {
        String down = checkResult(e, run);
        return e.untold().isEmpty() ? down : down + ". Couldn’t check " + Plurals.some(e.untold());
    }

    private static String checkResult(ReloadEvent.CheckedAgain e, ReloadRun run) {
        if (!e.down().isEmpty()) {
            return "down: " + places(e.down(), run.plan());
        }
        if (!e.impaired().isEmpty()) {
            return Plurals.some(e.impaired());
        }
        if (e.looked() == 0 && e.untold().isEmpty()) {
            return "there was nothing to check";
        }
        if (run.plan().changesSettings()) {
            return "only the settings of connections were asked for";
        }
        if (e.allWell()) {
            return "everything answers";
        }
        return e.looked() == 0 ? "no mount could be checked" : "nothing is known to be down";
    }

    private static String places(List<ReloadEvent.DownMount> down, ReloadPlan plan) {
        return Plurals.some(
                down.stream()
                        .map(d -> d.mount().seenFrom(plan.origin().namespace()) + " on " + d.node())
                        .toList());
    }

    private static String name(NodeAddress asked, ReloadPlan plan) {
        return plan.nodes().stream()
                .filter(n -> n.asked().equals(asked))
                .map(PlannedNode::receiver)
                .findFirst()
                .orElse(asked.value());
    }

    private static String answer(String from, Answer answer) {
        return switch (answer) {
            case Answer.Done d ->
                    from
                            + " answered "
                            + d.status()
                            + (d.requestId().isEmpty() ? "" : " · request_id " + d.requestId());
            case Answer.Failed f -> from + " answered " + f.status() + ": " + f.words();
            case Answer.Refused r when r.held() ->
                    from + " answered " + r.status() + ": " + r.words();
            case Answer.Refused r ->
                    "%s refused%s: %s"
                            .formatted(
                                    from, r.status() == 0 ? "" : " with " + r.status(), r.words());
            case Answer.Lost l -> "The answer of " + from + " was lost: " + l.why();
        };
    }

    private static String tried(ReloadEvent.Tried e, ReloadPlan plan) {
        // Eclipse's compiler writes invalid bytecode if this variable is inlined
        String result =
                switch (e.result()) {
                    case Probe.Serves _, Probe.CannotSave _ -> " starts it";
                    case Probe.Down d -> " can’t start it: " + d.words();
                    case Probe.CannotTell c -> " wasn’t tried: " + c.why();
                };
        return plan.nodes().get(e.node()).name() + result;
    }

    private static String probe(ReloadEvent.Probed e) {
        return switch (e.probe()) {
            case Probe.CannotSave _ -> " responds, but can’t save anything";
            case Probe.Serves _ -> " responds (" + e.tookMillis() + " ms)";
            case Probe.Down d when d.silent() -> " is down: " + d.words();
            case Probe.Down d -> " is down, probe " + d.status() + ": " + d.words();
            case Probe.CannotTell c -> " couldn’t be probed: " + c.why();
        };
    }

    private static String tested(ReloadEvent.Tested e, ReloadRun run) {
        return run.nodes(e.number()).get(e.place().node()).name()
                + ": "
                + run.plan().mounts().get(e.place().mount()).testRead()
                + switch (e.result()) {
                    case TestResult.Works _ -> " works (" + e.tookMillis() + " ms)";
                    case TestResult.Fails f -> " fails with " + f.status() + ": " + f.words();
                    case TestResult.Unclear u -> " wasn’t tested: " + u.why();
                };
    }

    private static String where(ReloadEvent event, CellRef place, ReloadRun run) {
        return run.nodes(event.number()).get(place.node()).name()
                + ": "
                + run.plan().mounts().get(place.mount()).path();
    }

    private static String build(PluginBuild build, ReloadPlan plan) {
        if (plan.traits().failed(build)) {
            return build.label() + " without a sha256: the last reload failed";
        }
        return build.label() + (build.sha256().isEmpty() ? "" : " · sha256 " + build.shortSha());
    }

    public static Weight weight(ReloadEvent event, ReloadPlan plan) {
        return switch (event) {
            case ReloadEvent.Intended _, ReloadEvent.Sent _, ReloadEvent.Listed _ -> Weight.PLAIN;
            case ReloadEvent.Answered e -> weight(e.answer());
            case ReloadEvent.Requesting _ -> Weight.PLAIN;
            case ReloadEvent.Requested e ->
                    e.expected(plan).isPresent() ? Weight.PLAIN : weight(e.answer());
            case ReloadEvent.Tried e ->
                    e.result() instanceof Probe.Serves ? Weight.GOOD : weight(e.result());
            case ReloadEvent.Read e -> plan.traits().failed(e.build()) ? Weight.BAD : Weight.PLAIN;
            case ReloadEvent.NotRead _, ReloadEvent.GivenUp _ -> Weight.UNKNOWN;
            case ReloadEvent.Probed e -> weight(e.probe());
            case ReloadEvent.Tested e ->
                    switch (e.result()) {
                        case TestResult.Works _ -> Weight.PLAIN;
                        case TestResult.Fails _ -> Weight.BAD;
                        case TestResult.Unclear _ -> Weight.UNKNOWN;
                    };
            case ReloadEvent.Surveyed e -> e.down().isEmpty() ? Weight.PLAIN : Weight.BAD;
            case ReloadEvent.Reported e -> e.status().errors() > 0 ? Weight.BAD : Weight.PLAIN;
            case ReloadEvent.TakenOver e when e.node().isEmpty() -> Weight.BAD;
            case ReloadEvent.TakenOver _ -> plan.stepsDown() ? Weight.GOOD : Weight.NOTABLE;
            case ReloadEvent.CheckedAgain e when e.allWell() -> Weight.GOOD;
            case ReloadEvent.Outage e -> e.over() ? Weight.PLAIN : Weight.BAD;
            case ReloadEvent.CheckedAgain e ->
                    e.down().isEmpty() && e.impaired().isEmpty() ? Weight.UNKNOWN : Weight.BAD;
            case ReloadEvent.Inspected e ->
                    e.unconfirmed().isEmpty() ? Weight.PLAIN : Weight.UNKNOWN;
            case ReloadEvent.ConnectionsChecked e -> weight(e);
            case ReloadEvent.Logged e ->
                    switch (e.says()) {
                        case RESTART -> Weight.GOOD;
                        case CORE_RESTART, ERROR -> Weight.BAD;
                        case WARNING -> Weight.NOTABLE;
                        case OTHER -> Weight.PLAIN;
                    };
            case ReloadEvent.LogMissed e ->
                    NodeLogs.Gap.of(e, plan).expected() ? Weight.PLAIN : Weight.UNKNOWN;
            case ReloadEvent.RaftChecked e -> e.reached() ? Weight.PLAIN : Weight.UNKNOWN;
            case ReloadEvent.Stopped _ -> Weight.NOTABLE;
            case ReloadEvent.Closed e ->
                    switch (e.verdict().word()) {
                        case VERIFIED, ACCEPTED ->
                                e.verdict().confirmed() ? Weight.GOOD : Weight.NOTABLE;
                        case DISPATCHED -> e.verdict().confirmed() ? Weight.GOOD : Weight.PLAIN;
                        case LOCAL_ONLY, NOTHING_MATCHED, PARTIAL -> Weight.NOTABLE;
                        case FAILED, REFUSED -> Weight.BAD;
                        case UNKNOWN -> Weight.UNKNOWN;
                    };
        };
    }

    private static Weight weight(ReloadEvent.ConnectionsChecked e) {
        if (e.results().stream().anyMatch(ConnectionResult::down)) {
            return Weight.BAD;
        }
        boolean allKnown =
                e.untold().isEmpty() && e.results().stream().noneMatch(ConnectionResult::open);
        return allKnown ? Weight.PLAIN : Weight.UNKNOWN;
    }

    private static Weight weight(Answer answer) {
        return switch (answer) {
            case Answer.Done _ -> Weight.GOOD;
            case Answer.Failed _, Answer.Refused _ -> Weight.BAD;
            case Answer.Lost _ -> Weight.UNKNOWN;
        };
    }

    private static Weight weight(Probe probe) {
        return switch (probe) {
            case Probe.Serves _ -> Weight.PLAIN;
            case Probe.Down _, Probe.CannotSave _ -> Weight.BAD;
            case Probe.CannotTell _ -> Weight.UNKNOWN;
        };
    }
}
