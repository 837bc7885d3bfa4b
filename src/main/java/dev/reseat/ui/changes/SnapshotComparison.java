package dev.reseat.ui.changes;

import dev.reseat.ui.changes.Change.Aspect;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the differences between two snapshots. Compares only parts that both contain, because an unreadable part hasn't changed.
/// Runs in linear time.
final class SnapshotComparison {
    private final Assessment before;
    private final Assessment now;
    private final List<Change> found = new ArrayList<>();
    private Instant at = Instant.EPOCH;

    private SnapshotComparison(Assessment before, Assessment now) {
        this.before = before;
        this.now = now;
    }

    /// Lists the changes: mounts first, then catalog, database connections, nodes and raft members.
    static List<Change> of(Assessment before, Assessment now) {
        // The history is read after the cluster, and what it remembers is no news.
        SnapshotComparison comparison =
                new SnapshotComparison(before.withoutHistory(), now.withoutHistory());
        ClusterSnapshot a = before.snapshot();
        ClusterSnapshot b = now.snapshot();
        comparison.part(a.auths(), b.auths(), comparison::mounts);
        comparison.part(a.secrets(), b.secrets(), comparison::mounts);
        comparison.part(a.catalog(), b.catalog(), comparison::catalog);
        comparison.part(a.databases(), b.databases(), comparison::connections);
        comparison.part(a.nodes(), b.nodes(), comparison::nodes);
        comparison.part(a.raft(), b.raft(), comparison::members);
        return comparison.found;
    }

    static List<Change> withoutStates(Assessment before, Assessment now) {
        return of(before, now).stream().filter(c -> c.aspect() != Aspect.STATE).toList();
    }

    /// Lists only the changes of the mounts' states.
    static List<Change> states(Assessment before, Assessment now) {
        return of(before, now).stream().filter(c -> c.aspect() == Aspect.STATE).toList();
    }

    /// Compares a part if both snapshots contain it equally completely. Otherwise a difference may come only from other rights.
    private <T> void part(Part<T> was, Part<T> is, BiConsumer<T, T> compare) {
        if (was.known().isPresent()
                && is.known().isPresent()
                && was instanceof Part.Partial<?> == is instanceof Part.Partial<?>) {
            at = is.whenRead().orElseThrow();
            compare.accept(was.known().get(), is.known().get());
        }
    }

    private void mounts(List<Mount> was, List<Mount> is) {
        compare(Mount::path, was, is, Subject::of, Mount::plugin, this::mount);
    }

    private void mount(Mount was, Mount is) {
        Subject subject = Subject.of(is);
        boolean runs =
                add(
                        subject,
                        Aspect.RUNS,
                        runs(was.running(), is.running()),
                        runs(is.running(), was.running()));
        add(subject, Aspect.ASKS, asks(was.configuredVersion()), asks(is.configuredVersion()));
        MountState state = now.mount(is.path()).map(Assessed::state).orElseThrow();
        MountState earlier = before.mount(is.path()).map(Assessed::state).orElseThrow();
        // a missing answer is no change, but a problem that follows it is one
        boolean unanswered =
                state instanceof MountState.Unanswered
                        || (earlier instanceof MountState.Unanswered
                                && state instanceof MountState.InOrder);
        boolean comparable =
                !unanswered
                        && bothOrNone(ClusterSnapshot::everywhere)
                        && (!is.plugin().equals(Databases.ENGINE)
                                || bothOrNone(ClusterSnapshot::databases))
                        && before.snapshot().catalog().known().isPresent()
                        && now.snapshot().catalog().known().isPresent()
                        && !(earlier instanceof MountState.Unknown)
                        && !(state instanceof MountState.Unknown);
        // the new build already implies that the mount is in order
        if (comparable && !(runs && state instanceof MountState.InOrder)) {
            add(subject, Aspect.STATE, MountBadge.word(earlier), MountBadge.word(state));
        }
    }

    private boolean bothOrNone(Function<ClusterSnapshot, Part<?>> part) {
        return part.apply(before.snapshot()).known().isPresent()
                == part.apply(now.snapshot()).known().isPresent();
    }

    /// Adds the sha256 only if the versions are the same.
    static String runs(@Nullable PluginBuild build, @Nullable PluginBuild other) {
        if (build == null || build.blank()) {
            return Messages.text("changes.notTold");
        }
        if (other == null
                || !build.label().equals(other.label())
                || build.sha256().equals(other.sha256())) {
            return build.label();
        }
        return Messages.text(
                "board.pair",
                build.label(),
                build.sha256().isEmpty() ? Messages.text("board.noSha256") : build.shortSha());
    }

    static String asks(String version) {
        return version.isEmpty() ? Messages.text("changes.noVersion") : version;
    }

    private void catalog(Catalog was, Catalog is) {
        builds(was.plugins(), is.plugins(), Subject::of, SnapshotComparison::binary);
        for (Plugin row : is.plugins()) {
            add(Subject.of(row), Aspect.ARGUMENTS, arguments(was, row), arguments(is, row));
        }
        builds(was.pins(), is.pins(), Subject::of, Catalog.Pin::version);
    }

    private <T> void builds(
            List<T> was, List<T> is, Function<T, Subject> subject, Function<T, String> build) {
        compare(
                subject,
                was,
                is,
                subject,
                build,
                (o, n) -> add(subject.apply(n), Aspect.BUILD, build.apply(o), build.apply(n)));
    }

    private static String arguments(Catalog catalog, Plugin row) {
        return catalog.hasNewArguments(row) ? Messages.text("changes.arguments") : "";
    }

    private static String binary(Plugin row) {
        return row.build().sha256().isEmpty()
                ? row.build().label()
                : Messages.text("board.sha256", row.build().shortSha());
    }

    /// Skips added and removed connections where a list is incomplete, because that doesn't prove which exist. Also skips those of
    /// an engine that was added or removed, because that is a change of its own.
    private void connections(Databases was, Databases is) {
        Set<MountPath> closed = new HashSet<>();
        Stream.of(was, is).forEach(d -> d.closed().forEach(c -> closed.add(c.engine())));
        Set<Subject> both = by(Subject::of, was.connections()).keySet();
        both.retainAll(by(Subject::of, is.connections()).keySet());
        Predicate<DatabaseConnection> comparable =
                c ->
                        both.contains(Subject.of(c))
                                || (!was.cut()
                                        && !is.cut()
                                        && !closed.contains(c.engine())
                                        && before.mount(c.engine()).isPresent()
                                        && now.mount(c.engine()).isPresent());
        compare(
                Subject::of,
                was.connections().stream().filter(comparable).toList(),
                is.connections().stream().filter(comparable).toList(),
                Subject::of,
                c -> c.read() ? c.plugin() : Messages.text("changes.notTold"),
                this::connection);
    }

    private void connection(DatabaseConnection was, DatabaseConnection is) {
        if (was.read() && is.read()) {
            add(Subject.of(is), Aspect.BUILD, was.plugin(), is.plugin());
            add(Subject.of(is), Aspect.ASKS, asks(was.version()), asks(is.version()));
            if (was.running() != null && is.running() != null) {
                add(Subject.of(is), Aspect.RUNS, asks(was.running()), asks(is.running()));
            }
        }
    }

    private void nodes(List<Node> was, List<Node> is) {
        compare(Node::apiAddress, was, is, Subject::of, n -> n.role().label(), this::node);
    }

    private void node(Node was, Node is) {
        Subject subject = Subject.of(is);
        // One missed answer makes a role unknown until the next list of nodes. That is no change of
        // the cluster.
        if (was.role() != NodeRole.UNKNOWN && is.role() != NodeRole.UNKNOWN) {
            add(subject, Aspect.ROLE, was.role().label(), is.role().label());
        }
        if (was.withheld() && !NodeBadge.of(is).bad()) {
            // The user has accepted its address, and it is as it was.
            return;
        }
        String seen = NodeBadge.of(is).word();
        if (!add(subject, Aspect.SEEN, NodeBadge.of(was).word(), seen)) {
            add(subject, Aspect.SEAL, was.seal().label(), is.seal().label());
        }
        if (!was.version().isEmpty() && !is.version().isEmpty()) {
            add(subject, Aspect.VERSION, was.version(), is.version());
        }
    }

    /// Skips the leader, which the nodes already show, and the lag, which changes on every read.
    private void members(Raft was, Raft is) {
        Set<Subject> reported = found.stream().map(Change::subject).collect(Collectors.toSet());
        Map<String, Node> nodes = new HashMap<>();
        for (Assessment a : List.of(before, now)) {
            a.snapshot().nodes().known().orElse(List.of()).stream()
                    .forEach(n -> nodes.put(n.clusterAddress(), n));
        }
        compare(
                Raft.Server::id,
                was.servers(),
                is.servers(),
                s -> Subject.of(s, nodes.get(s.address())),
                Raft.Server::address,
                (o, s) -> {
                    Node node = nodes.get(s.address());
                    Subject subject = Subject.of(s, node);
                    add(subject, Aspect.ROLE, votes(o), votes(s));
                    if (node == null || !reported.contains(Subject.of(node))) {
                        String health = health(is, s);
                        String earlier = health(was, o);
                        if (!health.isEmpty() && !earlier.isEmpty()) {
                            add(subject, Aspect.SEEN, earlier, health);
                        }
                    }
                });
    }

    private static String health(Raft raft, Raft.Server server) {
        return raft.pulse(server)
                .map(p -> Messages.text(p.healthy() ? "changes.healthy" : "changes.unhealthy"))
                .orElse("");
    }

    private static String votes(Raft.Server server) {
        return Messages.text(server.voter() ? "nodes.raft.voter" : "nodes.raft.noVote");
    }

    /// Maps items by a key. Ignores repeated keys.
    private static <K, T> Map<K, T> by(Function<T, K> key, List<T> items) {
        Map<K, T> map = new LinkedHashMap<>();
        items.forEach(i -> map.putIfAbsent(key.apply(i), i));
        return map;
    }

    /// Compares the items of one kind.
    ///
    /// @param whole describes an item that was added or removed
    /// @param both adds the differences of an item that both snapshots contain
    private <K, T> void compare(
            Function<T, K> key,
            List<T> was,
            List<T> is,
            Function<T, Subject> subject,
            Function<T, String> whole,
            BiConsumer<T, T> both) {
        Map<K, T> old = by(key, was);
        Map<K, T> fresh = by(key, is);
        fresh.forEach((id, item) -> {
            T earlier = old.get(id);
            if (earlier == null) {
                add(subject.apply(item), Aspect.PRESENCE, "", whole.apply(item));
            } else {
                both.accept(earlier, item);
            }
        });
        old.forEach((id, item) -> {
            if (!fresh.containsKey(id)) {
                add(subject.apply(item), Aspect.PRESENCE, whole.apply(item), "");
            }
        });
    }

    private boolean add(Subject subject, Aspect aspect, String was, String is) {
        boolean changed = !was.equals(is);
        if (changed) {
            found.add(new Change(subject, aspect, was, is, at));
        }
        return changed;
    }
}
