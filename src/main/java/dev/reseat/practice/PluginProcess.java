package dev.reseat.practice;

import java.util.concurrent.atomic.AtomicInteger;

/// A plugin's process at one node, which can serve several mounts.
final class PluginProcess {
    private static final AtomicInteger NEXT = new AtomicInteger(1000);

    private final int pid = NEXT.incrementAndGet();
    private final boolean hangs;
    private volatile boolean alive = true;

    PluginProcess(boolean hangs) {
        this.hangs = hangs;
    }

    /// Returns true if it answers no request.
    boolean hangs() {
        return hangs;
    }

    int pid() {
        return pid;
    }

    boolean alive() {
        return alive;
    }

    void kill() {
        alive = false;
    }
}
