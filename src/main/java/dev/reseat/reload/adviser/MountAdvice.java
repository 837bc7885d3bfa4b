package dev.reseat.reload.adviser;

import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;

/// The steps for some mounts that need attention.
///
/// @param mounts empty if the steps are about nodes
/// @param series the runs that have left the mounts so; empty if none has
/// @param possible also has the steps that can't be sent now; with a series, those that a command can name by its last run
/// @param stopped the nodes whose return these steps deal with
public record MountAdvice(
        List<MountPath> mounts,
        Optional<RunSeries> series,
        List<FollowUp> possible,
        NextSteps steps,
        List<String> stopped) {

    public MountAdvice {
        mounts = List.copyOf(mounts);
        possible = List.copyOf(possible);
        stopped = List.copyOf(stopped);
    }

    /// Describes the steps after a run.
    public static MountAdvice after(RunSeries series, Assessment now, NextSteps steps) {
        return new MountAdvice(
                List.copyOf(series.paths()),
                Optional.of(series),
                Adviser.possible(now, series),
                steps,
                List.of());
    }

    /// Returns true if a check is recommended, and the rest of a move can be planned only after it.
    public boolean continuesAfterCheck() {
        return steps.best() instanceof Recommendation.Check
                && steps.of(Kind.CONTINUE).isEmpty()
                && possible.stream().anyMatch(s -> s.kind() == Kind.CONTINUE);
    }

    /// Returns true if it recommends a step to send, or one by hand, or leaves a repair to the user.
    public boolean leadsOn() {
        boolean leftToUser =
                steps.best() instanceof Recommendation.Nothing
                        && steps.offers().stream().anyMatch(offer -> offer.step().repairs());
        return steps.recommended().isPresent() || !steps.beforeCheck().isEmpty() || leftToUser;
    }
}
