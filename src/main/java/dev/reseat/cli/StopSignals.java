package dev.reseat.cli;

import dev.reseat.session.StartResult;
import java.util.Optional;

/// Turns Ctrl+C and SIGTERM into *Stop after this step*, and the second one into *Stop checking*. None cuts a request. Ignores
/// Ctrl+Z while a run reads logs. Thread-safe.
final class StopSignals {
    static final String WAITS =
            "Reseat still waits for the server’s answer, because a dropped request can leave mounts down.";

    private static final String STAYS =
            "Ctrl+Z is ignored while Reseat reads the nodes’ logs, because a log that stays open blocks a failover. Ctrl+C stops after this step.";

    private final CommandEnvironment environment;
    private final Output output;
    private final Runnable abort;
    private int received;
    private boolean changing;
    private boolean ran;
    private Optional<StartResult.Begun> run = Optional.empty();

    /// @param abort ends the process, while no change has begun
    StopSignals(CommandEnvironment environment, Output output, Runnable abort) {
        this.environment = environment;
        this.output = output;
        this.abort = abort;
    }

    void received() {
        if (!stop()) {
            abort.run();
        }
    }

    private synchronized boolean stop() {
        received++;
        if (changing) {
            tellRun();
            output.warn(effect());
        }
        return changing;
    }

    private String effect() {
        if (output.ended()) {
            return WAITS;
        }
        if (received == 1) {
            return "Stopping after this step. The current request will finish.";
        }
        return run.isPresent()
                ? "No longer checking the nodes. " + WAITS
                : "Reseat still waits for this step, so that it leaves nothing behind.";
    }

    /// Lets the command go on to its end after a signal, because a change is about to begin.
    ///
    /// @return false if a signal has come already, so that nothing may begin
    synchronized boolean beginChange() {
        changing |= received == 0;
        return received == 0;
    }

    /// Lets a signal end the command again, because its run has ended and it waits for the user.
    synchronized void endChange() {
        changing = false;
        received = 0;
        run = Optional.empty();
        ran = true;
    }

    /// Returns true after [#endChange()].
    synchronized boolean hasRun() {
        return ran;
    }

    /// Keeps the process from being suspended, because it couldn't close a node's log then.
    ///
    /// @return ends that
    Runnable whileReadingLogs() {
        return environment.onSuspend(() -> output.warn(STAYS));
    }

    synchronized void follow(StartResult.Begun begun) {
        run = Optional.of(begun);
        tellRun();
    }

    private void tellRun() {
        if (received > 0) {
            run.ifPresent(
                    received == 1
                            ? StartResult.Begun::stopAfterThisStep
                            : StartResult.Begun::stopWatching);
        }
    }
}
