package dev.reseat.reload;

import dev.reseat.reload.ReloadEvent.Cause;
import java.time.Instant;
import java.util.Optional;

/// A reason to send no further step.
///
/// @param why a sentence for the user
public record Stop(Code code, String why) {
    /// Identifies a stop, whatever its words. Journals and exports contain these names: never change them.
    public enum Code {
        /// The stop was stored without a code, or with one of a newer release. No new stop has it.
        OTHER,
        BY_USER,

        // After a step
        /// A mount of the step is down, has failed, or doesn't run the reviewed build.
        MOUNT_FAILED,
        /// A mount outside the step is down.
        OTHER_MOUNT_DOWN,
        /// A database connection doesn't open again.
        CONNECTION_DOWN,
        ACTIVE_CHANGED,
        /// The server or a node reported an error, refused the request, or gave no answer.
        BAD_ANSWER,
        /// A node hasn't shown that the step worked.
        UNCONFIRMED,

        // Before a request
        /// The server refuses the token, or its uses don't cover the reload of a version that would be set.
        TOKEN_REFUSED,
        /// Nodes have left, joined or changed their role since the review.
        NODES_CHANGED,
        /// Mounts or pins have changed since the review.
        MOUNTS_CHANGED,
        /// Something that is compared with the plan couldn't be read.
        CHECK_FAILED,
        /// See `CatalogGuard`.
        CATALOG_CHANGE_FORBIDDEN,
        RELOAD_RUNNING,

        // In Reseat
        NOT_RECORDED,
        CONNECTION_CLOSED,
        PROGRAM_CLOSED,
        PROGRAM_FAILED
    }

    public static Optional<Stop> checkFailed(String why) {
        return Optional.of(new Stop(Code.CHECK_FAILED, why));
    }

    public ReloadEvent.Stopped event(long number, Instant at) {
        return new ReloadEvent.Stopped(number, at, cause(), why, code);
    }

    private Cause cause() {
        return switch (code) {
            case BY_USER -> Cause.PERSON;
            case MOUNT_FAILED,
                    CONNECTION_DOWN,
                    OTHER_MOUNT_DOWN,
                    ACTIVE_CHANGED,
                    BAD_ANSWER,
                    UNCONFIRMED ->
                    Cause.BAD_SIGN;
            case TOKEN_REFUSED,
                    NODES_CHANGED,
                    MOUNTS_CHANGED,
                    CHECK_FAILED,
                    CATALOG_CHANGE_FORBIDDEN,
                    RELOAD_RUNNING ->
                    Cause.GATE;
            case NOT_RECORDED -> Cause.DISK;
            case CONNECTION_CLOSED, PROGRAM_CLOSED, PROGRAM_FAILED, OTHER -> Cause.CRASH;
        };
    }
}
