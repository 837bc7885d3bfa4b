package dev.reseat.reload.adviser;

import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.TestSentences;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the test reads that only the user can decide. A gateway's error may have replaced the plugin's, or the token lacked the right.
final class UnclearReads {
    private UnclearReads() {}

    /// Returns the manual step for the reads that have had no result since their mount's last reload.
    ///
    /// @param runs a series, oldest first
    static Optional<ManualStep> toTry(List<ReloadRun> runs) {
        Set<MountPath> reloadedSince = new HashSet<>();
        List<String> reads = new ArrayList<>();
        for (ReloadRun run : runs.reversed()) {
            reads.addAll(TestSentences.unanswered(run, m -> !reloadedSince.contains(m.path())));
            for (int node = 0; node < run.plan().nodes().size(); node++) {
                run.mountsTouchedAt(node).stream()
                        .forEach(m -> reloadedSince.add(run.plan().mounts().get(m).path()));
            }
        }
        String why =
                reads.isEmpty()
                        ? "It worked before an earlier reload, and the repair’s token was denied it."
                        : "It worked before the reload, and the run got no result afterwards.";
        reads.addAll(TestSentences.denied(runs));
        if (reads.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new ManualStep(
                        ManualStep.Kind.TRY_READ,
                        "Read %s by hand, and continue only if that works. %s"
                                .formatted(Plurals.some(reads), why)));
    }
}
