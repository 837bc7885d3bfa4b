package dev.reseat.reload.verdict;

import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.OwnAnswers;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Optional;

/// Tells apart the green runs in which a restart left no trace. Stored verdicts have one word for both. Pure.
public enum PlainSuccess {
    /// Each node that runs plugins has answered its own request, and shows the planned builds.
    RELOADED,
    /// The server has accepted the requests, and the mounts respond.
    ACCEPTED;

    /// Returns empty for every other verdict, and for a run without mounts. Linear in the cells.
    public static Optional<PlainSuccess> of(ReloadRun run) {
        boolean plain =
                run.verdict()
                        .filter(v -> v.word() == Verdict.Word.ACCEPTED && v.confirmed())
                        .isPresent();
        if (!plain || run.plan().mounts().isEmpty()) {
            return Optional.empty();
        }
        boolean reloaded =
                leavesNoNodeOut(run.plan())
                        && run.placedCells()
                                .allMatch(at -> OwnAnswers.at(run, at.place()) && showsPlanned(at));
        return Optional.of(reloaded ? RELOADED : ACCEPTED);
    }

    private static boolean leavesNoNodeOut(ReloadPlan plan) {
        return !plan.traits().othersRunPlugins()
                || plan.clusterWide()
                || !(plan.says(Check.Code.OTHER_NODES_KEEP) || plan.says(Check.Code.STARTS_LATER));
    }

    private static boolean showsPlanned(ReloadRun.Placed at) {
        PluginBuild seen = at.cell().seen();
        return seen != null
                && switch (at.mount().expectation()) {
                    case ExpectedBuild.Changes(var to) -> to.equals(seen);
                    case ExpectedBuild.SameBinary(var same) -> same.equals(seen);
                    case ExpectedBuild.Builtin _ -> seen.builtin();
                    case ExpectedBuild.Unknown _ -> false;
                };
    }
}
