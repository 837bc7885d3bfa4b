package dev.reseat.reload.state;

import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.text.Plurals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Updates the lasting checks of a plan after another node has become active. Pure.
final class ChecksAfterFailover {
    private ChecksAfterFailover() {}

    /// Returns the checks that still hold. The new active node needs no file once it has shown that it runs each new build.
    static List<Check> of(ReloadRun run) {
        List<Check> checks = new ArrayList<>(run.plan().lasting());
        checks.removeIf(c -> c.code() == Check.Code.STARTS_LATER);
        if (!run.activeChanged()) {
            return List.copyOf(checks);
        }
        Set<String> builds = new LinkedHashSet<>();
        Set<String> running = new HashSet<>();
        for (int m = 0; m < run.plan().mounts().size(); m++) {
            PlannedMount mount = run.plan().mounts().get(m);
            if (mount.expectation() instanceof ExpectedBuild.Changes(var to) && !to.builtin()) {
                String build =
                        mount.plugin()
                                + " "
                                + to.label()
                                + (to.withoutSum() ? "" : " (sha256 " + to.shortSha() + "…)");
                builds.add(build);
                Cell cell = run.cells().at(new CellRef(m, 0));
                if (to.equals(cell.seen()) && cell.responds()) {
                    running.add(build);
                }
            }
        }
        String active = run.nodes().getFirst().name();
        List<Check> outdated =
                checks.stream()
                        .filter(c ->
                                c.code() == Check.Code.NEEDS_FILE && c.nodes().contains(active))
                        .toList();
        if (!builds.isEmpty() && running.equals(builds)) {
            checks.removeAll(outdated);
            List<String> others =
                    outdated.stream()
                            .flatMap(c -> c.nodes().stream())
                            .filter(node -> !node.equals(active))
                            .distinct()
                            .toList();
            if (!others.isEmpty()) {
                checks.add(stillNeeded(others, builds, outdated));
            }
        }
        return List.copyOf(checks);
    }

    private static Check stillNeeded(List<String> nodes, Set<String> builds, List<Check> outdated) {
        return new Check(
                outdated.getFirst().level(),
                Check.Code.NEEDS_FILE,
                nodes,
                "%s %s %s too, or the mounts go down when the active node changes again. Reseat can’t check that."
                        .formatted(
                                Plurals.some(nodes),
                                nodes.size() == 1 ? "needs" : "need",
                                Plurals.some(builds)),
                outdated.stream()
                        .map(Check::command)
                        .filter(command -> !command.isEmpty())
                        .collect(Collectors.joining("\n")));
    }
}
