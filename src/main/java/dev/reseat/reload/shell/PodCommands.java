package dev.reseat.reload.shell;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.ShellWords;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Formats `kubectl` commands for the user to paste into a POSIX shell.
public record PodCommands(Tunnel.Kubernetes tunnel) {
    /// An unusual port, so that a pasted request doesn't go into a forward that is open already.
    static final int LOCAL_PORT = 18_200;

    /// Empty unless the plan's cluster is reached through Kubernetes.
    public static Optional<PodCommands> of(ReloadPlan plan) {
        return Optional.ofNullable(plan.origin().kubernetes()).map(PodCommands::new);
    }

    /// Warns of each pod that can't execute a program. Then prints its sha256 in each, below the expected one.
    ///
    /// @param path the program's path in the pods
    public String checksum(List<NodeAddress> nodes, String path, String sha256) {
        List<String> pods = nodes.stream().map(this::pod).distinct().toList();
        String file = ShellWords.posixQuoted(path);
        List<String> lines = new ArrayList<>();
        for (String pod : pods) {
            String warning = ShellWords.posixQuoted("WARNING: found no executable file in " + pod);
            lines.add(
                    "%s exec %s -- test -x %s || echo %s".formatted(kubectl(), pod, file, warning));
        }
        if (!sha256.isEmpty()) {
            lines.add("echo " + ShellWords.posixQuoted(sha256 + "  expected"));
        }
        pods.forEach(
                pod -> lines.add("%s exec %s -- sha256sum %s".formatted(kubectl(), pod, file)));
        // Otherwise the first `echo` would swallow the rest, if a script joins the lines.
        return String.join(";\n", lines);
    }

    /// Makes a pasted request reach a pod: names the forward to open, and uses its port.
    public String forwarded(NodeAddress node, Function<NodeAddress, String> request) {
        URI at = URI.create(node.value());
        return "# First, in another terminal: %s port-forward pod/%s %s:%s\n"
                        .formatted(kubectl(), pod(node), LOCAL_PORT, at.getPort())
                + request.apply(new NodeAddress(at.getScheme() + "://127.0.0.1:" + LOCAL_PORT));
    }

    private String pod(NodeAddress node) {
        return Tunnel.Kubernetes.podAt(node).orElse(tunnel.pod());
    }

    private String kubectl() {
        return "kubectl --context "
                + ShellWords.posixQuoted(tunnel.context())
                + " -n "
                + tunnel.namespace();
    }
}
