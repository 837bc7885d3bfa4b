package dev.reseat.real;

import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;

@RealServer(Product.OPENBAO)
@RealPlugins
class KubernetesRealTest extends ThroughPods {
    KubernetesRealTest() {
        super(Product.OPENBAO);
    }
}
