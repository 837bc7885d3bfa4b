package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.Cluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionLeasesTest {
    private int closed;
    private final ConnectionLeases leases = new ConnectionLeases(() -> closed++);

    @Test
    void theConnectionClosesOnceTheUserHasLeftAndTheLastRunHasEnded() {
        Cluster.Hold first = leases.hold().orElseThrow();
        Cluster.Hold second = leases.hold().orElseThrow();
        first.close();
        first.close();
        leases.leave();
        assertEquals(0, closed, "a run still uses it");
        second.close();
        leases.leave();
        assertEquals(1, closed);
        leases.awaitClosed();
    }

    @Test
    void nothingBeginsOnAConnectionThatTheUserHasLeft() {
        assertTrue(leases.hold().isPresent());
        leases.leave();
        assertEquals(Optional.empty(), leases.hold());
    }
}
