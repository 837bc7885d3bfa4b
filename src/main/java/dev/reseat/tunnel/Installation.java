package dev.reseat.tunnel;

import java.util.List;

/// One Vault or OpenBao cluster in a Kubernetes namespace.
///
/// @param name its StatefulSet. One Helm release can have several
/// @param pods in the order in which to enter them; never empty
public record Installation(String name, List<Pod> pods) {
    public Installation {
        pods = List.copyOf(pods);
    }
}
