package dev.reseat.reload;

import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.TemporaryName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One action or observation in a run. The plan and these events describe a run completely. Sort them by [#number()], never
/// by time.
public sealed interface ReloadEvent {
    /// Position in the run, from 1 without gaps.
    long number();

    /// Time by this computer's clock.
    Instant at();

    /// Refers to a cell, which is one mount at one node.
    ///
    /// @param mount index into [ReloadPlan#mounts()]
    /// @param node index into [ReloadPlan#nodes()]
    record CellRef(int mount, int node) {}

    /// A step is about to be sent. It is on disk before the request leaves. Without an answer the result is *unknown*.
    record Intended(long number, Instant at, int step) implements ReloadEvent {}

    /// The request leaves now. This only adds a time.
    record Sent(long number, Instant at, int step) implements ReloadEvent {}

    record Answered(long number, Instant at, int step, Answer answer) implements ReloadEvent {}

    /// A node's own reading of a mount.
    ///
    /// @param tookMillis response time
    record Read(long number, Instant at, CellRef place, PluginBuild build, long tookMillis)
            implements ReloadEvent {}

    /// A reading that returned nothing about the node itself.
    ///
    /// @param why a clause for the user
    record NotRead(long number, Instant at, CellRef place, String why, Trouble code)
            implements ReloadEvent {
        /// Creates a reading whose trouble no rule tells apart.
        public NotRead(long number, Instant at, CellRef place, String why) {
            this(number, at, place, why, Trouble.OTHER);
        }
    }

    /// Identifies why a reading returned nothing. Journals and exports contain these names: never change them.
    enum Trouble {
        /// The request failed in another way, or the code is one of a newer release.
        OTHER,
        /// The node doesn't have the mount, or no longer has it.
        NO_MOUNT,
        /// Another mount is at the path now.
        ANOTHER_MOUNT,
        /// The server never reports what a mount runs.
        NOT_TOLD,
        /// A standby doesn't answer for itself.
        FORWARDED,
        /// The token may not read the mount.
        DENIED,
        /// The user has stopped watching.
        UNWATCHED
    }

    /// Result of a help request to a mount at a node, before or after its step.
    record Probed(long number, Instant at, CellRef place, Probe probe, long tookMillis)
            implements ReloadEvent {}

    /// Result of a mount's test read at a node, before or after its step.
    record Tested(long number, Instant at, CellRef place, TestResult result, long tookMillis)
            implements ReloadEvent {}

    /// A cell was still undecided at its time limit, or when the user stopped watching.
    ///
    /// @param why a clause for the user
    record GivenUp(long number, Instant at, CellRef place, String why) implements ReloadEvent {}

    /// Mounts outside the plan's cells were probed at each node, because the reload may have affected them too. A survey
    /// before the first request shows which ones were already down.
    ///
    /// @param looked number of probes, one for each mount and node
    /// @param down those that serve no requests
    /// @param untold a clause for each thing that could not be read
    /// @param silent names of the nodes at which a mount should have answered, and told nothing
    /// @param halfStarted those that respond, although their start has failed; `untold` names them too
    record Surveyed(
            long number,
            Instant at,
            int looked,
            List<DownMount> down,
            List<String> untold,
            List<String> silent,
            List<DownMount> halfStarted)
            implements ReloadEvent {
        public Surveyed {
            silent = List.copyOf(silent);
            halfStarted = List.copyOf(halfStarted);
            down = List.copyOf(down);
            untold = List.copyOf(untold);
        }
    }

    /// A mount outside the plan's cells that serves no requests at a node.
    ///
    /// @param node its name
    /// @param words the server's error text
    record DownMount(MountLocation mount, String node, String words) {
        public static final Comparator<DownMount> BY_NODE =
                Comparator.comparing(DownMount::node).thenComparing(DownMount::mount);

        public Key key() {
            return new Key(mount, node);
        }

        public record Key(MountLocation mount, String node) {}
    }

    /// The status of a cluster-wide reload, if the server has it.
    ///
    /// @param poll null in runs of earlier releases
    record Reported(long number, Instant at, ReloadStatus status, @Nullable Poll poll)
            implements ReloadEvent {}

    /// The circumstances of a reading of reports.
    ///
    /// @param waitSeconds the whole time for which more reports are awaited; 0 once that is over
    /// @param unread why the reports couldn't be read, as a clause; empty if they were
    record Poll(int step, int waitSeconds, String unread) {}

    /// A catalog entry was read after it was changed.
    ///
    /// @param sha256 as the catalog has it; empty if it has no such entry
    record Listed(long number, Instant at, String sha256) implements ReloadEvent {}

    /// The node that is active after a step-down, or after another change of the active node. It can be
    /// the same one. If standbys run no plugins, the run's cells are about this node from now on.
    ///
    /// @param node its name; empty if there was none in time
    /// @param asked the address at which Reseat reads it; null if there is no active node, and in older journals
    record TakenOver(long number, Instant at, String node, @Nullable NodeAddress asked)
            implements ReloadEvent {}

    /// After the verdict, everything that the run touched was probed again at each node.
    ///
    /// @param looked number of probes, one for each mount and node
    /// @param down those that serve no requests
    /// @param untold a clause for each thing that could not be checked
    /// @param impaired a clause for each mount that answers, but can't save or fails its test read
    record CheckedAgain(
            long number,
            Instant at,
            int looked,
            List<DownMount> down,
            List<String> untold,
            List<String> impaired)
            implements ReloadEvent {
        /// Returns true if something was probed, and all of it works.
        public boolean allWell() {
            return looked > 0 && down.isEmpty() && untold.isEmpty() && impaired.isEmpty();
        }

        public CheckedAgain {
            down = List.copyOf(down);
            impaired = List.copyOf(impaired);
            untold = List.copyOf(untold);
        }
    }

    /// The cluster as it was at the end of a run, or at a later check.
    ///
    /// @param settings one for each external mount of the plan that could be read
    /// @param unconfirmed names of the nodes that should run the mounts now, and haven't shown it
    record Inspected(long number, Instant at, List<Setting> settings, List<String> unconfirmed)
            implements ReloadEvent {
        public Inspected {
            settings = List.copyOf(settings);
            unconfirmed = List.copyOf(unconfirmed);
        }
    }

    /// The version that a mount starts next, by its own setting or a pin.
    ///
    /// @param mount index into [ReloadPlan#mounts()]
    /// @param running the build at the active node, or at another one that doesn't run that version; null if the plan
    ///     doesn't reload the active node
    record Setting(int mount, String version, @Nullable PluginBuild running) {}

    /// Connections of a database engine were checked at a node. After a reload of the engine, this replaces the node's earlier
    /// results. A move has one such event for each connection.
    ///
    /// @param node its name
    /// @param untold why the engine may have more connections, as a clause; empty if all were checked
    record ConnectionsChecked(
            long number,
            Instant at,
            MountPath engine,
            String node,
            List<ConnectionResult> results,
            String untold)
            implements ReloadEvent {
        public ConnectionsChecked {
            results = List.copyOf(results);
        }
    }

    /// A request that opens a database connection is about to be sent. It is on disk before the request leaves.
    ///
    /// @param request method and path
    record Requesting(long number, Instant at, NodeAddress asked, String request)
            implements ReloadEvent {}

    /// A request of a rehearsal or trial, or one that opens a database connection, with its answer. Its body isn't recorded, because a
    /// plugin's arguments can be secret.
    ///
    /// @param request method and path
    record Requested(long number, Instant at, NodeAddress asked, String request, Answer answer)
            implements ReloadEvent {
        /// Describes an answer that looks like a failure, although a rehearsal or trial has hoped for it. Empty for any other.
        public Optional<String> expected(ReloadPlan plan) {
            if (!(plan.choice().target() instanceof ReloadTarget.Rehearsal rehearsal)) {
                return Optional.empty();
            }
            boolean ownName = (request + "/").endsWith(rehearsal.mount().value());
            boolean atStandby = !asked.equals(PlannedNode.activeOf(plan.nodes()).asked());
            if (atStandby && answer instanceof Answer.Refused refused && refused.redirected()) {
                if (rehearsal.trial()) {
                    return Optional.of("307, as expected");
                }
                return ownName
                        ? Optional.of("307, so the running build starts there")
                        : Optional.empty();
            }
            boolean checksFile =
                    TemporaryName.of(rehearsal.mount()).equals(Optional.of(TemporaryName.QUESTION))
                            && !atStandby;
            if (checksFile
                    && answer instanceof Answer.Failed failed
                    && PluginErrorGuide.programEnded(failed.words())) {
                return Optional.of(failed.status() + ", so its file is right");
            }
            return Optional.empty();
        }
    }

    /// The result of a rehearsal or trial at a node.
    ///
    /// @param node index into [ReloadPlan#nodes()]
    record Tried(long number, Instant at, int node, Probe result) implements ReloadEvent {}

    /// A line of a node's own log about this run. It arrived after the request of its step had left.
    ///
    /// @param node index into [ReloadPlan#nodes()]
    /// @param mount index into [ReloadPlan#mounts()]; -1 if the line names none of them
    record Logged(long number, Instant at, int step, int node, int mount, Says says, String text)
            implements ReloadEvent {}

    /// The meaning of a logged line. Journals and exports contain these names: never change them.
    enum Says {
        /// The server has reloaded the mount, or ended the process that it started.
        RESTART,
        /// The node restarts all its plugins. The text is the cause; empty if the node has ended its log before the line.
        CORE_RESTART,
        ERROR,
        WARNING,
        OTHER
    }

    /// A node's log couldn't be read, or not to the end of a step.
    ///
    /// @param why a clause for the user
    record LogMissed(long number, Instant at, int node, String why) implements ReloadEvent {}

    /// A standby hasn't shown in time that raft has brought it a step, or it has caught up since. One that follows at once has no such
    /// event.
    ///
    /// @param node index into [ReloadPlan#nodes()]
    /// @param index the active node's applied index after its answer; 0 if it told none
    record RaftChecked(long number, Instant at, int step, int node, long index, boolean reached)
            implements ReloadEvent {}

    /// Nodes of the plan have stopped, as a standby does that crashes. A later event replaces this one, also to say that it is over.
    ///
    /// @param stopped names of the nodes that take no connection, and from which no active node hears
    /// @param leaderless true if nodes answer, but none has become active in time
    record Outage(long number, Instant at, List<String> stopped, boolean leaderless)
            implements ReloadEvent {
        public Outage {
            stopped = List.copyOf(stopped);
        }

        public boolean over() {
            return stopped.isEmpty() && !leaderless;
        }
    }

    /// No further step will be sent.
    ///
    /// @param why a sentence for the user
    record Stopped(long number, Instant at, Cause cause, String why, Stop.Code code)
            implements ReloadEvent {}

    /// The run ended with a verdict.
    ///
    /// @param rules version of the rules that produced it
    record Closed(long number, Instant at, Verdict verdict, int rules) implements ReloadEvent {}

    enum Cause {
        /// The user stopped it.
        PERSON,
        /// A mount failed or is down.
        BAD_SIGN,
        /// A precondition of the next request was not met.
        GATE,
        /// The journal could not be written.
        DISK,
        /// The program or the connection ended during the run.
        CRASH
    }
}
