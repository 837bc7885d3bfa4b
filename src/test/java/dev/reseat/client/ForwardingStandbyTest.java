package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.error;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Session;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.traits.Product;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A standby that forwards requests for some seconds after a failover.
class ForwardingStandbyTest {
    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();
    private final FakeClock clock = new FakeClock();

    @Test
    void itIsAskedAgainAfterTheWait() {
        cluster.one.put(" sys/leader", error(500, "no answer yet"));
        cluster.two.put(" sys/mounts", cluster.forwarded());
        cluster.two.put(" sys/internal/ui/mounts", cluster.forwarded());
        clock.after(
                Duration.ofSeconds(4),
                () -> cluster.two.put(" sys/mounts", AnsweringCluster.mounts("v1.0.0", "v1.0.0")));

        try (HttpCluster signedIn = cluster.one.cluster(Product.OPENBAO, "2.7.2", clock::now)) {
            Session session =
                    Session.open(
                            Example.connection(
                                    signedIn, "prod", Environment.STAGING, cluster.one.address()),
                            new JournaledRuns(
                                    MemoryJournal::new,
                                    clock,
                                    Runnable::run,
                                    new MemoryTemporaryMounts()),
                            clock::now,
                            (_, _) -> Optional.empty());
            assertTrue(session.newest().snapshot().external().anyForwards());

            assertEquals(Optional.empty(), session.awaitNodes(_ -> {}));
            assertFalse(session.newest().snapshot().external().anyForwards());
        }
    }
}
