package dev.reseat.real;

import dev.reseat.real.fixtures.ChangingLead;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import org.junit.jupiter.api.Test;

@SharedVault
class CatalogChangesVaultRealTest {
    @Test
    void anotherNodeServesAfterEachChangeOfTheCatalog(RaftCluster cluster) {
        ChangingLead changes = new ChangingLead(cluster);
        changes.register();
        changes.registerAgain();
        changes.pin();
        changes.unpin();
        changes.remove();
    }
}
