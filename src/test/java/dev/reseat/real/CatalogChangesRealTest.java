package dev.reseat.real;

import dev.reseat.real.fixtures.ChangingLead;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedCluster;
import org.junit.jupiter.api.Test;

@SharedCluster
class CatalogChangesRealTest {
    @Test
    void anotherNodeServesAfterEachChangeOfTheCatalog(RaftCluster cluster) {
        ChangingLead changes = new ChangingLead(cluster);
        changes.register();
        changes.registerAgain();
        changes.remove();
    }
}
