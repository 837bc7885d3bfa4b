package dev.reseat.vault.snapshot;

import java.util.List;

/// The other clusters that Vault Enterprise replicates with, each by its name or address.
///
/// @param performance clusters that run plugins themselves
/// @param recovery disaster recovery secondaries, which run plugins only once they are promoted
public record Replication(List<String> performance, List<String> recovery) {
    public Replication {
        performance = List.copyOf(performance);
        recovery = List.copyOf(recovery);
    }
}
