package dev.reseat.real;

import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;

@RealServer(Product.VAULT)
@RealPlugins
class KubernetesVaultRealTest extends ThroughPods {
    KubernetesVaultRealTest() {
        super(Product.VAULT);
    }
}
