package dev.reseat.truth;

import dev.reseat.servers.PluginInfo;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerNode;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// What every plugin on every running node says from inside, at one moment.
///
/// Where only the active node runs plugins, it is one place, whichever node that is.
///
/// Asking may start a process that had been stopped. That still shows a restart: the process is another one.
///
/// @param at when asking began
/// @param crashed the names of the nodes whose process has ended by itself
/// @param quorum true if most nodes run and are unsealed
record Truth(Instant at, Map<Spot, State> all, List<String> crashed, boolean quorum) {
    private static final String ACTIVE = "the active node";
    static final Duration PATIENCE = Duration.ofMinutes(1);

    /// One mount at one node.
    ///
    /// @param node by [#place]
    /// @param mount by [LabMount#location()]
    record Spot(String node, String mount) implements Comparable<Spot> {
        @Override
        public int compareTo(Spot other) {
            int byMount = mount.compareTo(other.mount);
            return byMount == 0 ? node.compareTo(other.node) : byMount;
        }

        @Override
        public String toString() {
            return mount + " on " + node;
        }
    }

    /// What one plugin is.
    sealed interface State {
        /// Whether the node speaks for itself and serves no such mount. A standby that restarted its core
        /// can have lost it (OpenBao 2.7.1).
        default boolean dead() {
            return this instanceof Dead || this instanceof Unmounted || this instanceof Silent;
        }

        default boolean works() {
            return this instanceof Alive alive && alive.info().initialised();
        }

        default boolean uninitialised() {
            return this instanceof Alive && !works();
        }

        /// It answers.
        ///
        /// @param sha256 of the program that its process runs
        record Alive(PluginInfo info, String sha256) implements State {
            @Override
            public String toString() {
                return "alive %s %.8s, pid %d, made %s%s"
                        .formatted(
                                info.version(),
                                sha256,
                                info.pid(),
                                info.backendMade(),
                                info.initialised() ? "" : ", not initialized");
            }
        }

        /// The node has the mount, and the mount serves nothing.
        record Dead(int status, String words) implements State {
            @Override
            public String toString() {
                return "dead: " + status + " " + words.lines().findFirst().orElse("");
            }
        }

        /// The node answers, and the mount doesn't.
        record Silent() implements State {}

        /// The node has no such mount.
        record Unmounted() implements State {}

        /// The node runs and doesn't speak for itself: sealed, or passing requests on.
        record NoWord(String why) implements State {}

        /// The node doesn't run.
        record NodeGone() implements State {}
    }

    /// The place where a node's plugins count.
    static String place(RaftCluster cluster, ServerNode node) {
        return cluster.product() == Product.VAULT ? ACTIVE : node.name();
    }

    /// Asks all mounts at all places at once.
    static Truth of(RaftCluster cluster, List<LabMount> mounts) {
        return of(cluster, mounts, PATIENCE);
    }

    /// @param limit a mount that takes longer is silent
    static Truth of(RaftCluster cluster, List<LabMount> mounts, Duration limit) {
        Instant at = Instant.now();
        List<@Nullable ServerNode> nodes = new ArrayList<>(cluster.nodes());
        if (cluster.product() == Product.VAULT) {
            nodes = Collections.singletonList(cluster.leading());
        }
        Map<Spot, Future<State>> asked = new TreeMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ServerNode node : nodes) {
                String place = node == null ? ACTIVE : place(cluster, node);
                for (LabMount mount : mounts) {
                    asked.put(
                            new Spot(place, mount.location()),
                            threads.submit(() -> ask(cluster, node, mount, limit)));
                }
            }
        }
        Map<Spot, State> all = new TreeMap<>();
        asked.forEach((spot, state) -> all.put(spot, value(state)));
        List<String> crashed =
                cluster.nodes().stream().filter(ServerNode::crashed).map(ServerNode::name).toList();
        return new Truth(at, all, crashed, cluster.hasQuorum());
    }

    private static State value(Future<State> state) {
        try {
            return state.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while asking plugins", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a plugin can't be asked", e);
        }
    }

    private static State ask(
            RaftCluster cluster, @Nullable ServerNode node, LabMount mount, Duration limit) {
        if (node == null) {
            return new State.NoWord("no node leads");
        }
        if (!node.running()) {
            return new State.NodeGone();
        }
        try {
            return state(node, cluster.api(node).get(mount.location() + "info", limit));
        } catch (UncheckedIOException e) {
            return e.getCause() instanceof SocketTimeoutException && node.api().health() != 0
                    ? new State.Silent()
                    : new State.NoWord(String.valueOf(e.getMessage()));
        }
    }

    private static State state(ServerNode node, Reply reply) {
        String words = reply.errors();
        if (reply.status() == 503
                || reply.status() == 307
                || words.contains("active node")
                || words.contains("active cluster node")) {
            return new State.NoWord(reply.status() + " " + words);
        }
        if (!node.name().equals(reply.node())) {
            return new State.NoWord("answered by " + reply.node());
        }
        if (reply.status() == 200) {
            PluginInfo info = PluginInfo.of(reply.data());
            return new State.Alive(info, ProcessPrograms.sha256(info.pid()));
        }
        return words.contains("route entry not found")
                ? new State.Unmounted()
                : new State.Dead(reply.status(), words);
    }

    /// The state of one mount at one node.
    State at(Spot spot) {
        return all.getOrDefault(spot, new State.Unmounted());
    }

    /// Whether all plugins answer.
    boolean allAlive() {
        return all.values().stream().allMatch(s -> s instanceof State.Alive);
    }

    /// Whether all plugins answer at one place, and all others speak for themselves.
    boolean aliveAt(String place) {
        return !unsure()
                && all.entrySet().stream()
                        .filter(e -> e.getKey().node().equals(place))
                        .allMatch(e -> e.getValue() instanceof State.Alive);
    }

    /// Whether some node has not reported yet, as while it restarts.
    boolean unsure() {
        return all.values().stream().anyMatch(s -> s instanceof State.NoWord);
    }

    /// Whether a process that served a mount at `place` at that moment has ended since.
    boolean anyEnded(String place) {
        return all.entrySet().stream()
                .filter(e -> e.getKey().node().equals(place))
                .anyMatch(e ->
                        e.getValue() instanceof State.Alive alive
                                && ProcessHandle.of(alive.info().pid()).isEmpty());
    }

    /// Mounts that a node served before, runs on and serves no longer.
    List<Spot> diedSince(Truth before) {
        List<Spot> died = new ArrayList<>();
        all.forEach((spot, now) -> {
            if (now.dead() && before.at(spot) instanceof State.Alive) {
                died.add(spot);
            }
        });
        return died;
    }

    /// Whether a mount was alive before and after, and its backend was made anew in between.
    boolean restarted(Spot spot, Truth before) {
        return at(spot) instanceof State.Alive now
                && !(before.at(spot) instanceof State.Alive then
                        && then.info().pid() == now.info().pid()
                        && then.info().backendMade().equals(now.info().backendMade()));
    }
}
