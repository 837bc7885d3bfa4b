package dev.reseat.client;

import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.Tunnel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/// Gives each pod of a cluster an address, such as `https://vault-1.prod.pod:8200`. Only a forward leads there. The connection's
/// own address leads to one of the pods. Thread-safe.
final class Pods {
    private final Tunnel.Kubernetes tunnel;
    private final NodeAddress service;
    private final List<String> listed;
    private volatile int entry;

    /// @param listed the pods that Kubernetes names; at least the entered one
    Pods(Tunnel.Kubernetes tunnel, NodeAddress service, List<String> listed) {
        this.tunnel = tunnel;
        this.service = service;
        this.listed = List.copyOf(listed);
    }

    List<String> listed() {
        return listed;
    }

    /// Lets the connection's address lead to the next pod. Returns false after the last one.
    synchronized boolean nextEntry() {
        if (entry + 1 >= listed.size()) {
            return false;
        }
        entry = entry + 1;
        return true;
    }

    NodeAddress address(String pod) {
        HttpUrl base = HttpUrl.get(service.value());
        return new NodeAddress(base.scheme() + "://" + pod + suffix() + ":" + base.port());
    }

    /// Finds the pod of a listed node. With host networking, only its cluster address has the pod's name. Other pods of the
    /// namespace never get the token, whatever the cluster says.
    Optional<NodeAddress> of(String hostname, String clusterAddress) {
        return Stream.of(hostname, clusterAddress.split("[.:]", 2)[0])
                .filter(this::belongs)
                .findFirst()
                .map(this::address);
    }

    private boolean belongs(String pod) {
        return listed.contains(pod)
                || (Tunnel.Kubernetes.podProblem(pod).isEmpty()
                        && set(pod).equals(set(tunnel.pod())));
    }

    /// The name of a pod's StatefulSet.
    private static String set(String pod) {
        return pod.replaceFirst("-\\d+$", "-");
    }

    /// Returns the pod that a host stands for.
    ///
    /// @throws TunnelFailure for any other host, because addresses that the nodes publish are never dialed
    String at(String host) throws TunnelFailure {
        if (host.equals(service.host())) {
            return listed.get(entry);
        }
        if (host.endsWith(suffix())) {
            return host.substring(0, host.length() - suffix().length());
        }
        throw new TunnelFailure(
                TunnelFailure.Kind.NO_POD,
                "No pod in %s belongs to %s.".formatted(tunnel.namespace(), host));
    }

    private String suffix() {
        return tunnel.hostOf("");
    }

    /// The names that a certificate may have. All pods share one, which names their service and no single pod.
    List<String> certified() {
        return List.of(service.host(), service.host() + ".cluster.local", "127.0.0.1");
    }
}
