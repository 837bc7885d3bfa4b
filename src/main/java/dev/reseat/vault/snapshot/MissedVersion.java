package dev.reseat.vault.snapshot;

import java.util.List;

/// Describes standbys on which a mount is set to another version than on the active node.
///
/// A standby that catches up while it starts can miss such a change, although its raft index is current. It keeps the earlier
/// version until it restarts (observed with OpenBao 2.7.2). One that only lags looks the same.
public final class MissedVersion {

    private MissedVersion() {}

    /// Says what helps, in a sentence.
    public static String cure(List<String> standbys) {
        return (standbys.size() == 1
                        ? "%s lacks a change. If that stays so, restart and unseal it first, while all other nodes run."
                        : "%s lack a change. If that stays so, restart and unseal each of them first, while all other nodes run.")
                .formatted(NodeReports.joined(standbys));
    }
}
