package dev.reseat.app;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.servers.Await;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Walks through the whole program on each simulated server. `-Dwalk.seeds=1-100` chooses the seeds.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class RandomWalkTest {
    /// Each reload of a version that hangs would take 90 s.
    private static final List<BadDay> DAYS =
            Stream.of(BadDay.values()).filter(day -> day != BadDay.NEW_VERSION_HANGS).toList();

    private static final Queue<Throwable> THROWN = new ConcurrentLinkedQueue<>();

    private static Thread.@Nullable UncaughtExceptionHandler usual;

    @TempDir private Path folder;

    @BeforeAll
    static void listen() {
        Toolkit.start();
        usual = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(RandomWalkTest::note);
    }

    /// Counts only the program's threads, because other tests run beside this one.
    private static void note(Thread thread, Throwable thrown) {
        if (Platform.isFxApplicationThread() || thread.getName().equals("io")) {
            THROWN.add(thrown);
        }
        if (usual != null) {
            usual.uncaughtException(thread, thrown);
        }
    }

    @AfterAll
    static void stopListening() {
        Thread.setDefaultUncaughtExceptionHandler(usual);
    }

    /// Any 44 seeds in a row have each day on each server.
    static Stream<Arguments> walks() {
        String[] range = System.getProperty("walk.seeds", "1-4").split("-", 2);
        SimulatedServer[] servers = SimulatedServer.values();
        return IntStream.rangeClosed(
                        Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]))
                .mapToObj(seed ->
                        Arguments.of(
                                seed,
                                servers[(seed - 1) % servers.length],
                                DAYS.get((seed * 2) % DAYS.size())));
    }

    @ParameterizedTest
    @MethodSource("walks")
    void theWindowHoldsItsRulesAfterEachAction(int seed, SimulatedServer server, BadDay day) {
        try (ProgramWindow open = ProgramWindow.show(folder)) {
            Toolkit.run(() -> open.app().model().connect().startPractice(server.id(), day.id()));
            Await.until(
                    "the cluster is read",
                    () -> Toolkit.on(() -> OpenProgram.hasRead(open.app().model())));
            new RandomWalk(open, seed, THROWN).walk();
        }
    }
}
