package dev.reseat.reload.verdict;

import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.OwnAnswers;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Optional;
import java.util.Set;

/// Tells apart the green runs in which a restart left no trace. Stored verdicts have one word for both. Pure.
public enum PlainSuccess {
    /// Each node that runs plugins has answered its own request, and shows the planned builds.
    RELOADED,
    /// The server has accepted the requests, and the mounts respond.
    ACCEPTED;

    /// The checks which say that a cluster has nodes beside those of the plan, or may have.
    private static final Set<Check.Code> OTHER_NODES =
            Set.of(
                    Check.Code.OTHER_NODES_KEEP,
                    Check.Code.STARTS_LATER,
                    Check.Code.RELOAD_SPREADS,
                    Check.Code.SETTING_SPREADS,
                    Check.Code.NODES_UNREAD,
                    Check.Code.NODES_PARTLY_READ,
                    Check.Code.UNLISTED_MEMBERS);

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
                || OTHER_NODES.stream().noneMatch(plan::says);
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
