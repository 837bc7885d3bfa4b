package dev.reseat.vault;

import java.time.Duration;
import java.util.Optional;

/// The waiting that rate limits cause on a connection. A [Cluster] waits inside its calls, so no caller repeats a refused reading.
public interface Pacing {
    /// Total time in which any request has waited in Reseat's own queue.
    Duration queued();

    /// Total time that the requests of the calling thread have waited there.
    Duration queuedHere();

    /// A number that grows whenever refusals last for more than a second. Earlier answers are outdated then.
    int longWaits();

    /// Returns a clause if a node has blocked the connection twice, so that nothing new may begin.
    Optional<String> blocked();

    /// Waits until a change fits into the rate limit, for a second at most. Returns at once if no limit has refused anything.
    void makeRoom();
}
