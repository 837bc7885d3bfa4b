package dev.reseat.tunnel;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.Set;

/// A pod that runs Vault or OpenBao.
///
/// @param running false if kubectl can't forward to it now; a sealed server is running
/// @param scheme `http` or `https`
/// @param port the API port inside the pod
/// @param hosts with host networking, the IP addresses and the name of its machine, by which the cluster knows it; else empty
public record Pod(String name, boolean running, String scheme, int port, Set<String> hosts) {
    public Pod {
        hosts = Set.copyOf(hosts);
    }

    public Pod(String name, boolean running, String scheme, int port) {
        this(name, running, scheme, port, Set.of());
    }

    /// Returns the address that stands for this pod's cluster, such as `https://vault.prod.svc:8200`. It is never dialed.
    public NodeAddress addressIn(String namespace) {
        // Charts and operator give the service the StatefulSet's name.
        String service = Tunnel.Kubernetes.setOf(name).orElse(name);
        return new NodeAddress("%s://%s.%s.svc:%s".formatted(scheme, service, namespace, port));
    }
}
