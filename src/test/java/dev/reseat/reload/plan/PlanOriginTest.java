package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadPlan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanOriginTest {
    /// Without a name on either side, only the address tells.
    @ParameterizedTest
    @CsvSource({
        "vault-a, vault-a, true",
        "vault-a, vault-b, false",
        "'', vault-b, true",
        "vault-a, '', true"
    })
    void aTunnelThatLeadsToAnotherClusterDoesNotReachIt(
            String planned, String connected, boolean reached) {
        FakeCluster cluster = new FakeCluster(SampleCluster.full());
        cluster.called(connected);
        ReloadPlan.Origin origin =
                new ReloadPlan.Origin(
                        SampleCluster.READ,
                        "tunnel",
                        SampleCluster.ADDRESS.value(),
                        planned,
                        cluster.namespace(),
                        SampleCluster.TRAITS,
                        "",
                        "",
                        "",
                        null,
                        "",
                        "");
        assertEquals(reached, origin.reachedBy(SampleCluster.ADDRESS, cluster));
    }
}
