package dev.reseat.session;

import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.ProgramFiles;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.state.ReloadRun;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps what the nodes have answered about the programs of next steps. The details ask no server, and still name the same step
/// as the page of a run. Thread-safe.
final class StepAnswers {
    /// An open page asks again at each refresh. An older answer may be from before the user has copied the file.
    private static final Duration KEPT = Duration.ofMinutes(1);

    private record Answered(Instant at, KnownStarts starts) {}

    private final InstantSource clock;
    private final Map<ReloadChoice, Answered> answers = new HashMap<>();

    /// The answers so far, by run and nodes of its repair. They tell when a missing file has been copied.
    private final Map<List<Object>, ProgramFiles> files = new HashMap<>();

    StepAnswers(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void keep(ReloadChoice step, KnownStarts starts) {
        answers.put(step, new Answered(clock.instant(), starts));
    }

    synchronized Optional<KnownStarts> about(ReloadChoice step) {
        Instant since = clock.instant().minus(KEPT);
        answers.values().removeIf(answered -> answered.at().isBefore(since));
        return Optional.ofNullable(answers.get(step)).map(Answered::starts);
    }

    /// Adds the newest answers about a repair to the earlier ones.
    synchronized ProgramFiles files(ReloadRun after, ReloadPlan repair, List<Finding> findings) {
        return files.merge(
                List.of(after.plan().id(), repair.nodes()),
                ProgramFiles.of(repair, findings),
                ProgramFiles::then);
    }
}
