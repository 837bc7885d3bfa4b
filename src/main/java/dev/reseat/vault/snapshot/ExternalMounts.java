package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Mounts with external plugins in all namespaces that the token can see, as each node runs them. A snapshot also has
/// the builtin mounts whose probe has failed, or has no clear answer.
///
/// @param rows one for each mount and node
/// @param gaps a clause for each thing that could not be read
/// @param nodeByGap the name of the node, for each gap that is about a whole node
/// @param unprobed number of rows that haven't had their turn, because each reading probes only some
/// @param forbidden the gaps about other namespaces that the token has no right to see
/// @param hosts the nodes that run plugins, and so must answer for each mount
/// @param missedMoves these have no rows
/// @param others what else the other namespaces need from the catalog
public record ExternalMounts(
        List<Row> rows,
        List<String> gaps,
        Map<String, String> nodeByGap,
        int unprobed,
        Set<String> forbidden,
        List<Host> hosts,
        MissedMoves missedMoves,
        OtherTables others) {
    public static final ExternalMounts NONE = new ExternalMounts(List.of(), List.of());

    public ExternalMounts {
        rows = List.copyOf(rows);
        gaps = List.copyOf(gaps);
        nodeByGap = Map.copyOf(nodeByGap);
        forbidden = Set.copyOf(forbidden);
        hosts = List.copyOf(hosts);
    }

    public ExternalMounts(
            List<Row> rows,
            List<String> gaps,
            Map<String, String> nodeByGap,
            int unprobed,
            Set<String> forbidden,
            List<Host> hosts) {
        this(rows, gaps, nodeByGap, unprobed, forbidden, hosts, MissedMoves.NONE, OtherTables.NONE);
    }

    public ExternalMounts(List<Row> rows, List<String> gaps, Map<String, String> nodeByGap) {
        this(rows, gaps, nodeByGap, 0, Set.of(), List.of());
    }

    public ExternalMounts(List<Row> rows, List<String> gaps) {
        this(rows, gaps, Map.of());
    }

    /// Returns true if the node at this address was asked, and has answered this token itself.
    public boolean answersItself(NodeAddress node) {
        return hosts.stream()
                .anyMatch(host -> node.equals(host.asked()) && host.reply() == Reply.OWN);
    }

    /// A node that runs plugins.
    ///
    /// @param asked the address in its rows; null if it wasn't asked
    /// @param unread why rows of it are missing, as a clause; empty if its lists were read
    public record Host(String name, @Nullable NodeAddress asked, String unread, Reply reply) {}

    /// The reaction of a node when this token asks for its mounts.
    public enum Reply {
        /// It answers for itself.
        OWN,
        /// It forwards or refuses the request, or Reseat can't ask it.
        NOT_OWN,
        /// It gives no answer at all. A standby does that while it starts its plugins.
        SILENCE
    }

    /// One mount at one node.
    ///
    /// @param plugin its name in the catalog
    /// @param running as reported by that node
    /// @param down the server's error text if the mount answered no probe there; empty if it did, or wasn't probed
    /// @param cannotSave true if it answers, but its server can't write for it. See `Probe.CannotSave`.
    /// @param unanswered why no probe shows whether it responds there, as a clause; empty if one does
    /// @param setTo the version that it is set to
    /// @param awaitsRestart when it was found unable to save, if it answers and its server shows no restart. Without `cannotSave`, that
    ///     is only a note.
    public record Row(
            NodeAddress node,
            MountLocation mount,
            String plugin,
            PluginBuild running,
            String down,
            boolean cannotSave,
            String unanswered,
            String setTo,
            @Nullable Instant awaitsRestart) {
        private static final String UNPROBED = "no probe has been sent yet";

        public Row(
                NodeAddress node,
                MountLocation mount,
                String plugin,
                PluginBuild running,
                String down,
                boolean cannotSave,
                String unanswered,
                String setTo) {
            this(node, mount, plugin, running, down, cannotSave, unanswered, setTo, null);
        }

        public Row(
                NodeAddress node,
                MountLocation mount,
                String plugin,
                PluginBuild running,
                String down,
                boolean cannotSave) {
            this(node, mount, plugin, running, down, cannotSave, "", running.version());
        }

        /// Creates a row for a mount that isn't known to be down.
        public Row(NodeAddress node, MountLocation mount, String plugin, PluginBuild running) {
            this(node, mount, plugin, running, "", false);
        }

        /// Returns the mount as far as this row tells. That lacks whether it overrides a pin.
        public Mount asMount() {
            return new Mount(mount.path(), plugin, "", "", setTo, running, "");
        }

        public Row at(NodeAddress other) {
            return new Row(
                    other,
                    mount,
                    plugin,
                    running,
                    down,
                    cannotSave,
                    unanswered,
                    setTo,
                    awaitsRestart);
        }

        public Row withRunning(PluginBuild build) {
            return new Row(
                    node, mount, plugin, build, down, cannotSave, unanswered, setTo, awaitsRestart);
        }

        public Row withDown(String words) {
            return new Row(node, mount, plugin, running, words, false, "", setTo);
        }

        public Row withCannotSave() {
            return new Row(node, mount, plugin, running, "", true, "", setTo);
        }

        public Row awaitingRestart(@Nullable Instant since) {
            return new Row(
                    node, mount, plugin, running, down, cannotSave, unanswered, setTo, since);
        }

        public Row withUnanswered(String why) {
            return new Row(node, mount, plugin, running, "", false, why, setTo);
        }

        public Row withoutProbe() {
            return withUnanswered(UNPROBED);
        }

        /// Returns true if it hasn't had its turn.
        public boolean unprobed() {
            return unanswered.equals(UNPROBED);
        }
    }
}
