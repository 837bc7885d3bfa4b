package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.Cluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionLeasesTest {
    private int closed;
    private final ConnectionLeases holders = new ConnectionLeases(() -> closed++);

    @Test
    void theConnectionClosesOnceTheUserHasLeftAndTheLastRunHasEnded() {
        Cluster.Hold first = holders.hold().orElseThrow();
        Cluster.Hold second = holders.hold().orElseThrow();
        first.close();
        first.close();
        holders.leave();
        assertEquals(0, closed, "a run still uses it");
        second.close();
        holders.leave();
        assertEquals(1, closed);
        holders.awaitClosed();
    }

    @Test
    void nothingBeginsOnAConnectionThatTheUserHasLeft() {
        assertTrue(holders.hold().isPresent());
        holders.leave();
        assertEquals(Optional.empty(), holders.hold());
    }
}
