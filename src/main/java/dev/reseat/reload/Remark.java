package dev.reseat.reload;

import java.util.List;
import java.util.stream.Collectors;

/// One of the additional facts of a verdict.
///
/// @param text sentences for the user
public record Remark(Topic topic, String text) {
    /// Identifies the facts that a screen can show in a place of their own. Journals contain these names: never change them.
    public enum Topic {
        OTHER,
        /// See `NotReloadedSentences`.
        NOT_RELOADED,
        /// See `PendingVersions`.
        LEFTOVERS,
        /// Lists the mounts that are down.
        DOWN,
        /// See `ConnectionResults`.
        CONNECTIONS,
        /// See `NodeLogs`.
        LOGS,
        /// Names other mounts that answer although their start has failed, or may have.
        HALF_STARTED,
        /// Repeats a check of the plan. See [Check#lasts()].
        LASTING,
        /// Says what couldn't be checked, beside a result that doesn't depend on it.
        UNCHECKED
    }

    public static Remark other(String text) {
        return new Remark(Topic.OTHER, text);
    }

    static String joined(List<Remark> remarks) {
        return remarks.stream()
                .map(Remark::text)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
