package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.ReloadStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The newest event of each kind that concerns a whole run, not one cell.
///
/// @param otherMounts surveys of mounts outside the plan
/// @param status status of a cluster-wide reload
/// @param takenOver each change of the active node, oldest first
/// @param checkedAgain the newest check after the verdict
/// @param listed the newest reading of a catalog entry
/// @param inspected the newest reading of what the mounts are set to
/// @param outage the newest finding about nodes that have stopped
/// @param connections each check of database connections, oldest first
/// @param logs the warnings and errors of the nodes' logs, and the gaps in them, oldest first
/// @param unanswered counts the requests outside the steps that have no answer
/// @param newest the newest event of any kind
record LatestEvents(
        OtherMounts otherMounts,
        @Nullable ReloadStatus status,
        ReloadEvent.@Nullable Stopped stopped,
        List<ReloadEvent.TakenOver> takenOver,
        ReloadEvent.@Nullable Closed closed,
        ReloadEvent.@Nullable CheckedAgain checkedAgain,
        ReloadEvent.@Nullable Listed listed,
        ReloadEvent.@Nullable Inspected inspected,
        ReloadEvent.@Nullable Outage outage,
        List<ReloadEvent.ConnectionsChecked> connections,
        List<ReloadEvent> logs,
        int unanswered,
        @Nullable ReloadEvent newest) {
    static LatestEvents none(ReloadPlan plan) {
        OtherMounts otherMounts = new OtherMounts(null, null, plan.followsActive());
        return new LatestEvents(
                otherMounts,
                null,
                null,
                List.of(),
                null,
                null,
                null,
                null,
                null,
                List.of(),
                List.of(),
                0,
                null);
    }

    /// @param sent true once a request was sent
    LatestEvents after(ReloadEvent event, boolean sent) {
        return new LatestEvents(
                event instanceof ReloadEvent.Surveyed e ? otherMounts.after(e, sent) : otherMounts,
                event instanceof ReloadEvent.Reported e ? e.status() : status,
                event instanceof ReloadEvent.Stopped e ? e : stopped,
                event instanceof ReloadEvent.TakenOver e
                        ? Stream.concat(takenOver.stream(), Stream.of(e)).toList()
                        : takenOver,
                event instanceof ReloadEvent.Closed e ? e : closed,
                event instanceof ReloadEvent.CheckedAgain e ? e : checkedAgain,
                event instanceof ReloadEvent.Listed e ? e : listed,
                event instanceof ReloadEvent.Inspected e ? e : inspected,
                event instanceof ReloadEvent.Outage e ? e : outage,
                event instanceof ReloadEvent.ConnectionsChecked e
                        ? Stream.concat(connections.stream(), Stream.of(e)).toList()
                        : connections,
                NodeLogs.notable(event)
                        ? Stream.concat(logs.stream(), Stream.of(event)).toList()
                        : logs,
                switch (event) {
                    case ReloadEvent.Requesting _ -> unanswered + 1;
                    case ReloadEvent.Requested e when !(e.answer() instanceof Answer.Lost) ->
                            unanswered - 1;
                    default -> unanswered;
                },
                event);
    }
}
