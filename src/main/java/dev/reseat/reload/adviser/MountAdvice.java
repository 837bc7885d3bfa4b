package dev.reseat.reload.adviser;

import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;

/// The steps for some mounts that need attention.
///
/// @param mounts empty if the steps are about nodes
/// @param series the runs that have left the mounts so; empty if none has
/// @param possible also has the steps that can't be sent now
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

    public MountAdvice with(NextSteps other) {
        return new MountAdvice(mounts, series, possible, other, stopped);
    }

    /// Returns true if it names a step to send, or one by hand.
    public boolean leadsOn() {
        return steps.recommended().isPresent() || !steps.beforeCheck().isEmpty();
    }
}
