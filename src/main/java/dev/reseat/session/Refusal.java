package dev.reseat.session;

/// The reason why nothing was sent.
///
/// @param why sentences for the user
public record Refusal(Code code, String why) implements StartResult {
    static final Refusal ENDED =
            new Refusal(
                    Code.CLOSED,
                    "Nothing was sent, because the connection has ended. Sign in again.");

    static final Refusal WITHDRAWN =
            new Refusal(Code.WITHDRAWN, "Nothing was sent, because you canceled.");

    public enum Code {
        READ_ONLY,
        /// The saved connections can't be read, so the cluster may be production or read-only.
        FILE,
        /// The plan was made for another cluster or namespace.
        OTHER_CLUSTER,
        /// A check stops the plan, or it has no step.
        STOPPED,
        /// The connection is production, and the approval lacks its name.
        NAME_MISSING,
        /// The plan has a risk that the approval doesn't accept.
        RISK_NOT_ACCEPTED,
        /// The same choice gives another plan than the reviewed one.
        CHANGED,
        /// An earlier rehearsal or trial has no result yet.
        REHEARSAL_RUNS,
        /// The user canceled while the plan was checked.
        WITHDRAWN,
        /// The connection or the program has ended.
        CLOSED,
        /// The run can't be written to the journal.
        NOT_RECORDED
    }
}
