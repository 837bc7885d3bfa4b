package dev.reseat.ui.details;

import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;

/// Gives the steps for those of some mounts that need attention. Blocks.
@FunctionalInterface
public interface AdviceSource {

    /// Serves a window that isn't connected.
    AdviceSource NONE = (_, _) -> List.of();

    List<MountAdvice> about(Assessment now, List<MountPath> mounts);
}
