package dev.reseat.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.VaultBinary;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// A few fixed seeds of [Proof] on HashiCorp Vault.
@RealServer(Product.VAULT)
@RealPlugins
@Order(1) // starts first, because it takes longest
class TruthOnVaultRealTest {
    private static final long[] SEEDS = {3, 8, 22, 30};

    /// A pinned database plugin moves to a version that can't connect.
    private static final long CONNECTIONS = 32;

    @Test
    void everyWordHoldsAgainstThePluginsThemselves() {
        Summary summary = Proof.play(Laboratory.VAULT + VaultBinary.NEWEST, SEEDS, CONNECTIONS);

        assertEquals(List.of(), summary.with(Outcome.WRONG, Outcome.NOT_JUDGED), summary::toString);
    }
}
