package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.NodePace.Reading;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The lanes of one node, with readings that stay out until the test ends them.
class NodePaceTest {
    private final PassingTime time = new PassingTime();
    private final QueueTime queueTime = new QueueTime(time);
    private final NodePace node = new NodePace(time, queueTime, () -> false);
    private final List<Reading> out = new ArrayList<>();

    private static Reading reading(boolean urgent) throws RequestFailedException {
        return new Reading(
                ReadRequest.get(new NodeAddress("http://node"), "docs/"), !urgent, urgent);
    }

    private void send(int readings) throws RequestFailedException {
        for (int i = 0; i < readings; i++) {
            out.add(reading(false));
            assertTrue(node.enter(out.getLast()));
        }
    }

    /// Starts one more reading, and returns once that waits for a lane or has left.
    private Thread oneMore() throws RequestFailedException {
        Reading more = reading(false);
        Thread thread = Thread.ofVirtual().start(() -> assertTrue(node.enter(more)));
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void onlyHealthPassesReadingsThatHang() throws Exception {
        send(Lanes.PER_NODE);
        Thread waiting = oneMore();
        time.pause(Duration.ofSeconds(9));

        assertTrue(node.enter(reading(true)));
        assertTrue(waiting.isAlive());

        node.leave(out.getFirst());
        waiting.join();
        assertEquals(Duration.ofSeconds(9), queueTime.total());
    }

    @Test
    void allRefusalsOfOneWaveHalveTheLanesOnce() throws Exception {
        send(Lanes.PER_NODE);
        for (Reading refused : out) {
            assertEquals(NodePace.Next.REPEAT, node.refuse(refused, NodePace.SECOND));
            node.leave(refused);
        }

        send(Lanes.PER_NODE / 2);
        Thread waiting = oneMore();

        assertTrue(waiting.isAlive());
        node.leave(out.getLast());
        waiting.join();
    }

    @Test
    void a503WhileTheGatewayHoldsOtherReadingsIsALimit() throws Exception {
        send(2);

        assertTrue(node.othersSucceed(out.getLast()));
    }

    @Test
    void a503HalvesTheReadingsThatWereOut() throws Exception {
        send(4);
        assertTrue(node.othersSucceed(out.getLast()));
        assertEquals(NodePace.Next.REPEAT, node.refuse(out.getLast(), NodePace.SECOND));
        out.forEach(node::leave);

        send(2);
        Thread waiting = oneMore();

        assertTrue(waiting.isAlive());
        node.leave(out.getLast());
        waiting.join();
    }

    @Test
    void a503ThatTakesLongIsAnOutage() throws Exception {
        send(2);
        time.pause(Duration.ofSeconds(3));

        assertFalse(node.othersSucceed(out.getLast()));
    }
}
