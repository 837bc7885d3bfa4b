package dev.reseat.ui.state;

import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Passes each snapshot to the screens. Assesses it once in the background, then publishes the newest on the FX thread.
///
/// Parts that are still awaited keep their earlier data, so that tables don't go blank. So do parts that a network, token or
/// server problem made unreadable. They keep the time at which they were read.
public final class CurrentSnapshot {
    private final List<Consumer<Optional<Assessment>>> followers = new CopyOnWriteArrayList<>();
    private final FxValue<Optional<Assessment>> shown;
    private final LatestOnlyWorker<Taken> latest;
    private final AtomicInteger connectionNumber = new AtomicInteger();
    private final RecentChanges changed = new RecentChanges();
    private final ShownMounts mounts;
    private volatile Taken before = new Taken(0, Optional.empty());
    private volatile Optional<Assessment> assessed = Optional.empty();
    private final LatestOnlyWorker<Taken> recalling;
    private volatile History history = new History(-1, _ -> FailedReloads.NONE);
    private FailedReloads failures = FailedReloads.NONE;
    private boolean nodesOutdated;

    /// The source of the failed reloads of one connection.
    private record History(
            int connectionNumber, Function<ClusterSnapshot, FailedReloads> failures) {}

    /// A snapshot with the number of its connection, so that no data carries over to the next one.
    private record Taken(int connectionNumber, Optional<ClusterSnapshot> snapshot) {}

    public CurrentSnapshot(Threads threads) {
        this.shown = new FxValue<>(Optional.empty(), threads.fx());
        this.latest = new LatestOnlyWorker<>(threads.background(), this::assess);
        this.recalling = new LatestOnlyWorker<>(threads.background(), this::recall);
        this.mounts = new ShownMounts(threads);
        follow(mounts::show);
    }

    /// Accepts a complete or partial snapshot. Returns at once; callable on any thread.
    public void publish(ClusterSnapshot snapshot) {
        latest.ask(new Taken(connectionNumber.get(), Optional.of(snapshot)));
    }

    /// Adds the failed reloads to the present connection's assessments. No snapshot waits for them.
    ///
    /// @param source called in the background, where it may block
    public void recallWith(Function<ClusterSnapshot, FailedReloads> source) {
        history = new History(connectionNumber.get(), source);
    }

    /// Clears everything when the connection ends.
    public void clear() {
        latest.ask(new Taken(connectionNumber.incrementAndGet(), Optional.empty()));
    }

    /// Adds a follower that prepares a screen's rows in the background. It is called once per snapshot, in order, and with
    /// nothing when the connection has ended.
    public void follow(Consumer<Optional<Assessment>> follower) {
        followers.add(follower);
    }

    /// The newest assessment; empty without a connection. FX thread only.
    public ReadOnlyObjectProperty<Optional<Assessment>> shownProperty() {
        return shown.property();
    }

    /// Shortens the names of the shown nodes. FX thread only.
    public NodeNames names() {
        return NodeNames.of(shown.get());
    }

    public ShownMounts mounts() {
        return mounts;
    }

    public RecentChanges changed() {
        return changed;
    }

    private synchronized void assess(Taken taken) {
        if (taken.connectionNumber() != before.connectionNumber()) {
            // the worker skips `clear()` if the next connection's first snapshot follows at once
            before = new Taken(taken.connectionNumber(), Optional.empty());
            failures = FailedReloads.NONE;
            nodesOutdated = false;
            show(Optional.empty());
        }
        taken.snapshot()
                .ifPresent(s -> {
                    ClusterSnapshot now = before.snapshot().map(b -> carried(b, s)).orElse(s);
                    if (!(s.nodes() instanceof Part.Awaited<?>)) {
                        nodesOutdated = s.nodes().known().isEmpty();
                    }
                    before = new Taken(taken.connectionNumber(), Optional.of(now));
                    show(Optional.of(Assessment.after(assessed, now)));
                    recalling.ask(before);
                });
    }

    private void recall(Taken taken) {
        History source = history;
        if (source.connectionNumber() == taken.connectionNumber()) {
            taken.snapshot()
                    .map(source.failures())
                    .ifPresent(found -> remember(taken.connectionNumber(), found));
        }
    }

    private synchronized void remember(int of, FailedReloads found) {
        if (of == before.connectionNumber() && !found.equals(failures)) {
            failures = found;
            show(assessed);
        }
    }

    private void show(Optional<Assessment> read) {
        assessed = read;
        Optional<Assessment> assessment =
                read.map(a -> nodesOutdated ? a.withOutdatedNodes() : a).map(a -> a.with(failures));
        followers.forEach(f -> f.accept(assessment));
        shown.publish(assessment);
    }

    private static ClusterSnapshot carried(ClusterSnapshot before, ClusterSnapshot now) {
        return now.withCatalog(newer(before.catalog(), now.catalog()))
                .withSecrets(newer(before.secrets(), now.secrets()))
                .withAuths(newer(before.auths(), now.auths()))
                .withNodes(newer(before.nodes(), now.nodes()))
                .withToken(newer(before.token(), now.token()))
                .withRights(newer(before.rights(), now.rights()))
                .withRaft(newer(before.raft(), now.raft()))
                .withReplication(newer(before.replication(), now.replication()))
                .withDatabases(newer(before.databases(), now.databases()))
                .withExternal(newer(before.everywhere(), now.everywhere()));
    }

    private static <T> Part<T> newer(Part<T> before, Part<T> now) {
        return keeps(before, now) ? before : now;
    }

    /// Returns true if the earlier data stays.
    private static <T> boolean keeps(Part<T> before, Part<T> now) {
        return switch (now) {
            case Part.Awaited<T> _ -> true;
            case Part.Known<T> _, Part.Partial<T> _ -> false;
            case Part.Unreadable<T> u -> before.known().isPresent() && u.why().leavesOpen();
        };
    }
}
