package dev.reseat.ui.refresh;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/// The window's current connection, if any. Reads it on request and automatically.
public final class LiveConnection {
    private static final System.Logger LOG = System.getLogger(LiveConnection.class.getName());

    private final CurrentSnapshot snapshots;
    private final Threads threads;
    private final InstantSource clock;
    private final LiveModel live;
    private final ReadOnlyObjectWrapper<Optional<Connection>> connection =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty reading = new SimpleBooleanProperty();
    private volatile Optional<Connection> current = Optional.empty();
    private volatile Instant listsBegunAt = Instant.EPOCH;
    private volatile String clusterName = "";
    private final Consumer<NodeAddress> moved;
    private NodeAddress entry = new NodeAddress("");
    private boolean again;

    /// True if the last full read was the timer's, which leaves out database connections.
    private boolean timed;

    /// @param moved called when the cluster is read through another node than before, because that one is gone
    public LiveConnection(
            CurrentSnapshot snapshots,
            Threads threads,
            InstantSource clock,
            Consumer<NodeAddress> moved) {
        this.moved = moved;
        this.snapshots = snapshots;
        this.threads = threads;
        this.clock = clock;
        this.live =
                new LiveModel(
                        clock,
                        depth -> read(depth, true),
                        () -> current.filter(c -> c.cluster().holdsReload()).isPresent());
    }

    public void begin(Connection made) {
        end();
        clusterName = "";
        live.begin();
        // the sign-in may have gone through another address already
        entry = made.address();
        show(made);
    }

    /// Switches to another namespace with the same sign-in. Clears all data of the previous one.
    public void enter(Namespace other) {
        current.ifPresent(was -> {
            reading.set(false);
            again = false;
            live.enter();
            show(was.in(other));
        });
    }

    /// Shows the connection in another environment, which decides how reloads are confirmed.
    ///
    /// @param ownNodes see [Connection#ownNodes()]
    public void setEnvironment(Environment other, Set<NodeAddress> ownNodes) {
        current.ifPresent(was -> {
            setCurrent(Optional.of(was.as(other).owning(ownNodes)));
            connection.set(current);
        });
    }

    private void show(Connection now) {
        setCurrent(Optional.of(now));
        snapshots.clear();
        snapshots.publish(awaited(now.cluster(), clock.instant()));
        connection.set(current);
        now.cluster().onNodes(nodes -> threads.fx().execute(() -> showDuringReload(now, nodes)));
        read(RefreshScope.EVERYTHING, false);
    }

    /// Shows what a reload finds out about the nodes, because nothing else is read until it ends.
    private void showDuringReload(Connection of, Part<List<Node>> nodes) {
        if (live.held()) {
            publish(of, awaited(of.cluster(), listsBegunAt).withNodes(nodes));
        }
    }

    /// Reads everything without cached data. A read that is already running may miss a recent event, so another follows it. While a
    /// reload may be running, reads only the nodes and the token.
    public void refresh() {
        current.ifPresent(c -> c.cluster().clearCaches());
        readSoon();
    }

    /// Reads what the timer has left out, because a plan depends on database connections.
    public void readConnections() {
        if (timed) {
            readSoon();
        }
    }

    private void readSoon() {
        again = reading.get();
        if (!again) {
            readAll();
        }
    }

    private void readAll() {
        read(live.held() ? RefreshScope.NODES : RefreshScope.EVERYTHING, false);
    }

    private void read(RefreshScope depth, boolean byTimer) {
        current.ifPresent(of -> {
            again = false;
            reading.set(true);
            if (depth == RefreshScope.EVERYTHING) {
                timed = byTimer;
            }
            live.began();
            threads.background().execute(() -> read(of, depth, byTimer));
        });
    }

    private void read(Connection of, RefreshScope depth, boolean byTimer) {
        Instant begun = clock.instant();
        ClusterSnapshot[] last = {awaited(of.cluster(), begun)};
        Consumer<ClusterSnapshot> partly =
                s -> {
                    last[0] = s;
                    publish(of, s);
                };
        try {
            switch (depth) {
                case EVERYTHING -> {
                    if (byTimer) {
                        of.cluster().readOnTimer(partly);
                    } else {
                        of.cluster().read(partly);
                    }
                }
                case NODES -> partly.accept(nodes(of.cluster()));
            }
        } catch (RuntimeException e) {
            // `Cluster` promises not to throw; if it does, the window must not wait forever
            LOG.log(Level.ERROR, "reading the cluster failed", e);
        } finally {
            RefreshResult done =
                    RefreshResult.of(depth, begun, clock.instant(), last[0], of.cluster().entry());
            threads.fx().execute(() -> ended(of, done, last[0]));
        }
    }

    /// Publishes a snapshot if it belongs to the current connection.
    private synchronized void publish(Connection of, ClusterSnapshot picture) {
        if (isCurrent(of)) {
            snapshots.publish(picture);
        }
    }

    /// Changes the connection. After this returns, no snapshot of the earlier connection is published.
    private synchronized void setCurrent(Optional<Connection> now) {
        current = now;
    }

    /// Reads only nodes and token. All other parts are awaited, so they keep their earlier data and its time.
    private ClusterSnapshot nodes(Cluster cluster) {
        // First the token, because reading it may replace one that ends.
        return awaited(cluster, listsBegunAt)
                .withToken(cluster.readToken())
                .withNodes(cluster.readNodes());
    }

    private ClusterSnapshot awaited(Cluster cluster, Instant at) {
        return ClusterSnapshot.awaited(cluster.traits(), clusterName, cluster.namespace(), at);
    }

    private void ended(Connection of, RefreshResult done, ClusterSnapshot last) {
        if (!isCurrent(of)) {
            return;
        }
        reading.set(false);
        if (done.depth() == RefreshScope.EVERYTHING) {
            listsBegunAt = last.begunAt();
            clusterName = last.clusterName();
        }
        if (!of.cluster().entry().equals(entry)) {
            entry = of.cluster().entry();
            moved.accept(entry);
        }
        live.ended(done, last);
        if (again) {
            readAll();
        }
    }

    private boolean isCurrent(Connection of) {
        return current.filter(c -> c.cluster().equals(of.cluster())).isPresent();
    }

    public void end() {
        Optional<Connection> ended = current;
        setCurrent(Optional.empty());
        reading.set(false);
        again = false;
        live.end();
        snapshots.clear();
        connection.set(current);
        // last, so that a run already knows that nobody waits for it
        ended.ifPresent(c -> threads.background().execute(c.cluster()::close));
    }

    public ReadOnlyObjectProperty<Optional<Connection>> connectionProperty() {
        return connection.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty readingProperty() {
        return reading;
    }

    public LiveModel live() {
        return live;
    }
}
