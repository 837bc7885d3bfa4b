package dev.reseat.vault;

/// A way to a cluster through one of the user's own programs. It holds names, never a command.
public sealed interface Tunnel {

    /// Forwards of `kubectl`, one to each pod.
    ///
    /// @param pod any pod of the cluster, such as `vault-0`; the others are found from it
    record Kubernetes(String context, String namespace, String pod) implements Tunnel {}

    /// A SOCKS proxy of `ssh`, which carries all nodes.
    ///
    /// @param bastion a host of the user's SSH configuration, or `user@host:port`
    record Ssh(String bastion) implements Tunnel {}
}
