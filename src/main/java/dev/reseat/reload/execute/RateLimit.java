package dev.reseat.reload.execute;

import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Waits as long as a server's rate limit tells, and reads again. Requests that change something are never repeated.
record RateLimit(RunClock clock) {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(2);

    <T> Part<T> part(Supplier<Part<T>> read) {
        return retried(read, RateLimit::wait);
    }

    MountReading mount(Supplier<MountReading> read) {
        return retried(read, RateLimit::pauseAfter);
    }

    static Optional<Duration> pauseAfter(MountReading seen) {
        return seen instanceof MountReading.NotReadable(var why) ? wait(why) : Optional.empty();
    }

    Probe probe(Supplier<Probe> probe) {
        return retried(probe, RateLimit::pauseAfter);
    }

    static Optional<Duration> pauseAfter(Probe probe) {
        return probe instanceof Probe.CannotTell c && c.limited()
                ? Optional.of(SHORTEST)
                : Optional.empty();
    }

    TestResult test(Supplier<TestResult> test) {
        return retried(
                test,
                result ->
                        Optional.of(SHORTEST)
                                .filter(_ ->
                                        result instanceof TestResult.Unclear u && u.limited()));
    }

    /// @param limited returns the time to wait after a result; empty if no limit has refused it
    <T> T retried(Supplier<T> read, Function<T, Optional<Duration>> limited) {
        Duration end = clock.elapsed().plus(LONGEST);
        T result = read.get();
        Optional<Duration> wait = limited.apply(result);
        while (wait.isPresent() && clock.elapsed().plus(wait.get()).compareTo(end) <= 0) {
            clock.pause(wait.get());
            result = read.get();
            wait = limited.apply(result);
        }
        return result;
    }

    /// A list of nodes is also limited if one of them was.
    private static Optional<Duration> wait(Part<?> part) {
        if (part instanceof Part.Unreadable<?> u) {
            return wait(u.why());
        }
        return part.known().filter(List.class::isInstance).stream()
                .flatMap(list -> ((List<?>) list).stream())
                .filter(Node.class::isInstance)
                .flatMap(n -> ((Node) n).failure().flatMap(RateLimit::wait).stream())
                .findFirst();
    }

    private static Optional<Duration> wait(VaultFailure why) {
        return why instanceof VaultFailure.RateLimited r
                ? Optional.of(r.pause().isPositive() ? r.pause() : SHORTEST)
                : Optional.empty();
    }
}
