package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.StartEvidence;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.ReplacedFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks the builds of a plan that share their file with another build.
public record FileChecks(Assessment now, Catalog catalog, ReloadPlan plan) {

    void addTo(CheckList found, StartEvidence evidence) {
        NodeBuilds builds = new NodeBuilds(now.snapshot());
        started()
                .forEach((row, mounts) -> {
                    List<String> atStake =
                            mounts.stream()
                                    .filter(m -> restartsWorking(m, row, builds))
                                    .map(m -> m.path().value())
                                    .toList();
                    Optional<Plugin> higher = now.replaced().by(row);
                    if (higher.isPresent() && !atStake.isEmpty()) {
                        found.warn(
                                RiskKind.FAILS,
                                Code.FILE_REPLACED,
                                "%s would probably stay down, because %s. Move %s to %s instead."
                                        .formatted(
                                                Plurals.some(atStake),
                                                ReplacedFiles.clause(row, higher.get()),
                                                atStake.size() == 1 ? "it" : "them",
                                                higher.get().build().label()));
                    }
                    conflicts(row)
                            .forEach(text -> found.warn(RiskKind.FAILS, Code.SHARED_FILE, text));
                    if (!evidence.start()) {
                        newFile(row, mounts, builds, found);
                    }
                });
    }

    /// Says why a build of a plan probably can't start, as a clause. Empty if no higher version has taken a file of it.
    public static Optional<String> replaced(Assessment now, ReloadPlan plan) {
        return now.snapshot().catalog().known().stream()
                .flatMap(catalog -> new FileChecks(now, catalog, plan).started().keySet().stream())
                .flatMap(row ->
                        now
                                .replaced()
                                .by(row)
                                .map(higher -> ReplacedFiles.clause(row, higher))
                                .stream())
                .findFirst();
    }

    private Map<Plugin, List<PlannedMount>> started() {
        Map<Plugin, List<PlannedMount>> started = new LinkedHashMap<>();
        for (PlannedMount m : plan.mounts()) {
            m.expected()
                    .flatMap(build -> catalog.row(m.path().type(), m.plugin(), build.version()))
                    .filter(row -> !row.builtin())
                    .ifPresent(row -> started.computeIfAbsent(row, _ -> new ArrayList<>()).add(m));
        }
        return started;
    }

    /// A return to such a version is rehearsed instead, and a node on which the mount is down has nothing to lose.
    private boolean restartsWorking(PlannedMount mount, Plugin row, NodeBuilds builds) {
        return now.mount(mount.path()).stream()
                .anyMatch(a ->
                        plan.nodes().stream()
                                .anyMatch(node ->
                                        !isDown(a, node)
                                                && row.build().equals(builds.at(node, a.mount()))));
    }

    private static boolean isDown(Assessed mount, PlannedNode node) {
        return mount.state() instanceof MountState.Down down
                && (down.everywhere() || down.nodes().contains(node.name()));
    }

    /// Returns a sentence for each other entry that expects another program in the file of this one. An entry without a sha256 starts
    /// whatever the file holds.
    private List<String> conflicts(Plugin row) {
        String file = catalog.file(row).orElse("");
        return catalog.rivals(file, row.build().sha256()).stream()
                .filter(other -> !row.build().withoutSum() && !other.build().withoutSum())
                .map(other ->
                        "%s and %s use one file, %s, so only one of them can start."
                                .formatted(row.fullName(), other.fullName(), file))
                .toList();
    }

    /// Warns if a build needs the file from which a node has started another one. That is the usual upgrade too, so it stops nothing.
    private void newFile(
            Plugin row, List<PlannedMount> mounts, NodeBuilds builds, CheckList found) {

        List<String> nodes =
                plan.nodes().stream()
                        .filter(node ->
                                mounts.stream()
                                        .flatMap(m -> now.mount(m.path()).stream())
                                        .anyMatch(
                                                a -> replaces(row, builds.at(node, a.mount()), a)))
                        .map(PlannedNode::name)
                        .toList();
        if (!nodes.isEmpty() && !row.build().withoutSum()) {
            String text =
                    "%s %s the new file of %s (sha256 %s…) first, or the reload fails there."
                            .formatted(
                                    Plurals.some(nodes),
                                    nodes.size() == 1 ? "needs" : "need",
                                    row.fullName(),
                                    row.build().shortSha());
            found.warn(
                    RiskKind.FAILS,
                    new Check(
                            Check.Level.WARNING,
                            Code.NEEDS_NEW_FILE,
                            nodes,
                            text,
                            new StandbyFiles(now.snapshot(), found).comparison(plan, row)));
        }
    }

    private boolean replaces(Plugin row, @Nullable PluginBuild running, Assessed mount) {
        if (mount.next() instanceof NextStart.Row(Plugin set, _)
                && now.replaced().rivalOf(set).equals(Optional.of(row))) {
            return true;
        }
        return running != null
                && !running.sha256().isEmpty()
                && running.version().equals(row.build().version())
                && !running.equals(row.build());
    }
}
