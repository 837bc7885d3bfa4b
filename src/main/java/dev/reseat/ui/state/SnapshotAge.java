package dev.reseat.ui.state;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Says when the shown snapshot was read. It is as old as its oldest list; the nodes may be newer.
///
/// @param oldest when the oldest list was read, or the oldest other part if there is no list; empty before the first read
/// @param connectionsBefore when the oldest database connection was read, if noticeably earlier: those are cached for a few
///     minutes
/// @param oneRead true if all lists come from one read
public record SnapshotAge(
        Optional<Instant> oldest, Optional<Instant> connectionsBefore, boolean oneRead) {
    private static final Duration NOTICEABLE = Duration.ofSeconds(3);

    public static SnapshotAge of(ClusterSnapshot snapshot) {
        List<Instant> lists =
                times(List.of(snapshot.catalog(), snapshot.secrets(), snapshot.auths()));
        List<Instant> times = lists.isEmpty() ? times(snapshot.parts()) : lists;
        Optional<Instant> oldest = times.stream().min(Instant::compareTo);
        return new SnapshotAge(
                oldest,
                oldest.flatMap(at -> connections(snapshot, at)),
                snapshot.complete()
                        && oldest.filter(at -> !at.isBefore(snapshot.begunAt())).isPresent());
    }

    private static Optional<Instant> connections(ClusterSnapshot snapshot, Instant oldest) {
        return snapshot.databases()
                .known()
                .flatMap(d -> d.oldest(d.readAt().keySet().stream()))
                .filter(at -> at.plus(NOTICEABLE).isBefore(oldest));
    }

    private static List<Instant> times(List<Part<?>> parts) {
        return parts.stream().flatMap(p -> p.whenRead().stream()).toList();
    }
}
