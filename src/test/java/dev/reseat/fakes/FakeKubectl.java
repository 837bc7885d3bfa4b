package dev.reseat.fakes;

import dev.reseat.tunnel.Installation;
import dev.reseat.tunnel.Pod;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A kubectl with the contexts `eu` and `us`. Each has three pods without TLS in the namespace `secrets`. Starts no program.
public final class FakeKubectl extends Tunnels {
    private final List<String> asked = new ArrayList<>();
    private List<String> contexts = List.of("eu", "us");
    private List<String> sets = List.of("bao");
    private @Nullable TunnelFailure listing;

    public FakeKubectl() {
        super(Map.of());
    }

    public FakeKubectl withContexts(String... names) {
        contexts = List.of(names);
        return this;
    }

    /// Puts these StatefulSets into the namespace `secrets`.
    public FakeKubectl withSets(String... names) {
        sets = List.of(names);
        return this;
    }

    /// Fails to list namespaces and pods from now on.
    public FakeKubectl failing(TunnelFailure.Kind kind, String sentence, String output) {
        listing = new TunnelFailure(kind, sentence, output);
        return this;
    }

    /// Names each run, in order.
    public List<String> asked() {
        return List.copyOf(asked);
    }

    @Override
    public List<String> contexts() {
        asked.add("contexts");
        return contexts;
    }

    @Override
    public String usualNamespace(String context) {
        return "default";
    }

    @Override
    public List<String> namespaces(String context, Prompts prompts) throws TunnelFailure {
        list("namespaces of " + context);
        return List.of("apps", "default", "kube-system", "secrets");
    }

    @Override
    public List<Installation> installations(String context, String namespace, Prompts prompts)
            throws TunnelFailure {
        list("pods of " + context + "/" + namespace);
        return namespace.equals("secrets")
                ? sets.stream().map(FakeKubectl::set).toList()
                : List.of();
    }

    private static Installation set(String name) {
        return new Installation(
                name,
                IntStream.range(0, 3)
                        .mapToObj(i -> new Pod(name + "-" + i, true, "http", 8200))
                        .toList());
    }

    private void list(String what) throws TunnelFailure {
        asked.add(what);
        if (listing != null) {
            throw listing;
        }
    }

    @Override
    public NodeAddress addressOf(Tunnel.Kubernetes tunnel, Prompts prompts) {
        asked.add("pod " + tunnel.pod());
        return new Pod(tunnel.pod(), true, "http", 8200).addressIn(tunnel.namespace());
    }
}
