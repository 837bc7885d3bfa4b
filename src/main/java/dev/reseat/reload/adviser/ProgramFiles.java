package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import java.util.List;
import java.util.Optional;

/// The nodes' answers about the files that a repair starts.
///
/// @param present true if each node has shown that it has them
/// @param missed the words of a node that lacks one, or that lacked one at an earlier question after the same run
public record ProgramFiles(boolean present, Optional<String> missed) {
    static final ProgramFiles UNKNOWN = new ProgramFiles(false, Optional.empty());

    public static ProgramFiles of(ReloadPlan plan, List<Finding> found) {
        boolean present =
                plan.traits().tellsMissingFile()
                        && found.size()
                                == PluginChange.startedBy(plan).size() * plan.reached().size()
                        && found.stream()
                                .noneMatch(t -> t.outcome() instanceof RehearsalResult.CannotTell)
                        && !plan.fails();
        return new ProgramFiles(
                present,
                found.stream()
                        .map(Finding::outcome)
                        .filter(Missing.class::isInstance)
                        .map(outcome -> ((Missing) outcome).words())
                        .findFirst());
    }

    public ProgramFiles then(ProgramFiles later) {
        return new ProgramFiles(later.present, later.missed.or(() -> missed));
    }
}
