package dev.reseat.vault.answer;

/// Result of a harmless help request to a mount (`GET <mount>/?help=1`). Any valid token may send it, and the plugin itself
/// answers.
public sealed interface Probe {

    record Serves() implements Probe {}

    /// The mount answers, but its server can't write for it until another node is active. It had no backend when this node became
    /// active, and a reload revived it (hashicorp/vault#23159).
    record CannotSave() implements Probe {}

    /// The mount exists, but its plugin doesn't answer: 404 `backend is nil` or `route entry is tainted`, 500 or 403 with the cause (recorded as
    /// "broken-…-3-help").
    ///
    /// @param status 0 if it is [#silent()]
    /// @param words the server's error text
    record Down(int status, String words) implements Probe {
        /// Returns true if the mount gave no answer at all, while its node answered other requests and ran no reload.
        public boolean silent() {
            return status == 0;
        }

        /// Returns true if the mount has no backend at all, and not one that fails to start.
        public boolean noBackend() {
            return status == 404 && noBackend(words);
        }

        /// Returns true for the server's text about such a mount, which names no cause.
        public static boolean noBackend(String words) {
            return words.contains("backend is nil");
        }

        /// Returns true for the server's text about a mount whose disable or move has begun and not ended. No reload cures that.
        public static boolean tainted(String words) {
            return words.contains("route entry is tainted")
                    || words.contains("route entry or namespace is tainted");
        }
    }

    /// The result says nothing about the mount: forwarded, no answer, or a bad token.
    ///
    /// @param limited true if a limit has refused the probe
    record CannotTell(String why, boolean limited) implements Probe {
        public CannotTell(String why) {
            this(why, false);
        }

        public static CannotTell of(VaultFailure why) {
            return new CannotTell(why.brief(), why instanceof VaultFailure.RateLimited);
        }
    }
}
