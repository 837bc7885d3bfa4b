package dev.reseat.ui.refresh;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of a read.
///
/// @param endedAt when the last response arrived
/// @param took from the first request to the last response
/// @param line the network, token or server problem that kept nodes or token unread; empty if there was none
/// @param lists the same for the catalog and the mount tables
public record RefreshResult(
        RefreshScope depth,
        Instant endedAt,
        Duration took,
        Optional<VaultFailure> line,
        Optional<VaultFailure> lists) {
    /// Evaluates a read by its last snapshot.
    ///
    /// @param last without data from earlier snapshots
    public static RefreshResult of(
            RefreshScope depth, Instant begunAt, Instant endedAt, ClusterSnapshot last) {
        return new RefreshResult(
                depth,
                endedAt,
                Duration.between(begunAt, endedAt),
                trouble(Stream.of(last.token(), last.nodes(), last.rights())),
                trouble(Stream.of(last.secrets(), last.auths(), last.catalog())));
    }

    private static Optional<VaultFailure> trouble(Stream<Part<?>> parts) {
        return parts.flatMap(p ->
                        p instanceof Part.Unreadable<?>(VaultFailure why) && why.leavesOpen()
                                ? Stream.of(why)
                                : Stream.empty())
                .findFirst();
    }

    RefreshResult withoutListTrouble() {
        return new RefreshResult(depth, endedAt, took, line, Optional.empty());
    }
}
