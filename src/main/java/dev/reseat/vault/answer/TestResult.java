package dev.reseat.vault.answer;

import java.util.List;

/// Result of a `TestRead` at one node. Never holds a value of the answer.
public sealed interface TestResult {
    /// The mount answered. Two answers of the same form are equal.
    ///
    /// @param fields the names of its fields, sorted; empty for a list
    /// @param keys number of names in a list; 0 for a read
    record Works(List<String> fields, int keys) implements TestResult {
        public Works {
            fields = List.copyOf(fields);
        }
    }

    /// The server or the plugin refused.
    ///
    /// @param words the server's error text, or ours if it gave none
    /// @param denied true for the answer to a token that lacks the right. A plugin can give the same one.
    record Fails(int status, String words, boolean denied) implements TestResult {
        public Fails(int status, String words) {
            this(status, words, false);
        }
    }

    /// The result says nothing about the mount: forwarded, no answer, a bad token, or a path that is no test.
    ///
    /// @param limited true if a limit has refused the read
    /// @param forwarded true if the node leaves this read to the active one
    record Unclear(String why, boolean limited, boolean forwarded) implements TestResult {
        public Unclear(String why) {
            this(why, false, false);
        }

        public static Unclear of(VaultFailure why) {
            return new Unclear(why.brief(), why instanceof VaultFailure.RateLimited, false);
        }
    }
}
