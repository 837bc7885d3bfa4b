package dev.reseat.tunnel;

import dev.reseat.vault.NodeAddress;

/// A pod that runs Vault or OpenBao.
///
/// @param running false if kubectl can't forward to it now; a sealed server is running
/// @param scheme `http` or `https`
/// @param port the API port inside the pod
public record Pod(String name, boolean running, String scheme, int port) {
    /// Returns the address that stands for this pod's cluster, such as `https://vault.prod.svc:8200`. It is never dialed.
    public NodeAddress addressIn(String namespace) {
        // Charts and operator give the service the StatefulSet's name.
        String service = name.replaceFirst("-\\d+$", "");
        return new NodeAddress("%s://%s.%s.svc:%s".formatted(scheme, service, namespace, port));
    }
}
