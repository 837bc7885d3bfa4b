package dev.reseat.session;

import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Adds up the results of runs, oldest first, to the failures that no later reload has made up for.
final class FailureLedger {
    private static final Comparator<FailedReload> NEWEST_FIRST =
            Comparator.comparing(FailedReload::at)
                    .reversed()
                    .thenComparing(FailedReload::sign)
                    .thenComparing(FailedReload::mount)
                    .thenComparing(f -> f.node().name());

    private final Map<MountLocation, List<FailedReload>> open = new HashMap<>();
    private final Map<MountLocation, List<FailedReload>> replaced = new HashMap<>();

    void add(ReloadResults run) {
        run.succeeded().forEach(s -> follow(s.mount(), s.build(), f -> s.reaches(f.node())));
        for (FailedReload later : run.failed()) {
            // A mere suspicion doesn't replace the server's words about this mount.
            if (!later.suspected()) {
                follow(
                        later.mount(),
                        later.tried(),
                        f -> ReloadResults.sameNode(later.node(), f.node()));
            }
        }
        run.failed().forEach(f -> at(open, f.mount()).add(f));
        run.unanswered().forEach(f -> at(replaced, f.mount()).add(f));
    }

    /// Notes a later reload. Its result replaces earlier ones for its mount, and for the build that it started.
    private void follow(MountLocation mount, PluginBuild build, Predicate<FailedReload> reached) {
        if (open.containsKey(mount) || replaced.containsKey(mount)) {
            List<FailedReload> before = at(open, mount);
            List<FailedReload> past = at(replaced, mount);
            before.stream().filter(reached).forEach(past::add);
            before.removeIf(reached);
            past.removeIf(reached.and(f -> f.tried(build)));
        }
    }

    private static List<FailedReload> at(
            Map<MountLocation, List<FailedReload>> all, MountLocation mount) {
        return all.computeIfAbsent(mount, _ -> new ArrayList<>());
    }

    /// Returns true if a good reload of a mount could change anything here.
    ///
    /// @param version that the reload starts; empty if it has none, or if that is unknown
    boolean waitsFor(MountLocation mount, String version) {
        return !open.getOrDefault(mount, List.of()).isEmpty()
                || replaced.getOrDefault(mount, List.of()).stream()
                        .anyMatch(f -> version.isEmpty() || f.tried().version().equals(version));
    }

    RecordedFailures failures(String unread) {
        return new RecordedFailures(sorted(open), sorted(replaced), unread);
    }

    private static List<FailedReload> sorted(Map<MountLocation, List<FailedReload>> all) {
        return all.values().stream().flatMap(List::stream).sorted(NEWEST_FIRST).toList();
    }
}
