package dev.reseat.vault.answer;

import java.util.List;

/// Result of a reload request, grouped by what it proves.
public sealed interface Answer {
    /// The server reported success (200) or accepted a cluster-wide reload (202). Neither proves that a mount was reloaded.
    ///
    /// @param status 200, 202 or 204
    /// @param requestId the id in the server's audit log; empty if the answer has none
    /// @param reloadId the id for the status route; equals the request id on every server tested
    /// @param warnings the server's warnings, verbatim
    record Done(int status, String requestId, String reloadId, List<String> warnings)
            implements Answer {
        public Done {
            warnings = List.copyOf(warnings);
        }
    }

    /// The reload ran, and some or all of it failed. Error answers carry no request id.
    ///
    /// @param status 400 on OpenBao from 2.6, otherwise 500
    /// @param words the complete error text of the server
    /// @param items the failed starts that the text names
    record Failed(int status, String words, List<Item> items) implements Answer {
        public Failed {
            items = List.copyOf(items);
        }

        /// Returns true if a standby has pointed to the active node and left a mount down, because its plugin writes as it starts.
        public boolean redirected() {
            return status == 307;
        }
    }

    /// A mount that an error text names.
    ///
    /// @param mount as the server spells it; empty for a registration without a type, whose program starts without one
    /// @param cause the server's words for this mount
    record Item(String mount, String cause) {}

    /// The answer proves that nothing ran. Such answers are listed explicitly.
    ///
    /// @param status the HTTP status; 0 if no request was accepted at all (connection refused)
    /// @param words the error text of the server or the operating system
    /// @param proof why this answer proves it, for the user
    record Refused(int status, String words, String proof) implements Answer {
        /// Returns true if a control group holds the request for approval. No other refusal has a good status.
        public boolean held() {
            return status == 200;
        }

        /// Returns true if a standby has pointed to the active node.
        public boolean redirected() {
            return status == 307;
        }
    }

    /// The result is unknown: the connection broke, timed out, or something other than the server answered.
    record Lost(String why) implements Answer {
        /// The words with which an agent or proxy of Vault and OpenBao gives up, after it has repeated a request.
        public static final String AGENT_GAVE_UP = "failed to get the response";

        /// Returns true if an agent gave up. It repeats a request after the server's errors, so that one has probably failed.
        public boolean suspect() {
            return why.contains(AGENT_GAVE_UP);
        }
    }
}
