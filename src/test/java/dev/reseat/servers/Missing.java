package dev.reseat.servers;

import org.opentest4j.TestAbortedException;

/// Reports that this machine lacks something that a test needs. Such tests are normally skipped with the reason. Under
/// `RESEAT_CI=true` they fail, because a skipped test would look like a passed one.
final class Missing {
    private Missing() {}

    /// The exception to throw: aborts the test, or fails it under `RESEAT_CI=true`.
    static RuntimeException because(String reason) {
        return inCi()
                ? new IllegalStateException(reason + " (RESEAT_CI=true: not skipped)")
                : new TestAbortedException(reason);
    }

    private static boolean inCi() {
        return "true".equalsIgnoreCase(System.getenv("RESEAT_CI"));
    }
}
