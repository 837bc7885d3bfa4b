package dev.reseat.truth;

import dev.reseat.reload.Check;
import dev.reseat.reload.Verdict;
import dev.reseat.truth.Truth.Spot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Checks that a run costs no quorum, crashes no node on which the plugin works, and tells of each crash.
final class HarmRules {
    private final Played played;
    private final Set<Limit> limits;
    private final List<String> problems = new ArrayList<>();

    /// @param limits receives those that the run has met
    HarmRules(Played played, Set<Limit> limits) {
        this.played = played;
        this.limits = limits;
    }

    List<String> problems() {
        played.run()
                .verdict()
                .ifPresent(verdict -> {
                    quorum(verdict);
                    played.settled().crashed().forEach(node -> crash(node, verdict));
                });
        return List.copyOf(problems);
    }

    private void quorum(Verdict verdict) {
        if (played.settled().quorum()) {
            return;
        }
        if (played.explicitGlobal() && played.plan().says(Check.Code.CLUSTER_MAY_STOP)) {
            limits.add(Limit.GLOBAL_STOPS_CLUSTER);
        } else {
            problems.add("the quorum is lost");
        }
        if (!played.atOnce().quorum() && !verdict.sentence().contains("quorum")) {
            problems.add("the verdict doesn't begin with the lost quorum");
        }
    }

    private void crash(String node, Verdict verdict) {
        if (verdict.confirmed()) {
            problems.add(verdict.word().label() + ": but " + node + " has crashed");
        }
        if (!played.explicitGlobal() && !played.programFailsOn(node)) {
            problems.add(node + " has crashed, although the program works there");
        }
        if (!played.nodesIn(verdict.sentence()).contains(node)
                && played.toldBad().stream().map(Spot::node).noneMatch(node::equals)) {
            problems.add(
                    node + " has crashed, and the verdict names neither that nor a failure there");
        }
    }
}
