package dev.reseat.real;

import dev.reseat.real.fixtures.MovingConnections;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import org.junit.jupiter.api.Test;

@RealServer(Product.VAULT)
@RealPlugins
class DatabasesVaultRealTest {
    @Test
    void connectionsMoveToAnotherVersionAndKeepTheirSettings() {
        MovingConnections.test(Product.VAULT);
    }
}
