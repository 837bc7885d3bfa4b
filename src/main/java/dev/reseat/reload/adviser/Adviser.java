package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.RunSeries;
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
import java.util.stream.Stream;

/// Gives the next steps for a run's page, a mount's details and the commands. Rules propose steps, the planner tries each out, and
/// the first without an objection is recommended. Pure.
public final class Adviser {

    /// The priority of all advice. A rule's steps are always offered, and recommended only if its condition holds.
    private static final List<Rule> RULES =
            List.of(
                    Rule.of(MoveRules::back).inSeries().when(Outlook::hopeless),
                    Rule.of(StateRules::versionLost),
                    Rule.of(RepairRules::cannotSave),
                    Rule.of(RepairRules::down).inSeries(),
                    Rule.after(MoveRules::failed).inSeries(),
                    Rule.after(RepairRules::downOnEnterprise).inSeries(),
                    Rule.after(RepairRules::halfStarted).inSeries(),
                    Rule.of(ConnectionRules::back).inSeries().when(Outlook::connectionsDown),
                    Rule.of(ConnectionRules::retry).inSeries().when(Outlook::connectionsUnanswered),
                    Rule.of(ConnectionRules::reopen).inSeries().when(Outlook::connectionsOpen),
                    Rule.after(StateRules::broken),
                    Rule.after(RepairRules::doubted),
                    Rule.of(MoveRules::back).inSeries().when(Outlook::unrepaired),
                    Rule.of(StateRules::back).when(Outlook::unrepaired),
                    Rule.of(ConnectionRules::back).inSeries().when(Outlook::connectionsUnanswered),
                    Rule.of(MoveRules::halfDone).inSeries().when(Outlook::clear),
                    Rule.of(MoveRules::back).inSeries().when(Outlook::givenUp),
                    Rule.of(ConnectionRules::halfDone).inSeries().when(Outlook::connecting),
                    Rule.after(StateRules::due).when(Outlook::clear));

    private record Proposal(FollowUp step, Predicate<Outlook> condition) {}

    private final Situation s;
    private final StepPlanner planner;
    private final FailedAttempts attempts;
    private final Objections objections;
    private final List<Proposal> proposals;
    private final Optional<Outage> outage;

    private Adviser(Situation s, StepPlanner planner) {
        this.s = s;
        this.planner = planner;
        this.attempts = new FailedAttempts(s.runs());
        this.objections = new Objections(s, attempts, planner);
        this.proposals = propose(s);
        this.outage = Outage.of(s);
    }

    /// Lists what can follow the last run of a series, which has just ended or been checked. Takes as long as the plans do.
    ///
    /// @param now the cluster as read since, with the memory
    public static NextSteps advise(Assessment now, RunSeries series, StepPlanner planner) {
        if (series.last().verdict().isEmpty()) {
            return NextSteps.NONE;
        }
        if (Recommendation.checksFirst(series.last(), true)) {
            return NextSteps.CHECK_FIRST;
        }
        return new Adviser(Situation.after(series, now), planner).advise();
    }

    /// Lists the steps for mounts that need attention, by a reading of the cluster.
    ///
    /// @param series the runs that have left them so; empty if none has
    public static MountAdvice advise(
            Assessment now,
            List<Assessed> mounts,
            Optional<RunSeries> series,
            PastRuns past,
            StepPlanner planner) {
        Adviser adviser = new Adviser(Situation.of(now, mounts, series, past), planner);
        List<MountPath> paths = mounts.stream().map(a -> a.mount().path()).toList();
        return new MountAdvice(
                paths,
                series,
                listed(adviser.proposals, adviser.s),
                adviser.advise(),
                adviser.outage.map(Outage::stopped).orElse(List.of()));
    }

    /// Asks to start nodes that are sealed or stopped.
    public static MountAdvice start(List<String> nodes) {
        return new MountAdvice(
                List.of(),
                Optional.empty(),
                List.of(),
                NextSteps.byHand(List.of(ManualSteps.start(nodes))),
                nodes);
    }

    /// Selects the mounts of the snapshot's namespace that need advice.
    public static List<Assessed> needingAttention(Assessment now, Collection<MountPath> among) {
        Set<MountLocation> lost =
                now.lostAnswers().map(FailedReload::mount).collect(Collectors.toSet());
        return among.stream()
                .flatMap(path -> now.mount(path).stream())
                .filter(a ->
                        !a.mount().singleton()
                                && (a.needsAttention() || lost.contains(a.location())))
                .sorted(Comparator.comparing(a -> a.mount().path()))
                .toList();
    }

    /// Lists the steps that make sense after a run, whether or not they can be sent.
    public static List<FollowUp> possible(Assessment now, RunSeries series) {
        Situation s = Situation.after(series, now);
        return listed(propose(s), s);
    }

    private static List<Proposal> propose(Situation s) {
        List<Proposal> all = new ArrayList<>();
        for (Rule rule : RULES) {
            List<FollowUp> urgent =
                    all.stream()
                            .map(Proposal::step)
                            .filter(step -> step.repairs() || step.kind() == Kind.STEP_DOWN)
                            .toList();
            rule.steps()
                    .apply(s, urgent)
                    .forEach(step -> all.add(new Proposal(step, rule.condition())));
        }
        return all;
    }

    /// Orders steps as the user sees them below the recommended one: repairs, ways back and the rest, then those for connections.
    private static List<FollowUp> listed(List<Proposal> proposals, Situation s) {
        List<Kind> ofMounts = List.of(Kind.GO_BACK, Kind.CONTINUE, Kind.DUE);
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

    private NextSteps advise() {

        List<FollowUp> steps = listed(proposals, s);
        Optional<ManualStep> unread = new ManualSteps(s).unread();
        if (outage.isPresent() && unread.isPresent()) {
            // Without a quorum, no token can be checked and nothing can be read.
            Stream<ManualStep> first = unread.filter(_ -> !outage.get().leaderless()).stream();
            return NextSteps.byHand(Stream.concat(first, outage.get().cure().stream()).toList());
        }
        if (outage.isPresent()) {
            return during(outage.get(), steps);
        }
        if (unread.isPresent()
                && (s.troubled() || steps.stream().anyMatch(step -> step.kind() != Kind.GO_BACK))) {
            return NextSteps.byHand(List.of(unread.get()));
        }
        List<TriedStep> tried = steps.stream().map(this::tryOut).toList();
        StepList list = new StepList(s, tried);
        Outlook outlook = new Outlook(s, tried);
        if (outlook.refused() || outlook.waits()) {
            return list.without(!outlook.refused());
        }
        Set<FollowUp> unopposed =
                tried.stream()
                        .filter(TriedStep::unopposed)
                        .map(TriedStep::step)
                        .collect(Collectors.toSet());
        return proposals.stream()
                .filter(p -> unopposed.contains(p.step()) && p.condition().test(outlook))
                .findFirst()
                .map(best -> list.recommending(best.step()))
                .orElseGet(() -> list.without(outlook.open()));
    }

    /// The nodes come first, unless a build has stopped one twice.
    private NextSteps during(Outage outage, List<FollowUp> steps) {
        List<TriedStep> tried = steps.stream().filter(outage::allows).map(this::tryOut).toList();
        StepList list = new StepList(s, tried);
        Optional<TriedStep> back = tried.stream().filter(TriedStep::unopposed).findFirst();
        return attempts.any() && back.isPresent()
                ? list.givingUp(back.get().step(), outage)
                : list.waitingFor(outage);
    }

    private TriedStep tryOut(FollowUp step) {
        ReloadPlan plan = planner.plan(step);
        List<Objection> against = objections.to(step, plan);
        boolean offered = against.stream().allMatch(Objection::leavesOffer);
        Preparations.Needed first =
                offered ? new Preparations(s, planner).of(step, plan) : Preparations.Needed.NOTHING;
        return new TriedStep(step, against, first, plan.fails());
    }
}
