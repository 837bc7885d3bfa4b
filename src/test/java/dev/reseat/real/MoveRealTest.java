package dev.reseat.real;

import dev.reseat.real.fixtures.MovingMounts;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedCluster;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@SharedCluster
@Order(2) // starts early, because it takes long
class MoveRealTest {
    @Test
    void twelveMountsMoveToANewVersionAndBack(RaftCluster cluster) throws IOException {
        new MovingMounts(cluster, ReloadScope.GLOBAL).thereAndBack();
    }

    @Test
    void aVersionThatOneNodeCannotStartHarmsOneMount(RaftCluster cluster) throws IOException {
        new MovingMounts(cluster, ReloadScope.GLOBAL).oneNodeThatCannotStartIt();
    }
}
