package dev.reseat.real;

import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import org.junit.jupiter.api.Order;

@RealServer(Product.VAULT)
@RealPlugins
@Order(2) // starts early, because it takes long
class KubernetesVaultRealTest extends ThroughPods {
    KubernetesVaultRealTest() {
        super(Product.VAULT);
    }
}
