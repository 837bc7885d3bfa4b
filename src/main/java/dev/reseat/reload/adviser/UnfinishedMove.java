package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.RunId;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.NextStart;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A move of the last 24 hours that has reached only some of its mounts. These may all look healthy.
///
/// @param run the last one of its series
/// @param setsVersion false if its runs have only reloaded mounts that were due
/// @param version the plugin and version that it leads to
/// @param waiting the mounts that continuing would reload
public record UnfinishedMove(
        RunId run, boolean setsVersion, String version, List<MountPath> waiting) {

    /// Returns empty if nothing is left to continue, or if somebody has set all moved mounts back.
    static Optional<UnfinishedMove> of(Situation s) {
        Instant since = s.now().snapshot().begunAt().minus(FailedReload.RECENT);
        if (s.lastRun().flatMap(ReloadRun::endedAt).filter(since::isBefore).isEmpty()) {
            return Optional.empty();
        }
        List<MountPath> waiting =
                Situation.mountsOf(MoveRules.halfDone(s)).stream().sorted().toList();
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        return s.moved().stream()
                .filter(then -> isStillSet(then, s.now()))
                .findFirst()
                .map(then ->
                        new UnfinishedMove(
                                s.run().plan().id(),
                                s.series().runs().stream()
                                        .anyMatch(r -> r.plan().choice().changesVersions()),
                                then.plugin() + " " + then.expectation().label(),
                                waiting));
    }

    private static boolean isStillSet(PlannedMount then, Assessment now) {
        String version = then.expected().map(PluginBuild::version).orElse("");
        return switch (now.mount(then.path()).map(Assessment.Assessed::next).orElse(null)) {
            case NextStart.Row(Plugin row, _) -> row.build().version().equals(version);
            case NextStart.NoRow gone -> gone.version().equals(version);
            case NextStart.Unknown _ -> true;
            case null -> false;
        };
    }

    public String sentence() {
        return sentence(Plurals.some(waiting.stream().map(MountPath::value).toList()));
    }

    /// Returns the sentence with another name for the waiting mounts, such as their number.
    public String sentence(String mounts) {
        return "The %s %s isn’t finished for %s."
                .formatted(setsVersion ? "move to" : "reload of", version, mounts);
    }
}
