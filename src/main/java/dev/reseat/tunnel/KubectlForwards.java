package dev.reseat.tunnel;

import dev.reseat.vault.address.Tunnel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps one `kubectl port-forward` for each pod. A forward to a replaced pod ends at its next connection, and is restarted.
final class KubectlForwards implements PodForwards {
    private final Kubectl kubectl;
    private final Tunnel.Kubernetes tunnel;
    private final List<String> names;
    private final Set<String> tried = ConcurrentHashMap.newKeySet();
    private final LoginGate gate = new LoginGate(System::nanoTime);
    private final Map<String, SharedForward> shared = new HashMap<>();
    private volatile List<Pod> pods;
    private boolean closed;

    private KubectlForwards(Kubectl kubectl, Tunnel.Kubernetes tunnel, List<Pod> pods) {
        this.kubectl = kubectl;
        this.tunnel = tunnel;
        this.pods = pods;
        this.names = pods.stream().map(Pod::name).toList();
    }

    /// Finds the pods, which also lets a credential helper log in, and then starts all forwards without waiting for them.
    static KubectlForwards open(Kubectl kubectl, Tunnel.Kubernetes tunnel) throws TunnelFailure {
        var forwards = new KubectlForwards(kubectl, tunnel, kubectl.installation(tunnel).pods());
        forwards.gate.loggedIn();
        for (Pod pod : forwards.pods) {
            if (pod.running()) {
                var _ = forwards.sharedForward(pod.name()).begin();
            }
        }
        return forwards;
    }

    @Override
    public List<String> pods() {
        return names;
    }

    @Override
    public Optional<String> podOn(String host) {
        List<Pod> there = pods.stream().filter(pod -> pod.hosts().contains(host)).toList();
        return there.size() == 1 ? Optional.of(there.getFirst().name()) : Optional.empty();
    }

    @Override
    public synchronized void retry() {
        gate.retry();
        shared.values().forEach(SharedForward::retry);
    }

    @Override
    public InetSocketAddress shared(String pod) throws TunnelFailure {
        TunnelFailure.refuse(Tunnel.Kubernetes.podProblem(pod));
        return sharedForward(pod).local();
    }

    @Override
    public LocalForward own(String pod) throws TunnelFailure {
        return gate.forChange(() -> forward(pod, false));
    }

    private synchronized SharedForward sharedForward(String pod) throws TunnelFailure {
        if (closed) {
            throw TunnelFailure.canceled();
        }
        return shared.computeIfAbsent(
                pod,
                _ ->
                        new SharedForward(
                                "The forward to " + pod,
                                () -> gate.forReads(() -> forReads(pod)),
                                System::nanoTime));
    }

    /// Lists pods with host networking again when a forward restarts, because a replaced pod can be on another machine.
    private LocalForward forReads(String pod) throws TunnelFailure {
        boolean again = !tried.add(pod);
        LocalForward forward = forward(pod, true);
        if (again && pods.stream().anyMatch(each -> !each.hosts().isEmpty())) {
            try {
                pods = kubectl.installation(tunnel).pods();
            } catch (TunnelFailure _) {
                // The forward works, and most pods return to their machine.
            }
        }
        return forward;
    }

    /// A pod that wasn't listed is taken to have the port of its siblings.
    private LocalForward forward(String pod, boolean forReads) throws TunnelFailure {
        Pod like =
                pods.stream()
                        .filter(each -> each.name().equals(pod))
                        .findFirst()
                        .orElse(pods.getFirst());
        return kubectl.forward(
                new Tunnel.Kubernetes(tunnel.context(), tunnel.namespace(), pod),
                like.port(),
                forReads);
    }

    @Override
    public void close() {
        List<SharedForward> forwards;
        synchronized (this) {
            closed = true;
            forwards = List.copyOf(shared.values());
        }
        forwards.forEach(SharedForward::close);
    }
}
