package dev.reseat.bench;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import javafx.application.Platform;
import javafx.scene.Scene;

/// How long the window's thread works, by its own clock: in turns that others ask it for, and in laying out a scene.
final class Turns implements Executor {
    private static final LongSupplier CPU_TIME = cpuTime();

    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong layouts = new AtomicLong();
    private final AtomicLong pulses = new AtomicLong();
    private long begun;

    @Override
    public void execute(Runnable work) {
        Platform.runLater(() -> timed(work));
    }

    /// What this thread has worked so far, in nanoseconds; other programs do not count.
    static long cpu() {
        return CPU_TIME.getAsLong();
    }

    /// Uses reflection, because Reseat's module doesn't require `java.management`. Eclipse's compiler would reject an import.
    private static LongSupplier cpuTime() {
        try {
            Class<?> factory = Class.forName("java.lang.management.ManagementFactory");
            Class<?> threads = Class.forName("java.lang.management.ThreadMXBean");
            MethodHandle time =
                    MethodHandles.publicLookup()
                            .unreflect(threads.getMethod("getCurrentThreadCpuTime"))
                            .bindTo(factory.getMethod("getThreadMXBean").invoke(null));
            return MethodHandleProxies.asInterfaceInstance(LongSupplier.class, time);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the benchmarks need java.management", e);
        }
    }

    /// Runs work of the window's thread, on that thread.
    void timed(Runnable work) {
        long start = cpu();
        work.run();
        turns.addAndGet(cpu() - start);
    }

    /// Times the layout of a scene from now on. For the window's thread.
    void watch(Scene scene) {
        scene.addPreLayoutPulseListener(() -> begun = cpu());
        scene.addPostLayoutPulseListener(() -> {
            layouts.addAndGet(cpu() - begun);
            pulses.incrementAndGet();
        });
    }

    /// How many layouts there were.
    long pulses() {
        return pulses.get();
    }

    /// Milliseconds of turns since the last call.
    double takeTurns() {
        return turns.getAndSet(0) / 1e6;
    }

    /// Milliseconds of layouts since the last call.
    double takeLayouts() {
        return layouts.getAndSet(0) / 1e6;
    }
}
