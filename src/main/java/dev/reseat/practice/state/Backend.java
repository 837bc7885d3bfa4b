package dev.reseat.practice.state;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/// Runs the plugin of one mount at one node. Requests lock the route for reading and a reload locks it for writing. A
/// reload therefore waits for running requests, and new ones wait for the reload.
public final class Backend {
    public final ReentrantReadWriteLock route = new ReentrantReadWriteLock(true);

    /// Held by the request that restarts a process, so that only one does.
    public final ReentrantLock restart = new ReentrantLock();

    private volatile Running running;
    private volatile @Nullable PluginProcess process;
    private volatile boolean dead;
    private volatile boolean deadFromStart;

    /// The build that `sys/mounts` reports as running.
    ///
    /// @param version of the plugin; empty for an unversioned external one
    /// @param sha256 of its binary; empty for a builtin, and after a failed reload on some servers
    public record Running(String version, String sha256) {}

    Backend(Running running, @Nullable PluginProcess process) {
        this.running = running;
        this.process = process;
    }

    /// Creates a mount that runs a build, also if the catalog has another one.
    static Backend started(Mount mount, Running build) {
        return new Backend(
                build,
                build.version().contains("+builtin") ? null : new PluginProcess(mount, false));
    }

    /// Creates a mount whose plugin didn't start when its node was unsealed.
    static Backend deadFromStart(Running shown) {
        var backend = new Backend(shown, null);
        backend.dies();
        backend.deadFromStart = true;
        return backend;
    }

    public Running running() {
        return running;
    }

    void shows(Running now) {
        running = now;
    }

    public @Nullable PluginProcess process() {
        return process;
    }

    /// Returns true if requests fail until a reload succeeds.
    public boolean dead() {
        return dead;
    }

    /// Returns true if its plugin didn't start when the node was unsealed, even if a reload has revived it since.
    public boolean wasDeadFromStart() {
        return deadFromStart;
    }

    public void serves(@Nullable PluginProcess now) {
        process = now;
        dead = false;
    }

    void dies() {
        dead = true;
    }

    /// Ends the process. Other mounts that share it start a new one at their next request.
    void stop() {
        var old = process;
        if (old != null) {
            old.kill();
        }
    }
}
