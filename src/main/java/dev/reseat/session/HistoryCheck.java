package dev.reseat.session;

/// A risk that isn't part of a plan. A [Session] sends the plan only if the approval accepts it.
///
/// @param text sentences for the user
public record HistoryCheck(Code code, String text) {

    /// Scripts contain these names: never change them.
    public enum Code {
        /// Mounts are due for a version that a failed or interrupted run has left set.
        LEFT_SET,
        /// A rehearsal hasn't shown for every node whether the new version starts.
        REHEARSAL_UNCLEAR,
        /// A registration erases environment variables that an earlier one has given this version.
        VARIABLES_DROPPED
    }
}
