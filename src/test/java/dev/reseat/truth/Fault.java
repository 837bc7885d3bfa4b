package dev.reseat.truth;

import java.util.Locale;

/// What goes wrong in a run.
sealed interface Fault {
    /// Nothing.
    record None() implements Fault {}

    /// The program that a planned mount starts next is bad on one node.
    ///
    /// @param millis how long a slow one takes to start
    record BadProgram(Who who, Harm harm, int millis) implements Fault {}

    /// The program that the moved mounts start next works only on the active node.
    record StandbysFail(Harm harm) implements Fault {}

    /// A node is hit while a request is out.
    ///
    /// @param millis how long after the first request was sent
    record BadNode(Who who, Blow blow, int millis) implements Fault {}

    /// The active node loses its lead while a request is out. Only played where standbys run no plugins.
    ///
    /// @param fileMissing the others lack the program that a planned mount starts next
    /// @param millis how long after the first request was sent
    record LeadMoves(Blow blow, boolean fileMissing, int millis) implements Fault {}

    /// One version is pinned for all mounts of the first one's plugin.
    record Pinned(String version) implements Fault {}

    /// The connection of the first request is harmed.
    ///
    /// @param millis how long after the first request was sent it is cut
    record BadLine(Line line, int millis) implements Fault {}

    /// Another administrator works on the same mounts while a request is out.
    ///
    /// @param millis how long after the first request was sent
    record SecondAdministrator(Deed deed, int millis) implements Fault {}

    /// The program could not start when the node that leads was unsealed, and can start again.
    ///
    /// @param revived who has reloaded its mounts since, before the run that is judged
    record DeadAtUnsealing(Reviver revived) implements Fault {}

    /// The administrator's token is revoked while a request is out.
    ///
    /// @param millis how long after the first request was sent
    record TokenRevoked(int millis) implements Fault {}

    /// The program that a planned mount starts next answers no request.
    ///
    /// @param everywhere on all nodes, not only on `who`
    record Hangs(Who who, boolean everywhere) implements Fault {}

    /// A node serves on, but Reseat can't reach it.
    ///
    /// @param fileMissing it also lacks the program that a planned mount starts next
    /// @param step the request after whose answer it begins, modulo their number; negative for before the plan
    record Unreachable(Who who, boolean fileMissing, int step) implements Fault {}

    /// The active node stands still until the verdict, with all connections open.
    ///
    /// @param fileMissing the others lack the program that a planned mount starts next
    /// @param millis how long after the first request was sent
    record Frozen(boolean fileMissing, int millis) implements Fault {}

    /// A move is cut off between two requests.
    ///
    /// @param step the request after whose answer it happens, modulo their number
    record CutOff(Cut cut, int step) implements Fault {}

    /// Raft reaches a standby late, from just before the first reload.
    record Lags(Who who, Lag lag) implements Fault {}

    /// The same job has run before, and the program failed on the active node.
    ///
    /// @param mended the program works again when the job runs the second time
    record SecondRun(Harm harm, boolean mended) implements Fault {}

    /// The program that the moved mounts start next fails on all nodes, and then something makes that harder to see.
    record TwoFaults(Harm harm, Sequel sequel) implements Fault {}

    /// The second of two faults.
    enum Sequel {
        /// The active node steps down while the first mount starts.
        FAILOVER_BEFORE_ANSWER,
        /// It steps down between its answer and the verdict.
        FAILOVER_AFTER_ANSWER,
        ANSWER_LOST,
        ANSWER_SPOILT,
        /// It restarts after the verdict.
        RESTART;

        boolean failover() {
            return this == FAILOVER_BEFORE_ANSWER || this == FAILOVER_AFTER_ANSWER;
        }
    }

    /// The course of a lag.
    enum Lag {
        /// It lasts 4 s, and the program that a planned mount starts next fails there.
        THEN_FAILS,
        /// The same, but it lasts until the verdict.
        LONG_THEN_FAILS,
        HARMLESS,
        /// Like [#THEN_FAILS], but another administrator reloads that standby first.
        RELOADED_THEN_FAILS
    }

    /// The cause that cuts a move off.
    enum Cut {
        STOPPED,
        RESEAT_KILLED,
        TOKEN_ENDS,
        RIGHT_LOST,
        /// Another administrator sets the first mount back.
        FOREIGN_TUNE,
        /// The active node steps down, and the others lack the new program.
        LEAD_MOVES
    }

    /// Which node, by its role when the run begins.
    enum Who {
        ACTIVE,
        FIRST_STANDBY,
        LAST_STANDBY
    }

    /// What is bad about a program.
    enum Harm {
        MISSING,
        ALTERED,
        SLOW_TO_START,
        EXITS_AT_START,
        FAILS_TO_SET_UP,
        FAILS_TO_INITIALISE,
        /// Its initialization always writes, which only the active node can.
        WRITES_AT_START
    }

    /// What happens to a node.
    enum Blow {
        KILLED,
        PAUSED,
        SEALED,
        STEPS_DOWN
    }

    /// Who made a dead mount answer again.
    enum Reviver {
        NOBODY,
        RESEAT,
        OTHERS
    }

    /// What happens to the connection of a request.
    enum Line {
        CUT,
        ANSWER_LOST,
        ANSWER_SPOILT
    }

    /// What another administrator does.
    enum Deed {
        TUNES,
        RELOADS,
        UNMOUNTS,
        /// Only where there are pins.
        PINS
    }

    /// Whether the fault itself makes nodes restart their plugins, as a new leader does. Revoking a token can restart the core
    /// of standbys (OpenBao 2.7.2).
    default boolean restartsPlugins() {
        return this instanceof TokenRevoked
                || this instanceof LeadMoves
                || this instanceof Frozen
                || (this instanceof TwoFaults(_, var sequel) && sequel.failover())
                || (this instanceof CutOff(var cut, _)
                        && cut != Cut.STOPPED
                        && cut != Cut.RESEAT_KILLED)
                || this instanceof SecondAdministrator
                || (this instanceof Lags(_, var lag) && lag == Lag.RELOADED_THEN_FAILS)
                || (this instanceof BadNode(var who, var blow, _)
                        && (who == Who.ACTIVE || blow == Blow.PAUSED));
    }

    default boolean standbysLackProgram() {
        return switch (this) {
            case LeadMoves(_, var fileMissing, _) -> fileMissing;
            case Frozen(var fileMissing, _) -> fileMissing;
            case CutOff(var cut, _) -> cut == Cut.LEAD_MOVES;
            default -> false;
        };
    }

    /// How many reload requests others send.
    default int otherReloads() {
        return switch (this) {
            case SecondAdministrator(var deed, _) when deed == Deed.RELOADS -> 1;
            case Lags(_, var lag) when lag == Lag.RELOADED_THEN_FAILS -> 1;
            default -> 0;
        };
    }

    /// One clause for people.
    default String label() {
        return switch (this) {
            case None _ -> "no fault";
            case BadProgram(var who, var harm, var millis) ->
                    "program "
                            + words(harm)
                            + (harm == Harm.SLOW_TO_START ? " (" + millis + " ms)" : "")
                            + " on "
                            + words(who);
            case BadNode(var who, var blow, var millis) ->
                    words(who) + " " + words(blow) + " after " + millis + " ms";
            case BadLine(var line, var millis) -> words(line) + " after " + millis + " ms";
            case SecondAdministrator(var deed, var millis) ->
                    "second administrator " + words(deed) + " after " + millis + " ms";
            case LeadMoves(var blow, var fileMissing, var millis) ->
                    "lead moves: active "
                            + words(blow)
                            + " after "
                            + millis
                            + " ms"
                            + (fileMissing ? ", program missing on the others" : "");
            case Hangs(var who, var everywhere) ->
                    "program hangs on " + (everywhere ? "all nodes" : words(who));
            case Unreachable(var who, var fileMissing, var step) ->
                    words(who)
                            + " unreachable "
                            + (step < 0 ? "from the start" : "in mid run")
                            + (fileMissing ? ", program missing there" : "");
            case Frozen(var fileMissing, var millis) ->
                    "active frozen after "
                            + millis
                            + " ms"
                            + (fileMissing ? ", program missing on the others" : "");
            case Lags(var who, var lag) -> words(who) + " lags: " + words(lag);
            case SecondRun(var harm, var mended) ->
                    "second run, program " + words(harm) + (mended ? " no more" : " again");
            case TwoFaults(var harm, var sequel) ->
                    "program " + words(harm) + " on all nodes, then " + words(sequel);
            case StandbysFail(var harm) -> "program " + words(harm) + " on all standbys";
            case CutOff(var cut, _) -> "cut off: " + words(cut);
            case Pinned(var version) -> "pinned to " + version;
            case DeadAtUnsealing(var revived) ->
                    "dead at unsealing"
                            + (revived == Reviver.NOBODY ? "" : ", revived by " + words(revived));
            case TokenRevoked(var millis) -> "token revoked after " + millis + " ms";
        };
    }

    private static String words(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
