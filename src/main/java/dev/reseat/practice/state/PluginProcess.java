package dev.reseat.practice.state;

import java.util.concurrent.atomic.AtomicInteger;

/// A plugin's process at one node, which can serve several mounts.
public final class PluginProcess {
    private static final AtomicInteger NEXT = new AtomicInteger(1000);

    private final int pid = NEXT.incrementAndGet();
    private final Mount starter;
    private final boolean hangs;
    private volatile boolean alive = true;

    PluginProcess(Mount starter, boolean hangs) {
        this.starter = starter;
        this.hangs = hangs;
    }

    /// Returns true if it answers no request.
    public boolean hangs() {
        return hangs;
    }

    Mount starter() {
        return starter;
    }

    public int pid() {
        return pid;
    }

    public boolean alive() {
        return alive;
    }

    void kill() {
        alive = false;
    }
}
