package dev.reseat.client;

import dev.reseat.vault.ExternalMounts;
import dev.reseat.vault.ExternalMounts.Row;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.Probe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and probes external mounts one by one at each node. That finds mounts that serve no requests, which no list of a
/// server shows, and repairs by others between two readings of the lists. New, changed and suspicious mounts come first, and
/// the others in turn.
final class MountProbes {
    /// Limits the probes of one refresh, because each adds lines to the audit log.
    static final int MOST = 300;

    /// Number of mounts in one refresh that are down or differ between nodes.
    static final int SUSPICIOUS = 30;

    /// Number of mounts without a cause in one refresh. All get their turn.
    static final int USUAL = 10;

    /// Refreshes between failed probes where each leaves a process behind.
    static final int PATIENCE = 20;

    private static final int AT_ONCE = 8;

    /// Time after which a refresh starts no further probe. Plugins that hang answer none, and each waits for its limit.
    private static final Duration LONGEST = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final Map<Place, Result> results = new ConcurrentHashMap<>();
    private long refreshes;

    MountProbes(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns new ones that probe every mount again, first those that are down. Until then the earlier results hold.
    MountProbes again() {
        MountProbes again = new MountProbes(clock);
        results.forEach(
                (at, known) -> again.results.put(at, new Result(known.listed(), known.row(), 0)));
        return again;
    }

    /// @param running null if it is as listed, or could not be read
    record Found(@Nullable PluginBuild running, Probe probe) {}

    private record Place(NodeAddress node, MountLocation mount) {
        static Place of(Row row) {
            return new Place(row.node(), row.mount());
        }
    }

    /// @param listed the build in the node's list at that time
    /// @param refresh number of the refresh; 0 to probe it again at once
    private record Result(PluginBuild listed, Row row, long refresh) {}

    /// Returns the rows with the newest results. Blocks.
    ///
    /// @param again true to probe what is down in each refresh; false where each failure leaves a process behind
    synchronized ExternalMounts check(
            ExternalMounts listed, boolean again, Function<Row, Found> probe) {
        refreshes++;
        Instant end = clock.instant().plus(LONGEST);
        Parallel.few(
                AT_ONCE,
                due(listed.rows(), again),
                row -> {
                    if (clock.instant().isBefore(end)) {
                        results.put(Place.of(row), result(row, probe.apply(row)));
                    }
                    return row;
                });
        Set<Place> places = new HashSet<>();
        listed.rows().forEach(r -> places.add(Place.of(r)));
        // a node that was away is probed again when it returns
        results.keySet().retainAll(places);
        return new ExternalMounts(
                listed.rows().stream().map(this::newest).toList(),
                listed.gaps(),
                listed.nodeByGap(),
                places.size() - results.size(),
                listed.forbidden());
    }

    private Row newest(Row row) {
        Result known = results.get(Place.of(row));
        return known != null && known.listed().equals(row.running()) ? known.row() : row;
    }

    private List<Row> due(List<Row> rows, boolean again) {
        Set<MountLocation> mixed = mixed(rows);
        List<Row> due = new ArrayList<>();
        List<Result> suspicious = new ArrayList<>();
        List<Result> rest = new ArrayList<>();
        for (Row row : rows) {
            Result known = results.get(Place.of(row));
            if (known == null || known.refresh() == 0 || !known.listed().equals(row.running())) {
                due.add(row);
            } else if (!known.row().down().isEmpty()) {
                if (again || refreshes - known.refresh() >= PATIENCE) {
                    suspicious.add(known);
                }
            } else {
                (mixed.contains(row.mount()) ? suspicious : rest).add(known);
            }
        }
        due.sort(
                Comparator.comparing((Row row) -> newest(row).down().isEmpty())
                        .thenComparing(Row::mount));
        addOldest(suspicious, SUSPICIOUS, due);
        addOldest(rest, USUAL, due);
        return due.subList(0, Math.min(MOST, due.size()));
    }

    private static void addOldest(List<Result> known, int most, List<Row> due) {
        known.stream()
                .sorted(Comparator.comparingLong(Result::refresh))
                .limit(most)
                .forEach(r -> due.add(r.row().withRunning(r.listed())));
    }

    /// Mounts that don't run the same build at all nodes.
    private Set<MountLocation> mixed(List<Row> rows) {
        Map<MountLocation, PluginBuild> first = new HashMap<>();
        Set<MountLocation> mixed = new HashSet<>();
        for (Row row : rows) {
            PluginBuild running = newest(row).running();
            PluginBuild other = first.putIfAbsent(row.mount(), running);
            if (other != null && !other.equals(running)) {
                mixed.add(row.mount());
            }
        }
        return mixed;
    }

    /// An inconclusive probe doesn't overwrite an earlier result.
    private Result result(Row row, Found found) {
        Result before = results.get(Place.of(row));
        String down =
                switch (found.probe()) {
                    case Probe.Down d -> d.words();
                    case Probe.Serves _, Probe.CannotSave _ -> "";
                    case Probe.CannotTell _ -> before == null ? "" : before.row().down();
                };
        PluginBuild running = found.running();
        Row now = row.withRunning(running == null ? row.running() : running);
        boolean cannotSave =
                found.probe() instanceof Probe.CannotSave
                        || (found.probe() instanceof Probe.CannotTell
                                && before != null
                                && before.row().cannotSave());
        return new Result(
                row.running(), cannotSave ? now.withCannotSave() : now.withDown(down), refreshes);
    }
}
