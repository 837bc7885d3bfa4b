package dev.reseat.real;

import dev.reseat.real.fixtures.MovingMounts;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@SharedVault
@Order(2) // starts early, because it takes long
class MoveVaultRealTest {
    @Test
    void twelveMountsMoveToANewVersionAndBack(RaftCluster cluster) throws IOException {
        new MovingMounts(cluster, ReloadScope.LOCAL).thereAndBack();
    }

    @Test
    void aPinMovesTwelveMountsAndIsRemoved(RaftCluster cluster) throws IOException {
        new MovingMounts(cluster, ReloadScope.LOCAL).pinnedThereAndBackAndUnpinned();
    }
}
