package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// A reload that failed for one mount at one node. Often only the history knows it: a plugin that couldn't initialize shows the
/// new build and answers every probe.
///
/// @param connection the name of the database connection that failed, below this mount; empty if the mount itself did
/// @param accessor empty if the server reported none
/// @param plugin empty for a neighbor, which failed during the reload of other mounts
/// @param tried the build that should start; without a sha256 if that was unknown
/// @param buildsWhileFailed the builds that the mount may report while it is failed; of a neighbor only the versions, if any are known
/// @param words the server's error text, on one line
/// @param errorForUser only for display; rules read `words`
/// @param run the ID of the run
/// @param hiddenByGlobal true if a standby has answered with an error that a global reload wouldn't show
/// @param reports the number of nodes that had reported, if the error is from a report of Vault Enterprise; otherwise 0
public record FailedReload(
        MountLocation mount,
        String connection,
        String accessor,
        String plugin,
        At node,
        PluginBuild tried,
        Set<PluginBuild> buildsWhileFailed,
        Sign sign,
        Instant at,
        String words,
        String errorForUser,
        String run,
        boolean hiddenByGlobal,
        int reports) {
    /// After this time somebody else may have repaired the mount unseen.
    public static final Duration RECENT = Duration.ofHours(24);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd 'at' HH:mm 'UTC'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /// The evidence for a failure, the strongest first.
    public enum Sign {
        DOWN,
        /// The mount responds, but the server's answer, its log or a test read shows the failure.
        NAMED,
        /// A request failed, and nothing tells whether it did for this mount at this node.
        SUSPECTED,
        /// The answer was lost. That is no failure, but no success either.
        UNANSWERED
    }

    /// The node of a reload.
    ///
    /// @param name its address if the token couldn't read the names
    /// @param alone false if the result is about whichever node serves the mount, because standbys show nothing of their own
    public record At(String name, NodeAddress asked, boolean alone) {
        public boolean named() {
            return !name.equals(asked.value());
        }

        /// Returns true for the same node. An address counts only without a name, because it can lead to several nodes in turn.
        public boolean is(String otherName, NodeAddress otherAsked) {
            boolean unnamed = !named() || otherName.equals(otherAsked.value());
            // Nodes that share a host name have their address in their name, but only while two are
            // listed.
            boolean alike =
                    name.startsWith(otherName + " at ") || otherName.startsWith(name + " at ");
            return name.equals(otherName) || ((unnamed || alike) && asked.equals(otherAsked));
        }

        public boolean is(Node node) {
            return is(node.name(), node.asked());
        }

        /// Returns true if a reload at that node replaces the result at this one.
        public boolean covers(String otherName, NodeAddress otherAsked) {
            return !alone || is(otherName, otherAsked);
        }

        /// Finds the node that shows how the mount is now.
        public Optional<Node> in(ClusterSnapshot snapshot) {
            return alone
                    ? snapshot.nodes().known().flatMap(n -> n.stream().filter(this::is).findFirst())
                    : snapshot.active();
        }

        /// Returns true if the node takes no connection, or the cluster's list has dropped it.
        public boolean missingFrom(ClusterSnapshot snapshot) {
            if (!alone || !(snapshot.nodes() instanceof Part.Known<?>)) {
                return false;
            }
            return in(snapshot)
                    .map(n -> n.absent() || n.trouble() instanceof VaultFailure.Unreachable)
                    .orElse(named());
        }

        /// Returns true if the storage names no member that could be the node. The list of nodes alone drops a node that is only away.
        public boolean removedFrom(ClusterSnapshot snapshot) {
            return alone
                    && named()
                    && snapshot.nodes() instanceof Part.Known<?>
                    && snapshot.raft() instanceof Part.Known<?>
                    && snapshot.unlisted().isEmpty()
                    && in(snapshot).isEmpty();
        }
    }

    public FailedReload {
        buildsWhileFailed = Set.copyOf(buildsWhileFailed);
    }

    /// Returns the same for a node that may have failed alike. That counts only while it runs the build.
    public FailedReload suspectedAt(At other) {
        return new FailedReload(
                mount,
                connection,
                accessor,
                plugin,
                other,
                tried,
                Set.of(tried),
                Sign.SUSPECTED,
                at,
                words,
                errorForUser,
                run,
                false,
                0);
    }

    /// Returns a lost answer as a suspected failure if its node is missing, because the reload may have crashed it.
    public FailedReload seenIn(ClusterSnapshot snapshot) {
        if (!unanswered() || !recentAt(snapshot.begunAt()) || !node.missingFrom(snapshot)) {
            return this;
        }
        String why = "the node has never answered this reload, and doesn’t answer now.";
        return new FailedReload(
                mount,
                connection,
                accessor,
                plugin,
                node,
                tried,
                buildsWhileFailed,
                Sign.SUSPECTED,
                at,
                why,
                why,
                run,
                false,
                0);
    }

    /// Returns the same for an error in a report. The sender may serve the old build, so no reading or probe of it ends that.
    ///
    /// @param builds those that the active node may show until somebody goes back
    public FailedReload reportedBy(String sender, int count, Set<PluginBuild> builds) {
        return new FailedReload(
                mount,
                connection,
                accessor,
                plugin,
                new At(sender, new NodeAddress(""), false),
                tried,
                builds,
                sign,
                at,
                words,
                errorForUser,
                run,
                false,
                count);
    }

    public FailedReload withErrorForUser(String error) {
        return new FailedReload(
                mount,
                connection,
                accessor,
                plugin,
                node,
                tried,
                buildsWhileFailed,
                sign,
                at,
                words,
                error,
                run,
                hiddenByGlobal,
                reports);
    }

    public boolean reported() {
        return reports > 0;
    }

    public boolean recentAt(Instant time) {
        return at.plus(RECENT).isAfter(time);
    }

    public boolean suspected() {
        return sign == Sign.SUSPECTED;
    }

    public boolean unanswered() {
        return sign == Sign.UNANSWERED;
    }

    public boolean ofNeighbor() {
        return plugin.isEmpty();
    }

    /// Returns true for a neighbor that responds, although its start has failed.
    public boolean halfStarted() {
        return ofNeighbor() && sign == Sign.NAMED && !ofConnection();
    }

    /// Returns true for a neighbor that responds, but may have restarted with a version that can't initialize.
    public boolean doubted() {
        return ofNeighbor() && suspected() && !ofConnection();
    }

    public boolean ofConnection() {
        return !connection.isEmpty();
    }

    public PluginType type() {
        return ofConnection() ? PluginType.DATABASE : mount.path().type();
    }

    /// Names the mount or the connection.
    ///
    /// @param here the namespace from which the user looks
    public String subject(Namespace here) {
        return mount.seenFrom(here) + (ofConnection() ? DatabaseConnection.BELOW + connection : "");
    }

    /// Returns true if a node's own reading shows another mount, none, or a build that had no part in the failure.
    public boolean endedBy(MountReading seen, ServerTraits traits) {
        return seen instanceof MountReading.NoMount
                || (seen instanceof MountReading.Own own
                        && (!isAbout(own.accessor())
                                || hasLeftProcess(own.running(), traits)
                                || (restarted(own, traits) && !tried(own.running()))));
    }

    /// Returns true if the mount has started since, or was down and answers. It may have failed again then: a plugin that can't
    /// initialize looks the same.
    public boolean fadedBy(MountReading seen, Probe probe, ServerTraits traits) {
        if (reported()) {
            return false;
        }
        boolean answers = probe instanceof Probe.Serves || probe instanceof Probe.CannotSave;
        return (sign == Sign.DOWN && answers)
                || (seen instanceof MountReading.Own own && restarted(own, traits));
    }

    /// Compares only the version, because a neighbor can show an older sha256 than its process has.
    private boolean hasLeftProcess(PluginBuild running, ServerTraits traits) {
        return ofNeighbor()
                && !buildsWhileFailed.isEmpty()
                && !running.blank()
                && !traits.failed(running)
                && buildsWhileFailed.stream().noneMatch(b -> b.version().equals(running.version()));
    }

    private boolean restarted(MountReading.Own seen, ServerTraits traits) {
        return !ofNeighbor()
                && !ofConnection()
                && !traits.failed(seen.running())
                && !buildsWhileFailed.contains(seen.running());
    }

    /// Returns false if the accessor belongs to a later mount at the same path.
    public boolean isAbout(String otherAccessor) {
        return accessor.isEmpty() || otherAccessor.isEmpty() || accessor.equals(otherAccessor);
    }

    /// Returns true for the build that failed. Another binary under the same version hasn't failed.
    public boolean tried(PluginBuild build) {
        return !ofNeighbor()
                && tried.version().equals(build.version())
                && (tried.sha256().isEmpty()
                        || build.sha256().isEmpty()
                        || tried.sha256().equals(build.sha256()));
    }

    /// Returns true if a connection of this namespace has failed with this build.
    public boolean tried(DatabaseConnection other, PluginBuild build) {
        return mount.path().equals(other.engine())
                && connection.equals(other.name())
                && tried(build);
    }

    /// Formats the time alike on every computer, because plans and reports keep it.
    public String when() {
        return when(at);
    }

    static String when(Instant time) {
        return TIME.format(time);
    }
}
