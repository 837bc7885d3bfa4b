package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.FailedReplacement;
import dev.reseat.reload.plan.FileChecks;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Advises on the way back after a bad image. That needs the old file, so it has to be certain that nothing needs the new one.
record OldFile(Situation s, FailedReplacement move) {

    /// Returns the manual step before that way back.
    ManualStep restore(ReloadPlan back) {
        Plugin old = move.left();
        String command =
                ManualStep.comparisons(back).stream()
                        .map(ManualStep::command)
                        .findFirst()
                        .orElseGet(() -> FileChecks.comparison(s.now().snapshot(), old));
        return new ManualStep(
                ManualStep.Kind.CHECK_FILES,
                "Restore the file or the image of %s on all nodes. Then compare the file’s sha256 on each with %s…, and go back only if all agree."
                        .formatted(old.fullName(), old.build().shortSha()),
                command);
    }

    /// Returns empty if the way back can be recommended.
    Optional<Objection> objection(ReloadPlan back) {
        List<String> users = usersOfNewBuild();
        if (move.hopeless()
                && users.isEmpty()
                && !listIsMissing()
                && allDown(back)
                && !hasSuccessor()
                && !oldVersionHasFailed()) {
            return Optional.empty();
        }
        if (users.isEmpty() || !s.troubled()) {
            // Its own manual step asks for the old file.
            return Optional.of(new Objection.Relapse(Optional.empty(), true));
        }
        String why =
                "Reseat doesn’t recommend restoring the file of %s, because %s could then go down."
                        .formatted(move.left().fullName(), Plurals.some(users));
        return Optional.of(new Objection.Relapse(Optional.of(why), true));
    }

    /// Names the mounts of any namespace that may work with the new build, and that the way back leaves out.
    private List<String> usersOfNewBuild() {
        return s.now().snapshot().external().rows().stream()
                .filter(row -> row.down().isEmpty() && row.plugin().equals(move.failed().name()))
                .filter(row -> row.running().equals(move.failed().build()))
                .map(ExternalMounts.Row::mount)
                .filter(m -> !s.series().isHere(m) || !move.mounts().contains(m.path()))
                .map(m -> m.seenFrom(s.here()))
                .distinct()
                .toList();
    }

    /// A list that got no answer may have such a mount. One that a policy forbids would never come, and a node has its own rule.
    private boolean listIsMissing() {
        ExternalMounts read = s.now().snapshot().external();
        return read.gaps().stream()
                .anyMatch(gap ->
                        !read.forbidden().contains(gap) && !read.nodeByGap().containsKey(gap));
    }

    /// Only a reading since the last run counts, because that run may have brought a mount back. They may work on an unseen node.
    private boolean allDown(ReloadPlan back) {
        ClusterSnapshot now = s.now().snapshot();
        boolean unseen =
                s.traits().othersRunPlugins()
                        && s.nodes().stream()
                                .anyMatch(n -> n.failure().isPresent() && !now.absent(n));
        Set<MountPath> down =
                s.mounts().stream()
                        .filter(Assessed::downEverywhere)
                        .map(a -> a.mount().path())
                        .collect(Collectors.toSet());
        return !unseen && back.mounts().stream().allMatch(m -> down.contains(m.path()));
    }

    /// Returns true if the file may hold a higher version by now, such as that of a mended image.
    private boolean hasSuccessor() {
        SharedFiles files = s.now().files();
        List<Plugin> rivals = files.rivals(move.left());
        // A removed row has no doubt of its own.
        return (files.doubt(move.failed()).isPresent() || !rivals.contains(move.failed()))
                && rivals.stream().anyMatch(rival -> rival.isHigherThan(move.failed()));
    }

    /// The image before this one may have been bad too. A node that only lacks the backend doesn't show that.
    private boolean oldVersionHasFailed() {
        return StateRules.failedVersions(s.now())
                .filter(f -> f.recentAt(s.now().snapshot().begunAt()))
                .filter(f -> !f.suspected() && !Probe.Down.noBackend(f.words()))
                .anyMatch(
                        f -> f.plugin().equals(move.left().name()) && f.tried(move.left().build()));
    }
}
