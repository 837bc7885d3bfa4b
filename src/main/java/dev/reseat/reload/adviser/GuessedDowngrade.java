package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A step to a lower version of the same file, for which only a wrong sum speaks. That shows what a file isn't, and never what
/// it is. The way back of a move is no guess.
///
/// @param set the row that has failed on its sum
record GuessedDowngrade(Plugin set) {

    static Optional<GuessedDowngrade> of(Situation s, FollowUp step, ReloadPlan plan) {
        SharedFiles files = s.now().files();
        Set<String> left = versionsLeft(plan);
        return s.started(plan)
                .filter(target -> !files.hasRun(target))
                .flatMap(
                        target -> files.rivals(target).stream().filter(r -> r.isHigherThan(target)))
                .filter(row -> left.contains(row.build().version()))
                .filter(row -> failedOnSum(row, s) || isDownOnSum(plan, s))
                .findFirst()
                .filter(_ -> isOutsideSeries(step, s))
                .map(GuessedDowngrade::new);
    }

    private static Set<String> versionsLeft(ReloadPlan plan) {
        return Stream.concat(
                        plan.mounts().stream().map(ReloadPlan::startsBefore),
                        plan.connections().stream().map(PlannedConnection::before))
                .collect(Collectors.toSet());
    }

    private static boolean failedOnSum(Plugin row, Situation s) {
        return s.now().files().doubt(row).filter(doubt -> doubt.failed() != null).isPresent()
                || s.open().stream()
                        .anyMatch(
                                f -> f.tried(row.build()) && PluginErrorGuide.wrongSum(f.words()));
    }

    private static boolean isDownOnSum(ReloadPlan plan, Situation s) {
        Set<MountLocation> planned =
                plan.mounts().stream().map(plan::locate).collect(Collectors.toSet());
        return s.damage().places().stream()
                .anyMatch(p -> planned.contains(p.mount()) && PluginErrorGuide.wrongSum(p.words()));
    }

    private static boolean isOutsideSeries(FollowUp step, Situation s) {
        return StateRules.toReplacement(s).contains(step)
                || ConnectionRules.toReplacement(s).contains(step)
                || StateRules.otherVersion(s).contains(step);
    }
}
