package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.ExpectedNodes;
import java.util.ArrayList;
import java.util.List;

/// Announces the overrides of a step that can be recommended, so that no refusal surprises the user.
final class Overrides {

    /// These rule no step out. A manual step ends each, or makes it safe to accept.
    static final List<Code> ANNOUNCED =
            List.of(Code.DOWN_ON_STANDBYS, Code.CLUSTER_MAY_STOP, Code.STANDBY_MAY_RESTART);

    private Overrides() {}

    /// Lists those that a plan needs.
    static List<Code> of(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c -> c.fails() && ANNOUNCED.contains(c.code()))
                .map(Check::code)
                .distinct()
                .toList();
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
            if (check.fails() && check.code() == Code.CLUSTER_MAY_STOP && !startsNodes) {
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
