package dev.reseat.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// A few fixed seeds of [Proof], which plays as many as one likes.
@RealServer
@RealPlugins
@Order(1) // starts first, because it takes longest
class TruthRealTest {
    /// In seed 14, an initialization fails and its answer is lost. In seed 20, it fails on one standby.
    /// In seed 36, a standby lags and its mount dies when a global reload arrives.
    private static final long[] SEEDS = {4, 14, 20, 36};

    @Test
    void everyWordHoldsAgainstThePluginsThemselves() {
        Summary summary = Proof.play(BaoBinary.NEWEST, SEEDS);

        assertEquals(List.of(), summary.with(Outcome.WRONG, Outcome.NOT_JUDGED), summary::toString);
    }
}
