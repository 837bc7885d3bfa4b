package dev.reseat.vault.snapshot;

import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Words for mounts that couldn't save on a server without high availability. A restart cures them, but no answer shows it.
public final class AwaitedRestart {
    private AwaitedRestart() {}

    /// Names those of some rows that await a restart, with the newest of their times. Empty if none does.
    ///
    /// @param here the namespace from which the user looks
    public static Optional<String> sentence(Stream<Row> among, Namespace here) {
        List<Row> rows = among.filter(row -> row.awaitsRestart() != null).toList();
        List<String> mounts =
                rows.stream().map(row -> row.mount().seenFrom(here)).sorted().toList();
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.awaitsRestart()))
                .max(Comparator.naturalOrder())
                .map(since -> sentence(Plurals.some(mounts), since));
    }

    static String sentence(String subject, Instant since) {
        return "%s can’t save, unless you have restarted the server since the outage on %s. Try a write to be sure."
                .formatted(subject, FailedReload.when(since));
    }
}
