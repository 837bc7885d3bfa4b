package dev.reseat.practice.state;

import dev.reseat.practice.http.ClientSocket;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;

/// One server of the cluster, with its own plugin processes.
public final class Node {
    private static final Duration CORE_RESTART = Duration.ofMillis(1500);

    /// Lists of mounts lock it for reading, tunes for writing. The lock of a reload depends on the server version.
    public final ReentrantReadWriteLock mountsLock = new ReentrantReadWriteLock(true);

    private final ClusterState cluster;
    private final String name;
    private final URI address;
    private final Map<String, PluginFile> files;
    private final Map<String, Backend> backends = new ConcurrentHashMap<>();
    private final PluginStarter starter = new PluginStarter(this);
    private final NodeLog log = new NodeLog();
    private final String participant = UUID.randomUUID().toString();
    private final AtomicBoolean coreRestarts = new AtomicBoolean();
    private final Set<Fault> faults = ConcurrentHashMap.newKeySet();
    private volatile Duration hearsAfter = Duration.ofMillis(44);

    Node(ClusterState cluster, String name, URI address, Inventory inventory) {
        this.cluster = cluster;
        this.name = name;
        this.address = address;
        files = new ConcurrentHashMap<>(inventory.files());
        startAll(inventory.started());
    }

    public ClusterState cluster() {
        return cluster;
    }

    public String name() {
        return name;
    }

    public URI address() {
        return address;
    }

    /// Its plugin folder, by file name.
    public Map<String, PluginFile> files() {
        return files;
    }

    /// Removes the programs that a mount would newly start, and those that no mount runs.
    void loseNewFiles() {
        Set<String> due = new HashSet<>();
        Set<String> running = new HashSet<>();
        cluster.namespaces()
                .allMounts()
                .forEach(mount -> {
                    var now = backend(mount).running().sha256();
                    running.add(now);
                    cluster.catalog()
                            .find(mount.pluginType(), mount.type(), cluster.versionToStart(mount))
                            .map(CatalogRow::sha256)
                            .filter(next -> !next.equals(now))
                            .ifPresent(due::add);
                });
        loseFiles(sum -> due.contains(sum) || !running.contains(sum));
    }

    public void loseFiles(Predicate<String> lost) {
        files.values().removeIf(file -> lost.test(file.sha256()));
    }

    public NodeLog log() {
        return log;
    }

    public PluginStarter starter() {
        return starter;
    }

    /// Opaque id of this node in the results of global reloads.
    public String participant() {
        return participant;
    }

    public boolean isActive() {
        return cluster.leading().filter(node -> node == this).isPresent();
    }

    public Backend backend(Mount mount) {
        return backends.computeIfAbsent(
                mount.full(), path -> starter.unsealed(mount, cluster.versionToStart(mount)));
    }

    public void forget(String fullPath) {
        var gone = backends.remove(fullPath);
        if (gone != null) {
            gone.stop();
        }
    }

    /// Restarts every plugin on its configured version, as unsealing does. A mount whose plugin can't start is dead.
    public void startAnew() {
        backends.values().forEach(Backend::stop);
        startAll(Map.of());
    }

    /// @param running builds that run already, by full mount path
    private void startAll(Map<String, Backend.Running> running) {
        cluster.namespaces()
                .allMounts()
                .forEach(mount -> {
                    var build = running.get(mount.full());
                    backends.put(
                            mount.full(),
                            build == null
                                    ? starter.unsealed(mount, cluster.versionToStart(mount))
                                    : Backend.started(mount, build));
                });
    }

    /// Restarts the core after a reload that this standby couldn't follow. Until the end, other nodes answer its requests.
    public void restartCore(ClientSocket socket) throws InterruptedException {
        if (!coreRestarts.compareAndSet(false, true)) {
            return;
        }
        socket.disconnectsWithin(CORE_RESTART);
        startAnew();
        coreRestarts.set(false);
    }

    public boolean coreRestarts() {
        return coreRestarts.get();
    }

    void add(Fault fault) {
        faults.add(fault);
    }

    public boolean has(Fault fault) {
        return faults.contains(fault);
    }

    /// Ends a fault that happens only once. Returns true if the node had it.
    public boolean spend(Fault fault) {
        return faults.remove(fault);
    }

    public void hearsAfter(Duration time) {
        hearsAfter = time;
    }

    /// Time from the answer to a cluster-wide reload until this standby receives it. Most need 44 ms on OpenBao 2.7.2.
    public Duration hearsAfter() {
        return hearsAfter;
    }
}
