package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.advice.WayBack;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.snapshot.Assessment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives the next steps. Rules propose them, the planner tries each out, and the first without an objection is recommended. Pure.
public final class Adviser {

    /// The priority of all advice. A rule's steps are always offered, and recommended only if its condition holds.
    private static final List<Rule> RULES =
            List.of(
                    Rule.of(MoveRules::back).when(Outlook::hopeless),
                    Rule.of(RepairRules::cannotSave),
                    Rule.of(RepairRules::down),
                    Rule.after(MoveRules::failed),
                    Rule.after(RepairRules::downOnEnterprise),
                    Rule.after(RepairRules::halfStarted),
                    Rule.after(RepairRules::doubted),
                    Rule.of(ConnectionRules::back).when(Outlook::connectionsDown),
                    Rule.of(ConnectionRules::retry).when(Outlook::connectionsUnanswered),
                    Rule.of(ConnectionRules::reopen).when(Outlook::connectionsOpen),
                    Rule.of(MoveRules::back).when(Outlook::unrepaired),
                    Rule.of(ConnectionRules::back).when(Outlook::connectionsUnanswered),
                    Rule.of(MoveRules::halfDone).when(Outlook::clear),
                    Rule.of(MoveRules::back).when(Outlook::givenUp),
                    Rule.of(ConnectionRules::halfDone).when(Outlook::connecting));

    /// Proposes steps for one kind of trouble.
    private record Rule(
            BiFunction<Situation, List<FollowUp>, List<FollowUp>> steps,
            Predicate<Outlook> condition) {

        static Rule of(Function<Situation, List<FollowUp>> steps) {
            return after((situation, _) -> steps.apply(situation));
        }

        /// Creates a rule that also sees the repairs of more urgent ones.
        static Rule after(BiFunction<Situation, List<FollowUp>, List<FollowUp>> steps) {
            return new Rule(steps, _ -> true);
        }

        Rule when(Predicate<Outlook> other) {
            return new Rule(steps, other);
        }
    }

    private record Proposal(FollowUp step, Predicate<Outlook> condition) {}

    private final Situation s;
    private final ManualSteps manualSteps;
    private final Objections objections;
    private final StepPlanner planner;

    private Adviser(Situation s, StepPlanner planner) {
        this.s = s;
        this.planner = planner;
        this.manualSteps = new ManualSteps(s.run(), s.now());
        this.objections = new Objections(s, manualSteps);
    }

    /// Lists what can follow the last run of a series. Takes as long as the plans do.
    ///
    /// @param now the cluster as read since, with the memory
    public static NextSteps advise(Assessment now, RunSeries series, StepPlanner planner) {
        if (series.last().verdict().isEmpty()) {
            return NextSteps.NONE;
        }
        if (Recommendation.checksFirst(series.last(), true)) {
            return NextSteps.CHECK_FIRST;
        }
        return new Adviser(new Situation(now, series), planner).advise();
    }

    /// Lists the steps that make sense after a run, whether or not they can be sent.
    public static List<FollowUp> possible(Assessment now, RunSeries series) {
        Situation s = new Situation(now, series);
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
        List<Kind> ofMounts = List.of(Kind.GO_BACK, Kind.CONTINUE);
        List<Kind> ofConnections = List.of(Kind.CONTINUE, Kind.GO_BACK);
        return proposals.stream()
                .map(Proposal::step)
                .distinct()
                .sorted(
                        Comparator.comparing(
                                        (FollowUp step) -> ConnectionRules.proposed(step, s.run()))
                                .thenComparing(step -> step instanceof NextStep)
                                .thenComparing(step ->
                                        (step instanceof NextStep ? ofMounts : ofConnections)
                                                .indexOf(step.kind())))
                .toList();
    }

    private NextSteps advise() {
        List<Proposal> proposals = propose(s);
        Optional<ReloadEvent.Outage> outage = s.run().outage();
        // Until the nodes are back, only the way back is offered, and without a quorum nothing.
        List<TriedStep> tried =
                listed(proposals, s).stream()
                        .filter(step ->
                                outage.isEmpty()
                                        || (step.kind() == Kind.GO_BACK
                                                && !outage.get().leaderless()))
                        .map(this::tryOut)
                        .toList();
        if (outage.isPresent()) {
            return new NextSteps(
                    new Recommendation.Check(),
                    offers(tried),
                    OutageCure.of(outage.get()),
                    notes(tried).toList());
        }
        return list(recommend(proposals, tried), tried);
    }

    private TriedStep tryOut(FollowUp step) {
        ReloadPlan plan = planner.plan(step);
        List<Objection> against = objections.to(step, plan);
        boolean offered = against.stream().allMatch(Objection::leavesOffer);
        Preparations.Needed first =
                offered
                        ? new Preparations(s, manualSteps, planner).of(step, plan)
                        : Preparations.Needed.NOTHING;
        return new TriedStep(step, against, first, plan.fails());
    }

    private Recommendation recommend(List<Proposal> proposals, List<TriedStep> tried) {
        Outlook outlook = new Outlook(s, tried);
        Set<FollowUp> unopposed =
                tried.stream()
                        .filter(TriedStep::unopposed)
                        .map(TriedStep::step)
                        .collect(Collectors.toSet());
        if (!outlook.refused()) {
            if (outlook.waits()) {
                return new Recommendation.Check();
            }
            for (Proposal proposal : proposals) {
                if (unopposed.contains(proposal.step()) && proposal.condition().test(outlook)) {
                    return new Recommendation.Plan(proposal.step());
                }
            }
        }
        boolean withheld =
                s.troubled() && tried.stream().anyMatch(t -> t.offered() && !t.unopposed());
        boolean open =
                (!outlook.refused() && outlook.open())
                        || withheld
                        || !s.series().downElsewhere(s.now()).isEmpty();
        return open ? new Recommendation.Check() : new Recommendation.Nothing();
    }

    private NextSteps list(Recommendation best, List<TriedStep> tried) {
        boolean checks = best instanceof Recommendation.Check;
        Set<String> notes = new LinkedHashSet<>();
        tried.forEach(t -> t.first().note().ifPresent(notes::add));
        tried.stream()
                .filter(t -> !t.step().repairs())
                .flatMap(TriedStep::notes)
                .forEach(notes::add);
        ReloadRun run = s.run();
        if (!run.reports().suspects().isEmpty()) {
            notes.add(
                    "The report names no node, so check each standby"
                            + (run.plan().reporting().counted()
                                    ? "."
                                    : ", and any replicated cluster."));
        }
        if (s.troubled()
                && tried.stream().noneMatch(t -> t.offered() && t.step().kind() == Kind.GO_BACK)) {
            WayBack.withoutVersion(s.series()).ifPresent(notes::add);
        }
        for (Objection objection : objections.againstRepairs()) {
            if (checks && objection instanceof Objection.FailedTwice) {
                notes.add(
                        "The second attempt had no success either, so find the cause before another reload.");
            } else {
                objection.note().ifPresent(notes::add);
            }
        }

        Set<ManualStep> byHand = obstacles(tried);
        if (checks) {
            tried.stream()
                    .filter(t -> t.offered() && t.holds(Objection.Holds.THE_MOVE))
                    .forEach(t -> byHand.addAll(t.before()));
            manualSteps.connections().ifPresent(byHand::add);
            byHand.addAll(ManualSteps.elsewhere(s.series().downElsewhere(s.now())));
            manualSteps.missedSetting().ifPresent(byHand::add);
            if (run.reports().unconfirmed()) {
                byHand.add(ManualSteps.missingReports());
            }
        } else {
            tried.stream()
                    .flatMap(t -> t.objections().stream())
                    .filter(Objection.HarmsNeighbors.class::isInstance)
                    .forEach(o -> byHand.addAll(o.cure()));
            byHand.forEach(manual -> notes.add(manual.text()));
        }
        List<Offer> offers =
                offers(tried).stream()
                        .sorted(
                                Comparator.comparing(
                                        o -> !best.equals(new Recommendation.Plan(o.step()))))
                        .toList();
        return new NextSteps(
                best, offers, checks ? List.copyOf(byHand) : List.of(), List.copyOf(notes));
    }

    /// Lists the manual steps that replace steps which can't be sent. The rest of a move needs none while a repair is offered.
    private Set<ManualStep> obstacles(List<TriedStep> tried) {
        boolean repairs = tried.stream().anyMatch(t -> t.offered() && t.step().repairs());
        Set<ManualStep> found = new LinkedHashSet<>();
        tried.stream()
                .filter(t -> !t.offered() && !(repairs && t.step().kind() == Kind.CONTINUE))
                .forEach(t -> found.addAll(t.before()));
        manualSteps.tainted().ifPresent(found::add);
        return found;
    }

    private static List<Offer> offers(List<TriedStep> tried) {
        return tried.stream().filter(TriedStep::offered).map(TriedStep::offer).toList();
    }

    private static Stream<String> notes(List<TriedStep> tried) {
        return tried.stream().flatMap(TriedStep::notes).distinct();
    }
}
