package dev.reseat.vault.snapshot;

import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// A version of a database plugin that a connection can't start, and that open connections would start after their engine's reload.
///
/// @param program the plugin with the version
/// @param dead those that can't start it, in any engine
/// @param open those that a reload would take down
public record DeadBuild(
        String program, List<DatabaseConnection> dead, List<DatabaseConnection> open) {
    /// Finds those that a reload of some engines would start. Leaves out a version that the catalog lacks, which has its own cure.
    public static List<DeadBuild> metBy(Assessment now, Predicate<MountPath> reloaded) {
        ClusterSnapshot snapshot = now.snapshot();
        Map<String, List<DatabaseConnection>> dead = new HashMap<>();
        Map<String, List<DatabaseConnection>> open = new TreeMap<>();
        for (DatabaseConnection c :
                snapshot.databases().known().orElse(Databases.NONE).connections()) {
            if (c.next(snapshot.catalog()) instanceof NextStart.NoRow) {
                continue;
            }
            if (c.cannotStart(snapshot.traits()) || failsWithPin(c, now)) {
                dead.computeIfAbsent(nextProgram(c, snapshot), _ -> new ArrayList<>()).add(c);
            } else if (reloaded.test(c.engine())) {
                open.computeIfAbsent(nextProgram(c, snapshot), _ -> new ArrayList<>()).add(c);
            }
        }
        List<DeadBuild> met = new ArrayList<>();
        open.forEach((program, working) -> {
            List<DatabaseConnection> failing = dead.get(program);
            if (failing != null) {
                met.add(new DeadBuild(program, failing, working));
            }
        });
        return met;
    }

    /// A pinned connection that reports no version may have opened before the pin, unless it has failed with that version since.
    private static boolean failsWithPin(DatabaseConnection c, Assessment now) {
        return !c.reportsVersion()
                && pin(c, now.snapshot())
                        .flatMap(version ->
                                now.failureOf(c).filter(f -> f.tried().version().equals(version)))
                        .isPresent();
    }

    private static String nextProgram(DatabaseConnection c, ClusterSnapshot snapshot) {
        return c.plugin() + " " + pin(c, snapshot).orElse(c.version());
    }

    private static Optional<String> pin(DatabaseConnection c, ClusterSnapshot snapshot) {
        return snapshot.catalog()
                .known()
                .flatMap(catalog -> catalog.pin(PluginType.DATABASE, c.plugin()))
                .map(Catalog.Pin::version);
    }

    /// Says what a reload may do, and what to do first.
    public String sentences() {
        return "%s can’t start %s now, so a reload may take %s down too. First request credentials from %s, and remove the cause that the error names."
                .formatted(labels(dead), program, labels(open), dead.getFirst().label());
    }

    private static String labels(List<DatabaseConnection> connections) {
        return Plurals.some(connections.stream().map(DatabaseConnection::label).toList());
    }
}
