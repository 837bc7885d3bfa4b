package dev.reseat.tunnel;

import static dev.reseat.tunnel.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import dev.reseat.tunnel.TunnelFailure.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoginGateTest {
    private final AtomicLong now = new AtomicLong();
    private final LoginGate gate = new LoginGate(now::get);
    private final AtomicInteger starts = new AtomicInteger();

    private LocalForward expired() throws TunnelFailure {
        starts.incrementAndGet();
        throw new TunnelFailure(Kind.LOGIN, "Expired.");
    }

    @Test
    void readsGiveUpOnALoginUntilAChangeSucceeds() throws TunnelFailure {
        for (int minute = 1; minute <= 10; minute++) {
            assertFails(Kind.LOGIN, "Expired.", () -> gate.forReads(this::expired));
            assertFails(Kind.LOGIN, "Expired.", () -> gate.forReads(this::expired));
            assertEquals(Math.min(minute, LoginGate.ATTEMPTS), starts.get());
            now.addAndGet(LoginGate.PAUSE.toNanos());
        }

        assertTrue(gate.forChange(() -> new FakeForward(1)).alive());
        assertTrue(gate.forReads(() -> new FakeForward(2)).alive());
    }

    @Test
    void theFirstStartRunsAloneAndTheOthersTogether() {
        CompletableFuture<LocalForward> login = new CompletableFuture<>();
        CompletableFuture<LocalForward> later = new CompletableFuture<>();
        SharedForward.Start start = () -> (starts.incrementAndGet() == 1 ? login : later).join();
        List<Thread> threads = List.of(reading(start), reading(start), reading(start));
        Await.until(
                "all wait",
                () ->
                        starts.get() > 0
                                && threads.stream()
                                        .allMatch(thread ->
                                                thread.getState() == Thread.State.WAITING));
        assertEquals(1, starts.get());

        login.complete(new FakeForward(1));

        Await.until("both others have begun", () -> starts.get() == 3);
        later.complete(new FakeForward(2));
    }

    private Thread reading(SharedForward.Start start) {
        return Thread.startVirtualThread(new FutureTask<>(() -> gate.forReads(start)));
    }

    @Test
    void theUserGetsOneMoreTryAtOnce() throws TunnelFailure {
        assertFails(Kind.LOGIN, "Expired.", () -> gate.forReads(this::expired));

        gate.retry();
        assertFails(Kind.LOGIN, "Expired.", () -> gate.forReads(this::expired));
        assertFails(Kind.LOGIN, "Expired.", () -> gate.forReads(this::expired));
        assertEquals(2, starts.get());

        gate.retry();
        assertTrue(gate.forReads(() -> new FakeForward(1)).alive());
    }
}
