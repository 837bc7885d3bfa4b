package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// Looks at the cluster as it is when a run ends, however it ends. Earlier readings can be outdated by then: another node may
/// lead, a mount may have died, or somebody may have set another version.
record FinalCheck(
        Cluster cluster,
        EventRecorder recorder,
        RunClock clock,
        Executor threads,
        DamageSurvey survey) {

    private static final Question.OfNodes NODES = new Question.OfNodes();

    /// The nodes, and the readings that were asked for in the same wave.
    private record Look(Part<List<Node>> listed, Readings readings) {}

    void take(BooleanSupplier watching) {
        ReloadPlan plan = recorder.run().plan();
        ActiveNodeTracker tracker = new ActiveNodeTracker(cluster, recorder, clock);
        Optional<Step> last =
                plan.steps().reversed().stream()
                        .filter(s -> recorder.run().steps().get(s.number()).touched())
                        .findFirst();
        if (last.isEmpty() || plan.mounts().isEmpty() || !watching.getAsBoolean()) {
            if (tracker.follow(threads, watching)) {
                survey.everything();
            }
            return;
        }
        // A step that stops the run has just checked everything.
        boolean surveyed = StopConditions.after(recorder.run(), last.get().number()).isPresent();
        boolean whole = recorder.run().finished() && recorder.run().cells().counts().failed() == 0;
        if (!surveyed && whole && inWaves()) {
            survey.before(last.get());
            inspect(lookAfterEvidence(tracker, watching), watching);
            return;
        }
        boolean changed =
                tracker.catchUp(() -> new Readings(cluster, clock).part(NODES), threads, watching);
        if (changed || (!surveyed && !whole)) {
            survey.everything();
        } else if (!surveyed) {
            survey.before(last.get());
        }
        inspect(look(), watching);
    }

    /// A token with limited uses reads the lead first, because the evidence may take its last use.
    private boolean inWaves() {
        return !recorder.run().plan().says(Check.Code.TOKEN_USES_LIMITED);
    }

    /// The evidence counts only if the same node still leads. That reading also serves the inspection.
    private Look lookAfterEvidence(ActiveNodeTracker tracker, BooleanSupplier watching) {
        Look first = look();
        Look look = first.listed().known().isEmpty() ? look() : first;
        if (tracker.isUndisturbed(look.listed())) {
            return look;
        }
        if (tracker.catchUp(look::listed, threads, watching)) {
            survey.everything();
        }
        return look();
    }

    private Look look() {
        ReloadPlan plan = recorder.run().plan();
        if (plan.clusterWide() && !plan.lasting().stream().allMatch(Check::onlyRemindsOfRestart)) {
            // A new active node lists its standbys only a moment later.
            clock.pause(WaitTimes.FOR_STANDBYS);
        }
        Readings readings = new Readings(cluster, clock);
        List<Question<?>> questions = new ArrayList<>(List.of(NODES));
        questions.addAll(new SettingsReader(readings, recorder.run(), threads).questions());
        if (inWaves()) {
            readings.askAhead(questions, threads);
        }
        return new Look(readings.part(NODES), readings);
    }

    private void inspect(Look look, BooleanSupplier watching) {
        Part<List<Node>> listed = look.listed();
        List<Node> nodes = listed.known().orElse(List.of());
        Readings readings = look.readings();
        if (!Preconditions.joined(recorder.run().plan(), nodes).isEmpty()) {
            // A node that returns starts every mount as it is set.
            survey.everything();
            readings = new Readings(cluster, clock);
        }
        SettingsReader.Settings settings =
                new SettingsReader(readings, recorder.run(), threads).read(nodes);
        List<String> unconfirmed = unconfirmed(nodes, isGone(listed) || !settings.complete());
        recorder.record((n, at) -> new ReloadEvent.Inspected(n, at, settings.read(), unconfirmed));
        new OutageCheck(cluster, recorder, clock).take(nodes, watching);
    }

    private static boolean isGone(Part<List<Node>> listed) {
        return listed instanceof Part.Unreadable<List<Node>>(var why)
                && ActiveNodeTracker.isGone(why);
    }

    /// @param gone true if the active node gives no answer, so that nothing is known about any node
    private List<String> unconfirmed(List<Node> nodes, boolean gone) {
        ReloadRun run = recorder.run();
        Set<String> names = new LinkedHashSet<>(UnconfirmedNodes.nodes(run));
        run.nodes().stream()
                .map(PlannedNode::listedName)
                .filter(name -> gone || survey.mute().contains(name))
                .forEach(names::add);
        names.addAll(Preconditions.left(run.plan(), nodes));
        names.addAll(Preconditions.joined(run.plan(), nodes));

        return List.copyOf(names);
    }
}
