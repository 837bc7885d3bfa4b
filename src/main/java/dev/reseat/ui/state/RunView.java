package dev.reseat.ui.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.CellStatus;
import dev.reseat.ui.text.StatusCounts;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A run as all screens show it. Made in the background, because that takes linear time. Panel and board then show the same
/// value in the same turn of the FX thread.
///
/// @param places where the plan has each mount and node
/// @param mounts the state of each mount in the plan
/// @param damage all mounts that are down, in the plan or not
public record RunView(
        Progress progress,
        EventLog events,
        PlanPlaces places,
        List<CellStatus> mounts,
        Damage damage) {
    public RunView(Progress progress, EventLog events, PlanPlaces places) {
        this(
                progress,
                events,
                places.in(progress.run()),
                IntStream.range(0, progress.run().plan().mounts().size())
                        .mapToObj(m -> StatusCounts.ofMount(progress.run(), m).together())
                        .toList(),
                Damage.of(progress.run()));
    }

    /// Creates the view of a run that was read from disk.
    public static RunView of(Progress progress, List<ReloadEvent> events) {
        EventLog log = EventLog.EMPTY;
        for (ReloadEvent e : events) {
            log = log.plus(e);
        }
        return new RunView(progress, log, PlanPlaces.of(progress.run().plan()));
    }

    public ReloadRun run() {
        return progress.run();
    }

    public boolean isSameRun(RunView other) {
        return run().plan().id().equals(other.run().plan().id());
    }

    /// When the first event happened; null if there is none yet.
    public @Nullable Instant since() {
        return events.begunAt();
    }

    /// Returns what the run knows better than a snapshot, which is older until everything is read again after the verdict.
    Map<MountLocation, MountState> newerThan(ClusterSnapshot snapshot) {
        Map<MountLocation, MountState> states = new HashMap<>();
        if (run().endedAt().filter(end -> after(snapshot, end)).isEmpty()) {
            Namespace here = run().plan().origin().namespace();
            places.mounts()
                    .forEach((path, m) -> {
                        if (mounts.get(m).done()) {
                            states.put(new MountLocation(here, path), new MountState.InOrder());
                        }
                    });
            damage.places().stream()
                    .collect(Collectors.groupingBy(Damage.Place::mount))
                    .forEach((mount, down) -> states.put(mount, down(down)));
        }
        return states;
    }

    private static boolean after(ClusterSnapshot s, Instant end) {
        return Stream.of(s.secrets(), s.auths(), s.everywhere())
                .flatMap(p -> p.whenRead().stream())
                .allMatch(end::isBefore);
    }

    private static MountState down(List<Damage.Place> places) {
        List<String> nodes = places.stream().map(Damage.Place::node).distinct().toList();
        return MountState.Down.of(
                nodes, false, String.join(", ", nodes), places.getFirst().words());
    }

    /// Returns the inputs of [#newerThan(ClusterSnapshot)]. They change far less often than a large run has events.
    List<Object> states() {
        return List.of(places, mounts.stream().filter(CellStatus::done).count(), damage, over());
    }

    public boolean over() {
        return run().verdict().isPresent();
    }

    /// Returns how long the run has taken, up to its verdict.
    public Duration elapsed(Instant now) {
        Instant since = since();
        if (since == null) {
            return Duration.ZERO;
        }
        Instant end = run().endedAt().orElse(now);
        return Duration.between(since, end.isBefore(since) ? since : end);
    }
}
