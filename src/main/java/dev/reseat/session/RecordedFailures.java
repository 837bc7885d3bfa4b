package dev.reseat.session;

import dev.reseat.vault.snapshot.FailedReload;
import java.util.List;

/// The failed reloads of one cluster by the history alone, whatever the cluster shows now. Each list has the newest first.
///
/// @param open those that are the last known reload of their mount at their node
/// @param replaced those that a reload of another build has followed, and reloads whose answer was lost
/// @param unread why failures may be missing, as a sentence; empty if none is
public record RecordedFailures(
        List<FailedReload> open, List<FailedReload> replaced, String unread) {
    public static final RecordedFailures NONE = new RecordedFailures(List.of(), List.of(), "");
}
