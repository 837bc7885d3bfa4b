package dev.reseat.client.http;

import dev.reseat.tunnel.PodForwards;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/// Gives each pod of a cluster an address, such as `https://vault-1.prod.pod:8200`. Only a forward leads there. The connection's
/// own address leads to the named pod, or to the next one if that is down. Thread-safe.
public final class PodAddresses {
    private final Tunnel.Kubernetes tunnel;
    private final NodeAddress service;
    private final PodForwards forwards;
    private final List<String> listed;
    private volatile int entry;

    PodAddresses(Tunnel.Kubernetes tunnel, NodeAddress service, PodForwards forwards) {
        this.tunnel = tunnel;
        this.service = service;
        this.forwards = forwards;
        this.listed = forwards.pods();
    }

    public List<String> listed() {
        return listed;
    }

    /// Lets the connection's address lead to the next pod. Returns false after the last one.
    public synchronized boolean nextEntry() {
        if (entry + 1 >= listed.size()) {
            return false;
        }
        entry = entry + 1;
        return true;
    }

    public NodeAddress address(String pod) {
        HttpUrl base = HttpUrl.get(service.value());
        return new NodeAddress(base.scheme() + "://" + pod + suffix() + ":" + base.port());
    }

    /// Finds the pod of a listed node. With host networking, the node has its machine's host name, and its cluster address has the
    /// pod's name or the machine's IP. Other pods of the namespace never get the token, whatever the cluster says.
    Optional<NodeAddress> of(String hostname, String clusterAddress) {
        String host = clusterAddress.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "");
        // Machines come first, because they can be named like pods.
        return forwards.podOn(host)
                .or(() -> forwards.podOn(hostname))
                .or(() ->
                        Stream.of(hostname, host.split("\\.", 2)[0])
                                .filter(this::belongs)
                                .findFirst())
                .filter(this::belongs)
                .map(this::address);
    }

    private boolean belongs(String pod) {
        return listed.contains(pod)
                || (Tunnel.Kubernetes.podProblem(pod).isEmpty() && tunnel.includes(pod));
    }

    /// Returns the pod that a host stands for.
    ///
    /// @throws TunnelFailure for a pod of another cluster, and for any other host: addresses that nodes publish are never dialed
    String at(String host) throws TunnelFailure {
        if (host.equals(service.host())) {
            return listed.get(entry);
        }
        if (host.endsWith(suffix())) {
            String pod = host.substring(0, host.length() - suffix().length());
            if (belongs(pod)) {
                return pod;
            }
        }
        throw new TunnelFailure(
                TunnelFailure.Kind.NO_POD,
                "No pod of %s in %s belongs to %s."
                        .formatted(tunnel.cluster(), tunnel.namespace(), host));
    }

    private String suffix() {
        return tunnel.hostOf("");
    }

    /// The names that a certificate may have. All pods share one, which names their service and no single pod.
    List<String> certified() {
        return List.of(service.host(), service.host() + ".cluster.local", "127.0.0.1");
    }
}
