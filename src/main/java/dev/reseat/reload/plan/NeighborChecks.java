package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.TreeSet;

/// Checks what happens to mounts that share a process with one in the plan.
record NeighborChecks(ClusterSnapshot snapshot, ReloadPlan plan, CheckList found) {
    void add() {
        List<PlannedMount> external =
                plan.mounts().stream().filter(PlannedMount::external).toList();
        if (external.isEmpty()) {
            return;
        }
        if (external.size() + plan.interrupted().size() > 1) {
            registeredAgain(external);
        }
        if (!plan.interrupted().isEmpty()) {
            Namespace here = plan.origin().namespace();
            List<String> names = plan.interrupted().stream().map(m -> m.seenFrom(here)).toList();
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.RESTARTS_NEIGHBORS,
                    Plurals.of(names.size(), "mount")
                            + " you didn’t select may restart too: "
                            + Plurals.some(names)
                            + ".");
        }
        unread();
    }

    private void registeredAgain(List<PlannedMount> external) {
        TreeSet<String> again = new TreeSet<>();
        for (PlannedMount m : external) {
            PluginBuild before = m.before();
            if (before != null
                    && !before.withoutSum()
                    && m.expectation() instanceof ExpectedBuild.Changes(var to)
                    && to.version().equals(before.version())) {
                again.add(m.plugin() + " " + before.label());
            }
        }
        if (!again.isEmpty()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.REGISTERED_AGAIN,
                    Plurals.some(again)
                            + (again.size() == 1 ? " was" : " were")
                            + " registered again with a different binary. Reloading one mount moves all mounts"
                            + " of its process to that binary. The server keeps showing the old sha256 for the"
                            + " others.");
        }
    }

    private void unread() {
        List<String> gaps =
                snapshot.external().gaps().stream().filter(g -> !ofSilentNode(g)).toList();
        if (snapshot.everywhere() instanceof Part.Awaited<ExternalMounts>) {
            found.note(
                    Code.NAMESPACES_UNREAD,
                    "Mounts in other namespaces haven’t been read. They may share a process and restart too.");
        } else if (!gaps.isEmpty()) {
            found.note(
                    Code.NEIGHBORS_UNREAD,
                    "More mounts may share a process and restart too. Not read: %s."
                            .formatted(Plurals.some(gaps)));
        }
    }

    /// Another check names the nodes that can't be reached.
    private boolean ofSilentNode(String gap) {
        String node = snapshot.external().nodeByGap().get(gap);
        return snapshot.nodes().known().orElse(List.of()).stream()
                .anyMatch(n -> n.failure().isPresent() && n.name().equals(node));
    }
}
