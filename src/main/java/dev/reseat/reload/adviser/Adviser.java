package dev.reseat.reload.adviser;

import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Gives the next steps for a run's page, a mount's details and the commands. Rules propose steps, the planner tries each out, and
/// the first without an objection is recommended. Pure.
public final class Adviser {
    /// The priority of all advice. A rule's steps are always offered, and recommended only if its condition holds.
    private static final List<Rule> RULES =
            List.of(
                    Rule.always(RepairRules::stepDown),
                    Rule.always(StateRules::toReplacement),
                    Rule.always(ConnectionRules::toReplacement),
                    Rule.always(RepairRules::reload),
                    new Rule(ConnectionRules::retry, Outlook::connectionsUnanswered),
                    new Rule(ConnectionRules::reopen, Outlook::needsReopening),
                    new Rule(ConnectionRules::back, Outlook::connectionsOpen),
                    new Rule(MoveRules::halfDone, Outlook::clear),
                    new Rule(MoveRules::back, Outlook::needsWayBack),
                    new Rule(StateRules::otherVersion, Outlook::needsWayBack),
                    new Rule(ConnectionRules::halfDone, Outlook::connecting),
                    new Rule(StateRules::due, Outlook::clear),
                    new Rule(RepairRules::finish, Outlook::clear));

    private record Proposal(FollowUp step, Predicate<Outlook> condition) {}

    private Adviser() {}

    /// Lists what can follow the last run of a series, which has just ended or been checked. Takes as long as the plans do.
    ///
    /// @param now the cluster as read since, with the memory
    public static NextSteps advise(
            Assessment now, RunSeries series, PastRuns past, StepPlanner planner) {
        if (series.last().verdict().isEmpty()) {
            return NextSteps.NONE;
        }
        Optional<ReloadRun> later = past.overtaking(series);
        if (later.isPresent()) {
            return NextSteps.overtakenBy(later.get());
        }
        if (Recommendation.checksFirst(series.last(), true)) {
            return NextSteps.CHECK_FIRST;
        }
        return advise(Situation.after(series, now, past), planner);
    }

    /// Lists the steps for some mounts, by a reading of the cluster.
    ///
    /// @param mounts those that need attention
    /// @param series the runs that have left them so, or that are unfinished; empty if there are none
    public static MountAdvice advise(
            Assessment now,
            List<Assessed> mounts,
            Optional<RunSeries> series,
            PastRuns past,
            StepPlanner planner) {
        Situation s = Situation.of(now, mounts, series, past);
        List<MountPath> paths = mounts.stream().map(a -> a.mount().path()).toList();
        if (paths.isEmpty()) {
            paths = UnfinishedMove.of(s).map(UnfinishedMove::waiting).orElse(paths);
        }
        return new MountAdvice(
                paths,
                series,
                possible(s),
                advise(s, planner),
                s.outage().map(Outage::stopped).orElse(List.of()));
    }

    /// Selects the mounts of the snapshot's namespace that need advice.
    public static List<Assessed> needingAttention(Assessment now, Collection<MountPath> among) {
        Set<MountLocation> lost =
                now.lostAnswers().map(FailedReload::mount).collect(Collectors.toSet());
        return among.stream()
                .flatMap(path -> now.mount(path).stream())
                .filter(a ->
                        !a.mount().singleton()
                                && !a.mount().path().temporary()
                                && (a.needsAttention() || lost.contains(a.location())))
                .sorted(Comparator.comparing(a -> a.mount().path()))
                .toList();
    }

    /// Lists the steps that the user may ask for by the ID of a run, whether or not they can be sent.
    public static List<FollowUp> possible(Assessment now, RunSeries series) {
        return possible(Situation.after(series, now, PastRuns.NONE));
    }

    /// Leaves out a version from before the series, because `back` must only undo what its run has done.
    private static List<FollowUp> possible(Situation s) {
        List<FollowUp> steps = new ArrayList<>(listed(propose(s), s));
        if (s.hasSeries()) {
            steps.removeAll(StateRules.otherVersion(s));
        }
        return steps;
    }

    private static NextSteps advise(Situation s, StepPlanner planner) {
        List<Proposal> proposals = propose(s);
        List<TriedStep> tried = new Objections(s, planner).tryOut(listed(proposals, s));
        Outlook outlook = new Outlook(s, tried);
        StepList list = new StepList(s, tried);
        return proposals.stream()
                .filter(p -> outlook.allows(p.step()) && p.condition().test(outlook))
                .findFirst()
                .map(best -> list.recommending(best.step()))
                .orElseGet(() -> list.recommendingNone(outlook.open()));
    }

    private static List<Proposal> propose(Situation s) {
        List<Proposal> all = new ArrayList<>();
        for (Rule rule : RULES) {
            rule.steps().apply(s).forEach(step -> all.add(new Proposal(step, rule.condition())));
        }
        return all;
    }

    /// Orders steps as the user sees them below the recommended one: repairs, ways back and the rest, then those for connections.
    private static List<FollowUp> listed(List<Proposal> proposals, Situation s) {
        List<Kind> ofMounts =
                List.of(Kind.MOVE, Kind.GO_BACK, Kind.CONTINUE, Kind.DUE, Kind.FINISH_REPAIR);
        List<Kind> ofConnections = List.of(Kind.CONTINUE, Kind.GO_BACK);
        return proposals.stream()
                .map(Proposal::step)
                .distinct()
                .sorted(
                        Comparator.comparing((FollowUp step) -> ConnectionRules.proposed(step, s))
                                .thenComparing(step -> step instanceof NextStep)
                                .thenComparingInt(step ->
                                        (step instanceof NextStep ? ofMounts : ofConnections)
                                                .indexOf(step.kind())))
                .toList();
    }
}
