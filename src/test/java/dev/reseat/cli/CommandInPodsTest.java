package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.CommandWiring;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.FakeKeychain;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.Keychain;
import dev.reseat.tunnel.Installation;
import dev.reseat.tunnel.LocalForward;
import dev.reseat.tunnel.Pod;
import dev.reseat.tunnel.PodForwards;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands reach a practice cluster as the pods of a StatefulSet.
class CommandInPodsTest {
    @TempDir private Path folder;

    @Test
    void thisNodeIsTheActiveOneWhicheverPodIsNamed() {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            Result plan =
                    json(
                            cluster,
                            "reload --kube-pod bao-2 --mount auth/corp --scope this-node --dry-run");

            assertEquals(1, plan.ends(0).json().at("/plan/nodes").size());
            assertEquals("bao-0", plan.text("/plan/nodes/0/name"));
        }
    }

    @Test
    void aPrintedCommandNamesTheStatefulSetThatWasFound() {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.TOKEN_DENIED)) {
            String next =
                    json(
                                    cluster,
                                    "reload --kube-context eu --mount cards --namespace team-payments --yes --confirm eu/secrets")
                            .ends(3)
                            .text("/next/0/command");

            assertTrue(
                    next.contains("--kube-context eu --kube-namespace secrets --kube-pod bao-0"),
                    next);
        }
    }

    private Result json(PracticeCluster cluster, String line) {
        List<String> out = new CopyOnWriteArrayList<>();
        List<String> err = new CopyOnWriteArrayList<>();
        CommandWiring host =
                new CommandWiring(Map.of("RESEAT_SECRET", cluster.token()), Defaults.NONE) {
                    @Override
                    public Keychain keychain() {
                        return new FakeKeychain();
                    }

                    @Override
                    public void out(String text) {
                        out.add(text);
                    }

                    @Override
                    public void err(String text) {
                        err.add(text);
                    }

                    @Override
                    public void onSignal(Runnable handler) {}

                    @Override
                    public Directories open(@Nullable Path data) {
                        return new Directories(folder, folder, folder);
                    }

                    @Override
                    public Tunnels tunnels() {
                        return new OneSet(cluster.addresses());
                    }
                };
        int code = Commands.run(List.of((line + " --json").split(" ", -1)), host);
        return new Result(code, String.join("\n", out), String.join("\n", err));
    }

    /// A kubectl whose only namespace has the StatefulSet `bao`.
    private static final class OneSet extends Tunnels {
        private final List<URI> nodes;
        private final List<Pod> pods;

        OneSet(List<URI> nodes) {
            super(Map.of());
            this.nodes = nodes;
            this.pods =
                    IntStream.range(0, nodes.size())
                            .mapToObj(i -> new Pod("bao-" + i, true, "http", 8200))
                            .toList();
        }

        @Override
        public List<String> contexts() {
            return List.of("eu");
        }

        @Override
        public String usualNamespace(String context) {
            return "secrets";
        }

        @Override
        public List<Installation> installations(String context, String namespace, Prompts asked) {
            return List.of(new Installation("bao", pods));
        }

        @Override
        public NodeAddress addressOf(Tunnel.Kubernetes tunnel, Prompts asked) {
            return pods.getFirst().addressIn(tunnel.namespace());
        }

        @Override
        public PodForwards open(Tunnel.Kubernetes tunnel, Prompts asked) {
            return new Forwards(
                    Stream.concat(Stream.of(tunnel.pod()), pods.stream().map(Pod::name))
                            .distinct()
                            .toList(),
                    nodes);
        }
    }

    private record Forwards(List<String> pods, List<URI> nodes) implements PodForwards {
        @Override
        public Optional<String> podOn(String host) {
            return Optional.empty();
        }

        @Override
        public InetSocketAddress shared(String pod) {
            URI node = nodes.get(Integer.parseInt(pod.substring("bao-".length())));
            return new InetSocketAddress(node.getHost(), node.getPort());
        }

        @Override
        public LocalForward own(String pod) {
            return new OpenLine(shared(pod), true);
        }

        @Override
        public void retry() {}

        @Override
        public void close() {}
    }

    private record OpenLine(InetSocketAddress local, boolean alive) implements LocalForward {
        @Override
        public void close() {}
    }
}
