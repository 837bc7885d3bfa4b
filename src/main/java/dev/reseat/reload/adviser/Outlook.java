package dev.reseat.reload.adviser;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.NextStart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Answers when the steps of a rule are the ones to recommend, once all steps have been tried out.
record Outlook(Situation s, List<TriedStep> tried) {

    /// Returns true if nothing speaks against a step, and nothing has to come before all steps. A step-down or a restart would start
    /// the version that a move replaces, or a failed image has brought, so they wait for that.
    boolean allows(FollowUp step) {
        return !refused()
                && (!waits() || step.kind() == Kind.MOVE || s.undoneBy(step).isPresent())
                && tried.stream().anyMatch(t -> t.step().equals(step) && t.unopposed());
    }

    /// Returns true if the version works nowhere, if its repair has failed too, or if the user has put the old file back.
    boolean hopeless() {
        return !onlyTainted()
                && ((s.versionWorksNowhere() && !onlyUnsaved())
                        || failedTwice()
                        || needsOldFile()
                        || hasOldFile());
    }

    private boolean hasOldFile() {
        return tried.stream()
                .anyMatch(t -> t.goesBack() && t.unopposed() && s.reachesRestored(t.step()));
    }

    /// Until the new build is hopeless, that way back has an objection.
    private boolean needsOldFile() {
        return tried.stream().anyMatch(t -> t.unopposed() && s.undoneBy(t.step()).isPresent());
    }

    private boolean failedTwice() {
        return (s.outage().isPresent() && s.attempts().any())
                || tried.stream()
                        .anyMatch(t ->
                                t.step().kind() != Kind.GO_BACK
                                        && t.objections().stream()
                                                .anyMatch(Objection.FailedTwice.class::isInstance));
    }

    /// Returns the manual step of a repair if a check has found that a node still can't start its program.
    Optional<String> causeStays() {
        return tried.stream()
                .filter(t -> s.checkedAgain() && t.step().repairs() && t.blocked())
                .flatMap(t -> t.first().steps().stream())
                .filter(manual -> manual.kind() == ManualStep.Kind.REMOVE_CAUSE)
                .map(ManualStep::text)
                .findFirst();
    }

    boolean connectionsDown() {
        return !s.connections().down().isEmpty();
    }

    boolean connectionsUnanswered() {
        return s.hasSeries()
                && s.hasConnections()
                && !connectionsDown()
                && !ConnectionResults.unanswered(s.run()).isEmpty();
    }

    boolean connectionsOpen() {
        return connectionsDown() || connectionsUnanswered();
    }

    /// Returns true also if a check has seen the plugin start. The connection's failure stands until a reload has tried its login.
    boolean needsReopening() {
        return connectionsOpen()
                || s.openHere()
                        .anyMatch(
                                f -> f.ofConnection() && s.now().failuresOf(f.mount()).contains(f));
    }

    /// Returns true if the version is hopeless or still lacks its file, if harm is left that no repair mends, or if the user has begun to go back.
    boolean needsWayBack() {
        boolean unrepaired =
                connectionsUnanswered()
                        || (down() && !onlyRestartedElsewhere())
                        || (held() && leftSet());
        return hopeless()
                || causeStays().isPresent()
                || (unrepaired && !connectionsDown())
                || (clear() && s.wentBack());
    }

    /// Returns true if nothing is down, and no objection holds the move.
    boolean clear() {
        return !connectionsOpen() && !down() && !held();
    }

    /// Returns true if the move of connections has worked for one.
    boolean connecting() {
        return clear()
                && s.connections().all().stream()
                        .map(ConnectionResults.AtNode::result)
                        .anyMatch(ConnectionResult::opened);
    }

    /// Returns true if the server has refused the only run, and nothing has changed. That cause has to be removed first.
    private boolean refused() {
        return s.watched().filter(Recommendation::refused).isPresent()
                && !s.scopeRefused()
                && !down()
                && !leftSet()
                && s.series().earlier().isEmpty();
    }

    /// Returns true if no step may be recommended before a check.
    private boolean waits() {
        // The count may be wrong, so a missing report is no reason to go back.
        boolean reportsMissing =
                s.reportsUnconfirmed()
                        && s.run().verdict().orElseThrow().detail() == Verdict.Detail.UNCONFIRMED
                        && !down();
        return reportsMissing || tried.stream().anyMatch(t -> t.holds(Objection.Holds.EVERYTHING));
    }

    /// Returns true if something needs attention, also if no step helps.
    boolean open() {
        if (s.outage().isPresent() || (s.troubled() && s.unread().isPresent())) {
            return true;
        }
        if (RepairRules.resultIsOutdated(s)) {
            return true;
        }
        // Another reading can't end such a failure, so `status` would recommend itself for ever.
        if (s.watched().isEmpty() && !down() && tried.stream().anyMatch(TriedStep::endsAdvice)) {
            return false;
        }
        boolean trouble = !s.damage().none() || connectionsDown() || (leftSet() && s.troubled());
        return !refused() && (trouble || waits() || held() || withheld());
    }

    /// Returns true if a way back that has an objection is all that is left after a bad run.
    private boolean withheld() {
        return s.troubled() && tried.stream().anyMatch(t -> t.offered() && !t.unopposed());
    }

    private boolean down() {
        return s.damage().places().stream().anyMatch(p -> !Probe.Down.tainted(p.words()));
    }

    /// Returns true if only the standbys' restart has taken mounts down, in other namespaces. A way back would restart them again,
    /// and mend nothing.
    private boolean onlyRestartedElsewhere() {
        return s.damage().mounts().stream().noneMatch(m -> m.namespace().equals(s.here()))
                && s.lastRun()
                        .filter(run -> new RunFailures(run, s.damage()).suspectsRestart())
                        .isPresent();
    }

    private boolean held() {
        return tried.stream().anyMatch(t -> t.holds(Objection.Holds.THE_MOVE));
    }

    /// Returns true if a mount is set to a version that it doesn't run, which its next restart would start.
    private boolean leftSet() {
        boolean seen =
                s.watched().stream()
                        .flatMap(run -> PendingVersions.of(run).entries().stream())
                        .anyMatch(PendingVersions.Entry::pending);
        return seen || (s.hasSeries() && isOnlySetSomewhere());
    }

    private boolean isOnlySetSomewhere() {
        Map<MountLocation, String> set = new HashMap<>();
        s.mounts()
                .forEach(a ->
                        set.put(
                                a.location(),
                                a.next() instanceof NextStart.NoRow gone ? gone.version() : ""));
        return s.mounts().stream().anyMatch(Assessed::due)
                || s.now().snapshot().external().rows().stream()
                        .anyMatch(row ->
                                !List.of("", row.running().version())
                                        .contains(set.getOrDefault(row.mount(), "")));
    }

    /// Returns true if the mounts have started, and only can't save. They can't with the earlier version either.
    private boolean onlyUnsaved() {
        List<FollowUp> steps =
                tried.stream()
                        .filter(TriedStep::unopposed)
                        .map(TriedStep::step)
                        .filter(step -> !ConnectionRules.proposed(step, s))
                        .toList();
        return steps.stream().anyMatch(step -> step.kind() == Kind.STEP_DOWN)
                && steps.stream().noneMatch(FollowUp::repairs);
    }

    /// Returns true if only tainted mounts are down. They say nothing about the version, and going back doesn't repair them.
    private boolean onlyTainted() {
        return !s.damage().none()
                && !down()
                && s.lastRun().filter(run -> run.cells().counts().failed() > 0).isEmpty();
    }
}
