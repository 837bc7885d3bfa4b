package dev.reseat.ui.refresh;

import dev.reseat.vault.address.NodeAddress;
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
/// @param outage true if the cluster can't serve, although a node or its gateway answers
public record RefreshResult(
        RefreshScope depth,
        Instant endedAt,
        Duration took,
        Optional<VaultFailure> line,
        Optional<VaultFailure> lists,
        boolean outage) {
    /// Evaluates a read by its last snapshot.
    ///
    /// @param last without data from earlier snapshots
    /// @param entry the address through which the cluster was read
    public static RefreshResult of(
            RefreshScope depth,
            Instant begunAt,
            Instant endedAt,
            ClusterSnapshot last,
            NodeAddress entry) {
        Optional<VaultFailure> line = trouble(Stream.of(last.token(), last.nodes(), last.rights()));
        Optional<VaultFailure> lists =
                trouble(Stream.of(last.secrets(), last.auths(), last.catalog()));
        boolean outage = line.or(() -> lists).filter(why -> isOutage(why, entry)).isPresent();
        return new RefreshResult(
                depth, endedAt, Duration.between(begunAt, endedAt), line, lists, outage);
    }

    /// A refused token or a rate limit is no outage, because more requests would only make that worse.
    private static boolean isOutage(VaultFailure why, NodeAddress entry) {
        return switch (why) {
            case VaultFailure.Standby _, VaultFailure.Sealed _ -> true;
            case VaultFailure.NotVault gateway -> gateway.mayLackNode();
            // A standby goes on redirecting to a leader that is gone.
            case VaultFailure.Unreachable _, VaultFailure.TimedOut _ ->
                    !why.tried().address().sameAs(entry);
            default -> false;
        };
    }

    private static Optional<VaultFailure> trouble(Stream<Part<?>> parts) {
        return parts.flatMap(p ->
                        p instanceof Part.Unreadable<?>(VaultFailure why) && why.leavesOpen()
                                ? Stream.of(why)
                                : Stream.empty())
                .findFirst();
    }

    RefreshResult withoutListTrouble() {
        return new RefreshResult(depth, endedAt, took, line, Optional.empty(), false);
    }
}
