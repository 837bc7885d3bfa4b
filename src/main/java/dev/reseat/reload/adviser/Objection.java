package dev.reseat.reload.adviser;

import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.List;
import java.util.Optional;

/// A reason not to recommend a step. Each owns its sentence and what the user does about it.
sealed interface Objection {

    /// The effect on the other steps.
    enum Holds {
        NOTHING,
        /// The move doesn't go on, and going back may replace the step.
        THE_MOVE,
        /// No step is recommended before the manual ones are done.
        EVERYTHING
    }

    default Holds holds() {
        return Holds.THE_MOVE;
    }

    /// Returns false if the user can't choose the step either.
    default boolean leavesOffer() {
        return true;
    }

    /// Returns the manual steps that end it.
    default List<ManualStep> cure() {
        return List.of();
    }

    /// Returns the sentence that stands above the steps.
    default Optional<String> note() {
        return Optional.empty();
    }

    private static List<ManualStep> removeCause(String text) {
        return List.of(new ManualStep(ManualStep.Kind.REMOVE_CAUSE, text));
    }

    private static String build(FailedReload failure) {
        return failure.plugin() + " " + failure.tried().label();
    }

    /// A check stops its plan.
    record PlanStops(Holds holds, List<ManualStep> cure) implements Objection {
        @Override
        public boolean leavesOffer() {
            return false;
        }
    }

    /// The earlier version can't start.
    ///
    /// @param note empty after a good run, where a missing way back needs no note
    record NoWayBack(Optional<String> note) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public boolean leavesOffer() {
            return false;
        }
    }

    /// The earlier version may fail too.
    ///
    /// @param note empty after a good run, or if a manual step says it all
    /// @param asked true if another manual step already asks to make sure of that version
    record Relapse(Optional<String> note, boolean asked) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return asked ? List.of() : removeCause("Make sure that the earlier version works.");
        }
    }

    /// Somebody else has set a version since, which it would undo.
    record OverwritesSetting(String why) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return removeCause("Make sure that nobody needs the version that is set now.");
        }

        @Override
        public Optional<String> note() {
            return Optional.of(why);
        }
    }

    /// It ends a process in which other mounts still work.
    ///
    /// @param neighbors empty if none of them was read
    /// @param unanswered true if only an answer is lost, so that no cause is known
    record HarmsNeighbors(List<String> neighbors, boolean unanswered) implements Objection {
        @Override
        public List<ManualStep> cure() {
            String first =
                    unanswered
                            ? "Look in the server log whether the reload has failed,"
                            : "Remove the cause";
            String named =
                    neighbors.isEmpty()
                            ? "mounts of the same version that Reseat hasn’t read"
                            : Plurals.some(neighbors);
            return removeCause(
                    "%s before you reload or go back. Both may restart %s, which could then fail too."
                            .formatted(first, named));
        }
    }

    /// It opens sessions at a database that has had no room for one.
    ///
    /// @param cure empty if the verdict names it
    /// @param reloads false for a move of connections
    record NoRoom(List<ManualStep> cure, boolean reloads) implements Objection {
        @Override
        public Optional<String> note() {
            return Optional.of(
                    reloads
                            ? "A connection opens by itself once its database has room. Only then reload its engine, which ends this alarm."
                            : "Each connection that moves takes another session, so make room first.");
        }
    }

    /// It reloads doubted mounts, which may work, with a build that may still fail.
    record EndangersDoubted(List<String> mounts) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    "Remove the cause of the failure, then reload %s. Until then, a reload could break a mount that works."
                            .formatted(Plurals.some(mounts)));
        }
    }

    /// It starts a build that has failed on a mount that works.
    record SpreadsToMounts(FailedReload failure, Namespace here) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    "Start %s on no other mount until a reload of %s has succeeded."
                            .formatted(build(failure), failure.subject(here)));
        }
    }

    /// It starts a build with which another mount is down.
    record DownElsewhere(String build, MountPath mount) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    "Start %s on no other mount until a reload of %s has succeeded."
                            .formatted(build, mount));
        }
    }

    /// It takes a build that has failed to a further node.
    record SpreadsToNodes(FailedReload failure, Namespace here) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    "Start %s on no other node until a reload of %s has succeeded on %s."
                            .formatted(
                                    build(failure), failure.subject(here), failure.node().name()));
        }
    }

    /// It continues after a bad run, and the history can't tell what has failed.
    record HistoryUnread(String why) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    why + " Make sure that the reloaded mounts work before you continue.");
        }
    }

    /// It starts a version that is still set, although a reload of it has gone badly.
    record LeftSet(String why) implements Objection {
        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    why + " Make sure that it starts, or set the earlier version again.");
        }
    }

    /// Standbys would refuse it, because they are set to another version.
    record StandbysMissedVersion(List<ManualStep> cure) implements Objection {
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }
    }

    /// It restarts what works, from a file that may hold another build.
    record FileReplaced(List<ManualStep> cure) implements Objection {}

    /// It moves to a version outside any series, and that version has failed.
    record FailedVersion(FailedReload failure, Namespace here) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return removeCause("Make sure that %s works.".formatted(build(failure)));
        }

        @Override
        public Optional<String> note() {
            return Optional.of(
                    "%s has failed for %s.".formatted(build(failure), failure.subject(here)));
        }
    }

    /// It takes mounts to a version outside any series, although they may still serve.
    record NoLastResort(List<String> mounts) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return removeCause(
                    "Make sure that this version works, because %s may still serve on the active node."
                            .formatted(Plurals.some(mounts)));
        }
    }

    /// It moves down to a version that the file may not hold either.
    record OnlyWrongSum(GuessedDowngrade guess) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public Optional<String> note() {
            return Optional.of(
                    "%s has failed on its sha256. That doesn’t show which build its file holds."
                            .formatted(guess.set().fullName()));
        }
    }

    /// It brings a mount back on the active node, and leaves out standbys on which that is down too.
    record LeavesStandbysDown(List<String> standbys) implements Objection {
        @Override
        public Optional<String> note() {
            return Optional.of(
                    "%s must be repaired before the active node."
                            .formatted(Plurals.some(standbys)));
        }
    }

    /// No reload brings its mounts back on these standbys, and a write could crash them once the active node can save.
    record StandbysNeedRestart(List<ManualStep> cure) implements Objection {
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }
    }

    /// A policy has refused the last two runs.
    record RefusedTwice() implements Objection {
        @Override
        public List<ManualStep> cure() {
            String text =
                    "The server has refused this reload twice. Use a token whose policy allows its parameters.";
            return List.of(new ManualStep(ManualStep.Kind.SIGN_IN, text));
        }
    }

    /// It repairs what only a test read has shown, and the last repair's token was denied that read. The mounts may work.
    record ReadDenied(ManualStep byHand) implements Objection {
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }

        @Override
        public List<ManualStep> cure() {
            String text = "To end the failure, retry with a token that may do that read.";
            return List.of(byHand, new ManualStep(ManualStep.Kind.SIGN_IN, text));
        }
    }

    /// The node has stayed active after the last step-down.
    record StaysActive(String node) implements Objection {
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }

        @Override
        public List<ManualStep> cure() {
            String text =
                    "%s has stayed active after a step-down. Restart its server instead."
                            .formatted(node);
            return List.of(new ManualStep(ManualStep.Kind.RESTART_SERVER, text).on(List.of(node)));
        }
    }

    /// It starts a build at a node where that has failed twice.
    record FailedTwice(String why) implements Objection {
        static final String JUST_NOW = "The second attempt had no success either.";

        private static final String CURE =
                "Reload only once you have found the cause, because a third attempt would end alike.";

        /// Names the failure if the last run was no attempt at it. That run may have gone well.
        static FailedTwice of(FailedReload second, Situation s) {
            return new FailedTwice(
                    s.attempts().inLastRun(second)
                            ? JUST_NOW
                            : "Earlier, %s %s failed twice for %s."
                                    .formatted(
                                            second.plugin(),
                                            second.tried().label(),
                                            second.subject(s.here())));
        }

        @Override
        public List<ManualStep> cure() {
            return removeCause(CURE);
        }

        @Override
        public Optional<String> note() {
            return Optional.of(why);
        }
    }

    /// It repeats a reload that has made a neighbor fail twice. The reloaded mounts respond, so that is no reason to go back.
    record NeighborsFailedTwice() implements Objection {
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return removeCause(FailedTwice.CURE);
        }

        @Override
        public Optional<String> note() {
            return Optional.of("Two reloads have each made another mount fail.");
        }
    }

    /// The last retry of a reported failure got too few reports. Another one would end alike.
    record TooFewReports(FailedReload failure, Namespace here) implements Objection {
        /// The retry may have worked, so a missing report is no reason to go back.
        @Override
        public Holds holds() {
            return Holds.EVERYTHING;
        }

        @Override
        public List<ManualStep> cure() {
            return List.of(
                    new ManualStep(
                            ManualStep.Kind.REACH_NODES,
                            "Make sure that all nodes run before you retry."));
        }

        @Override
        public Optional<String> note() {
            return Optional.of(
                    "The failure of %s stands until a global reload gets %s without an error."
                            .formatted(
                                    failure.subject(here),
                                    Plurals.of(failure.reports(), "report")));
        }
    }

    /// The version is hopeless, or a check has found that a node still can't start it. A way back is open.
    ///
    /// @param note says which cause is still there
    record GoingBackIsBetter(Optional<String> note) implements Objection {}

    /// Reseat can't read the mounts, or the cluster lacks a node or a leader. The situation names the manual steps.
    record ClusterComesFirst(boolean leavesOffer) implements Objection {
        /// A step that a stopped node rules out must not hold the way back, which has its own objection.
        @Override
        public Holds holds() {
            return leavesOffer ? Holds.EVERYTHING : Holds.THE_MOVE;
        }
    }

    /// It continues a move that the user has stopped or partly undone, perhaps on purpose.
    record MayBeIntended(String why) implements Objection {
        @Override
        public Holds holds() {
            return Holds.NOTHING;
        }

        @Override
        public Optional<String> note() {
            return Optional.of(why);
        }
    }

    /// The logged cause rules out that a reload of this build helps.
    record NeedsNewerBuild() implements Objection {}
}
