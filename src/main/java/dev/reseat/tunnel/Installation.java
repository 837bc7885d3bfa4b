package dev.reseat.tunnel;

import java.util.List;

/// One Vault or OpenBao cluster in a Kubernetes namespace.
///
/// @param name the Helm release, or the operator's resource
/// @param pods by name; never empty
public record Installation(String name, List<Pod> pods) {
    public Installation {
        pods = List.copyOf(pods);
    }
}
