package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.ExpectedNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Announces the overrides of a step that can be recommended, so that no refusal surprises the user.
final class Overrides {

    private Overrides() {}

    /// Lists those that a plan needs.
    static List<NeededOverride> of(ReloadPlan plan, StepPlanner planner, Situation s) {
        Stream<NeededOverride> ofChecks =
                plan.checks().stream().flatMap(check -> of(check).stream());
        Stream<NeededOverride> sums =
                planner.needsComparedSums(plan)
                        ? Stream.of(NeededOverride.REHEARSAL_UNCLEAR)
                        : Stream.empty();
        Stream<NeededOverride> variables =
                needsVariables(plan, s)
                        ? Stream.of(NeededOverride.NEEDS_VARIABLES)
                        : Stream.empty();
        return Stream.concat(Stream.concat(ofChecks, sums), variables).distinct().toList();
    }

    private static boolean needsVariables(ReloadPlan plan, Situation s) {
        return plan.checks().stream().anyMatch(Check::announcesCopy)
                && s.runs().stream().anyMatch(run -> run.plan().says(Code.REHEARSAL_UNCLEAR));
    }

    /// Returns empty for a check that needs no override, or whose override speaks against the step.
    static Optional<NeededOverride> of(Check check) {
        if (!check.fails()) {
            return Optional.empty();
        }
        if (check.untriedOnStandbys()) {
            return Optional.of(NeededOverride.UNTRIED_ON_STANDBYS);
        }
        return switch (check.code()) {
            case DOWN_ON_STANDBYS -> Optional.of(NeededOverride.DOWN_ON_STANDBYS);
            case CLUSTER_MAY_STOP -> Optional.of(NeededOverride.CLUSTER_MAY_STOP);
            case STANDBY_MAY_RESTART -> Optional.of(NeededOverride.STANDBY_MAY_RESTART);
            case CONNECTIONS_REOPEN -> Optional.of(NeededOverride.CONNECTIONS_REOPEN);
            default -> Optional.empty();
        };
    }

    /// Adds the manual steps that spare the user an override.
    static List<ManualStep> announced(List<ManualStep> before, ReloadPlan plan, Situation s) {
        List<ManualStep> all = new ArrayList<>(before);
        boolean startsNodes =
                before.stream().anyMatch(m -> m.kind() == ManualStep.Kind.RESTART_SERVER);
        for (Check check : plan.checks()) {
            if (check.fails() && check.code() == Code.STANDBY_MAY_RESTART) {
                all.add(new ManualStep(ManualStep.Kind.CHECK_FILES, check.text()));
            }
            if (check.fails() && check.code() == Code.CONNECTIONS_REOPEN) {
                all.add(new ManualStep(ManualStep.Kind.REMOVE_OBSTACLE, check.text()));
            }
            if (check.fails() && check.untriedOnStandbys()) {
                String text = check.text() + " Make sure yourself that every node can start it.";
                all.add(new ManualStep(ManualStep.Kind.CHECK_FILES, text));
            } else if (check.fails() && check.code() == Code.CLUSTER_MAY_STOP && !startsNodes) {
                all.add(spareVoter(s));
            }
        }
        return all;
    }

    private static ManualStep spareVoter(Situation s) {
        List<String> away = ExpectedNodes.absent(s.now());
        if (away.isEmpty()) {
            return new ManualStep(
                    ManualStep.Kind.REMOVE_OBSTACLE,
                    "Bring back or add a voter. Until then, a standby on which the plugin fails can crash, and stop the whole cluster.");
        }
        return ManualSteps.start(away);
    }
}
