package dev.reseat.vault.answer;

import java.time.Duration;

/// An open stream of a node's log. The node can't step down, take over, seal or shut down while it is open.
public interface LogStream extends AutoCloseable {
    /// Longest time for which a stream stays open.
    Duration LONGEST = Duration.ofSeconds(15);

    /// Receives a log on the stream's own thread.
    interface Listener {
        void line(LogLine line);

        /// Reports that the server itself has finished the stream. It does so when it restarts its core, sometimes before the line
        /// about that is out. A broken connection doesn't count. [#ended] follows.
        void finished();

        /// Reports an end other than by [LogStream#close()].
        ///
        /// @param why a clause for the user
        void ended(String why);
    }

    /// Returns true while lines may still arrive.
    boolean open();

    /// Ends the request at the server. Doesn't block.
    @Override
    void close();
}
