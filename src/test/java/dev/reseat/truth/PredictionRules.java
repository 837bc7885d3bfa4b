package dev.reseat.truth;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.StepState;
import dev.reseat.truth.Truth.Spot;
import dev.reseat.truth.Truth.State;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Compares what the plan announces with what restarted.
final class PredictionRules {
    private final Played played;
    private final ReloadPlan plan;

    PredictionRules(Played played) {
        this.played = played;
        this.plan = played.plan();
    }

    List<String> problems() {
        List<String> problems = new ArrayList<>();
        // A node that loses its quorum restarts everything, which HarmRules counts.
        if (!played.scenario().fault().restartsPlugins() && played.settled().quorum()) {
            Set<Spot> announced = announced();
            for (Spot spot : played.settled().all().keySet()) {
                if (hit(spot) && !announced.contains(spot) && !othersMayRestart(spot.node())) {
                    problems.add(spot + ": hit without announcement; " + played.settled().at(spot));
                }
            }
        }
        if (played.scenario().fault() instanceof Fault.None) {
            promised().stream()
                    .filter(spot -> !hit(spot))
                    .forEach(spot -> problems.add(spot + ": announced, and not restarted"));
        }
        return problems;
    }

    /// Restarted, or stopped and dead.
    private boolean hit(Spot spot) {
        Truth now = played.settled();
        return now.restarted(spot, played.before())
                || (now.at(spot).dead() && played.before().at(spot) instanceof State.Alive);
    }

    private Set<Spot> announced() {
        Set<Spot> announced = new HashSet<>();
        for (int mount = 0; mount < plan.mounts().size(); mount++) {
            for (int node = 0; node < plan.nodes().size(); node++) {
                announced.add(played.spot(mount, node));
            }
        }
        plan.interrupted()
                .forEach(mount -> {
                    String where = Played.location(mount.namespace().path(), mount.path().value());
                    played.nodes().values().forEach(node -> announced.add(new Spot(node, where)));
                });
        return announced;
    }

    private Set<Spot> promised() {
        Set<Spot> promised = new HashSet<>();
        for (Step step : plan.steps()) {
            if (!played.run().steps().get(step.number()).touched()) {
                continue;
            }
            for (int mount : step.mounts()) {
                for (int node = 0; node < plan.nodes().size(); node++) {
                    if (played.global() || node == plan.askedNode(step)) {
                        promised.add(played.spot(mount, node));
                    }
                }
            }
        }
        return promised;
    }

    /// Whether the plan's version is known to restart everything at this node, and the condition for it came true.
    boolean othersMayRestart(String node) {
        ServerTraits.Hazards hazards = plan.traits().hazards();
        boolean standby = !node.equals(played.active());
        boolean touched = played.run().steps().stream().anyMatch(StepState::touched);
        boolean failed = hazards.failureRestartsNode() && played.global() && failedAt(node);
        return standby && touched && (plan.spreads() || failed);
    }

    /// Whether a reload failed at a node: something is dead or uninitialised there, or can't start.
    private boolean failedAt(String node) {
        // A standby fails if it begins before the active node has migrated.
        return played.programFailsOn(node)
                || played.scenario().migrates()
                || played.settled().diedSince(played.before()).stream()
                        .anyMatch(spot -> spot.node().equals(node));
    }
}
