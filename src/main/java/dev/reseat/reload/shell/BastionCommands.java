package dev.reseat.reload.shell;

import dev.reseat.text.ShellWords;
import dev.reseat.vault.address.NodeAddress;
import java.net.URI;
import java.util.function.Function;

/// Keeps a copied request from reaching another server than the one behind an SSH host.
///
/// @param bastion a host of the user's SSH configuration, or `user@host:port`
record BastionCommands(String bastion) {
    /// Names the host, and leads a loopback address through a forward, because here it would mean the user's own computer.
    String forwarded(NodeAddress node, Function<NodeAddress, String> request) {
        if (!node.local()) {
            return "# Run this on %s, because the address is the one seen from there.\n"
                            .formatted(bastion)
                    + request.apply(node);
        }
        URI at = URI.create(node.value());
        int port =
                at.getPort() >= 0
                        ? at.getPort()
                        : "https".equalsIgnoreCase(at.getScheme()) ? 443 : 80;
        String host = bastion.matches(".*:\\d+") ? "ssh://" + bastion : bastion;
        return "# First, in another terminal: ssh -N -L %s %s\n"
                        .formatted(
                                ShellWords.posixQuoted(
                                        PodCommands.LOCAL_PORT + ":" + node.host() + ":" + port),
                                ShellWords.posixQuoted(host))
                + request.apply(
                        new NodeAddress(
                                at.getScheme()
                                        + "://127.0.0.1:"
                                        + PodCommands.LOCAL_PORT
                                        + at.getRawPath()));
    }
}
