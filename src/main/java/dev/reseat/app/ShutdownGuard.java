package dev.reseat.app;

import dev.reseat.session.JournaledRuns;
import java.time.Duration;
import java.util.function.Consumer;

/// Delays the end of the process if a signal, a closed terminal or a logout comes while a request is in flight. No further
/// step is sent, and the connection stays open until the answer or the time limit. A server ends a request after 90 s, so
/// the answer normally arrives in time and is recorded.
///
/// Nothing can delay `kill -9`, a power cut, or Windows some seconds after a logout. The next start then reports the
/// interrupted run.
final class ShutdownGuard {
    /// The server's 90 s, plus time for reading the nodes again.
    static final Duration LIMIT = Duration.ofSeconds(115);

    private static final System.Logger LOG = System.getLogger(ShutdownGuard.class.getName());

    private final JournaledRuns runs;
    private final Duration limit;
    private final Consumer<String> say;
    private final Thread hook = new Thread(this::await, "last-answer");

    /// @param say prints on the terminal why the process is still running
    ShutdownGuard(JournaledRuns runs, Duration limit, Consumer<String> say) {
        this.runs = runs;
        this.limit = limit;
        this.say = say;
    }

    void keep() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /// Removes the hook, because the program has ended normally, which is after every run.
    void release() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the process is ending already");
        }
    }

    /// Waits until no request is in flight, or for the time limit. If it has to wait, it says so at once.
    void await() {
        if (!runs.busy()) {
            return;
        }
        say.accept(
                "A reload is still running. Reseat will exit when the server answers, within "
                        + limit.toSeconds()
                        + " s at most.");
        Thread finishing = Thread.ofPlatform().daemon().name("finishing").start(runs::finish);
        try {
            finishing.join(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
