package dev.reseat.reload;

import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The user's input for a plan.
///
/// @param pace ignored for a plugin, which takes one request by name
/// @param nodes the nodes to reload one after the other, by the addresses at which Reseat reads them; empty for the active
///     one or the whole cluster. The planner decides the order.
/// @param version the version to set on each mount before its reload; null to reload what is configured
/// @param byBatch true to set a version that hasn't run yet only on the mounts of the next request. Another active node, or a
///     restarting standby, would start it on every mount that is set to it. False to return to a version that has run: that is
///     set on all mounts first.
/// @param earlier the mounts that earlier runs of the same move have changed, as they were before the move
/// @param globalForSilence true if the user named no scope, and only a silent standby has made it global. It outlasts the
///     silence, because the same choice is planned again before it is sent.
public record ReloadChoice(
        ReloadTarget target,
        ReloadScope scope,
        Pace pace,
        List<NodeAddress> nodes,
        @Nullable String version,
        boolean byBatch,
        Pinning pinning,
        List<PlannedMount> earlier,
        boolean globalForSilence) {
    /// The change to the pins of the chosen plugins. A pin decides for all mounts of its plugin, in all namespaces.
    public enum Pinning {
        /// A pin stays, unless a version is chosen: then it moves, because servers refuse to set a version beside a pin.
        KEEP,
        SET,
        /// Removes the pin, so that each mount starts its own version again.
        REMOVE
    }

    public ReloadChoice {
        nodes = List.copyOf(nodes);
        earlier = List.copyOf(earlier);
    }

    /// Creates a choice whose scope doesn't depend on a silent standby.
    public ReloadChoice(
            ReloadTarget target,
            ReloadScope scope,
            Pace pace,
            List<NodeAddress> nodes,
            @Nullable String version,
            boolean byBatch,
            Pinning pinning,
            List<PlannedMount> earlier) {
        this(target, scope, pace, nodes, version, byBatch, pinning, earlier, false);
    }

    /// Creates a choice that follows no other run.
    public ReloadChoice(
            ReloadTarget target,
            ReloadScope scope,
            Pace pace,
            List<NodeAddress> nodes,
            @Nullable String version,
            boolean byBatch,
            Pinning pinning) {
        this(target, scope, pace, nodes, version, byBatch, pinning, List.of());
    }

    /// Creates a choice that sets a version on all mounts first.
    public ReloadChoice(
            ReloadTarget target,
            ReloadScope scope,
            Pace pace,
            List<NodeAddress> nodes,
            @Nullable String version) {
        this(target, scope, pace, nodes, version, false, Pinning.KEEP);
    }

    /// Creates a choice for the active node or the whole cluster.
    public ReloadChoice(ReloadTarget target, ReloadScope scope, Pace pace) {
        this(target, scope, pace, List.of(), null);
    }

    public ReloadChoice withGlobalForSilence(boolean forSilence) {
        return new ReloadChoice(
                target, scope, pace, nodes, version, byBatch, pinning, earlier, forSilence);
    }

    /// Returns a copy that only reloads.
    public ReloadChoice withoutVersion() {
        return new ReloadChoice(
                target, scope, pace, nodes, null, false, pinning, earlier, globalForSilence);
    }

    /// Returns true if the plan sets versions or pins before it reloads.
    public boolean changesVersions() {
        return version != null || pinning != Pinning.KEEP;
    }

    /// Returns true if the plan changes the pin of a plugin.
    ///
    /// @param pinned the version that it is pinned to now; empty if none
    public boolean changesPin(String pinned) {
        return switch (pinning) {
            case KEEP -> version != null && !pinned.isEmpty();
            case SET -> true;
            case REMOVE -> !pinned.isEmpty();
        };
    }

    /// The version that a plugin is pinned to after the change; empty for none.
    public String pinAfter(String pinned) {
        if (!changesPin(pinned)) {
            return pinned;
        }
        return pinning == Pinning.REMOVE || version == null ? "" : version;
    }

    public boolean nodeByNode() {
        return nodes.size() > 1;
    }

    /// Returns true if it sets a version on all of its mounts first, as only a way back does.
    public boolean goesBack() {
        return changesVersions() && !byBatch;
    }
}
