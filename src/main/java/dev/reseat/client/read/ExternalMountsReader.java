package dev.reseat.client.read;

import dev.reseat.client.nodes.NodeList;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Host;
import dev.reseat.vault.snapshot.ExternalMounts.Reply;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.OtherTables;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import dev.reseat.wave.Lanes;
import dev.reseat.wave.Wave;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads external mounts of many namespaces, as each node that runs plugins lists them. Create a new reader for each
/// reading.
public final class ExternalMountsReader {
    private final HttpConnection connection;
    private final ServerTraits traits;
    private final InstantSource clock;
    private final Set<String> gaps = new ConcurrentSkipListSet<>();
    private final Map<String, String> nodeByGap = new ConcurrentHashMap<>();
    private final Set<String> forbidden = ConcurrentHashMap.newKeySet();

    /// The nodes that have given no answer of their own, and aren't asked again. Silence outweighs any other reply.
    private final Map<NodeAddress, Reply> skipped = new ConcurrentHashMap<>();

    /// The first reason why a list of a node is missing, by its address.
    private final Map<NodeAddress, String> unlisted = new ConcurrentHashMap<>();

    /// The accessor of each external row for which the server reports one.
    private final Map<Row, String> accessors = new ConcurrentHashMap<>();

    /// The tables of secrets engines and auth methods, as each node has given them.
    private final Map<Place, List<Part<List<Mount>>>> given = new ConcurrentHashMap<>();

    private record Place(Node node, Namespace namespace) {}

    public ExternalMountsReader(
            HttpConnection connection, ServerTraits traits, InstantSource clock) {
        this.connection = connection;
        this.traits = traits;
        this.clock = clock;
    }

    /// Reads all lists. Never fails: unreadable lists become gaps.
    ///
    /// @param catalog the last one that was read, if any
    public ExternalMounts read(Part<List<Node>> nodes, @Nullable Catalog catalog) {
        Part<Catalog> known =
                catalog == null ? new Part.Awaited<>() : new Part.Known<>(catalog, clock.instant());
        return read(nodes, this::tables, m -> m.external() || startsExternal(m, known));
    }

    /// Such a mount still lists the builtin after its external plugin has failed to start.
    private static boolean startsExternal(Mount mount, Part<Catalog> catalog) {
        return mount.canFailToStart()
                && (OtherTables.mayNeedCatalog(mount)
                        || (NextStart.of(mount, catalog) instanceof NextStart.Row next
                                && !next.plugin().builtin()));
    }

    /// Reads all lists but those of the active node that a refresh has just read. Adds rows for builtin mounts, from which
    /// [BuiltinSample] selects.
    ///
    /// @param at where the refresh has read its mount tables
    ExternalMounts read(ClusterSnapshot refresh, NodeAddress at) {
        List<Part<List<Mount>>> known = List.of(refresh.secrets(), refresh.auths());
        return read(
                refresh.nodes(),
                place ->
                        place.node().active()
                                        && place.node().asked().equals(at)
                                        && place.namespace().equals(refresh.namespace())
                                ? known
                                : tables(place),
                Mount::canFailToStart);
    }

    private ExternalMounts read(
            Part<List<Node>> nodes,
            Function<Place, List<Part<List<Mount>>>> tables,
            Predicate<Mount> wanted) {
        List<Node> asked = asked(nodes);
        Map<Namespace, List<Row>> rows = new TreeMap<>();
        Namespace here = connection.namespace();
        NamespacesInReach reach;
        try (Wave wave = new Wave()) {
            var own = wave.start(() -> rows(List.of(here), asked, tables, wanted));
            reach = wave.start(() -> NamespacesInReach.find(connection, traits)).get();
            rows.putAll(own.get());
        }
        for (NamespacesInReach.Gap gap : reach.gaps()) {
            gaps.add(gap.clause());
            if (gap.forbidden()) {
                forbidden.add(gap.clause());
            }
        }

        List<Namespace> others = reach.found().stream().filter(n -> !n.equals(here)).toList();
        rows.putAll(rows(others, asked, tables, wanted));
        List<Row> all =
                rows.values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.toCollection(ArrayList::new));
        MissedMoves moves = takeMissedMoves(all, asked);
        return new ExternalMounts(
                withStandbys(all, nodes),
                List.copyOf(gaps),
                nodeByGap,
                0,
                forbidden,
                hosts(asked, nodes),
                moves,
                otherTables(others, asked, nodes, reach.gaps()));
    }

    /// Takes the tables of the active node, because a standby can miss a change of a setting.
    private OtherTables otherTables(
            List<Namespace> others,
            List<Node> asked,
            Part<List<Node>> nodes,
            List<NamespacesInReach.Gap> unlistedNamespaces) {
        Node node = asked.stream().filter(Node::active).findFirst().orElse(asked.getFirst());
        boolean mayBeStandby = !node.active() || new Balancing(traits, nodes).hides(node);
        Optional<String> outdated =
                mayBeStandby && own() && !traits.standbyLearnsTune()
                        ? Optional.of(
                                "a standby may have answered, which misses changes of a version")
                        : Optional.empty();
        List<OtherTables.Listed> mounts = new ArrayList<>();
        List<OtherTables.Unread> unread = new ArrayList<>();
        for (Namespace namespace : others) {
            List<Part<List<Mount>>> both = given.get(new Place(node, namespace));
            for (boolean auth : List.of(false, true)) {
                Part<List<Mount>> table =
                        both == null ? new Part.Awaited<>() : both.get(auth ? 1 : 0);
                table.known().stream()
                        .flatMap(List::stream)
                        .filter(OtherTables::mayNeedCatalog)
                        .forEach(m ->
                                mounts.add(
                                        new OtherTables.Listed(
                                                new MountLocation(namespace, m.path()), m)));
                whyUnread(node, table)
                        .or(() -> outdated)
                        .ifPresent(why -> unread.add(new OtherTables.Unread(namespace, auth, why)));
            }
        }
        return new OtherTables(
                mounts,
                unread,
                unlistedNamespaces.stream()
                        .map(NamespacesInReach.Gap::name)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private Optional<String> whyUnread(Node node, Part<?> table) {
        return switch (table) {
            case Part.Known<?> _ -> Optional.empty();
            case Part.Partial<?> p -> Optional.of(p.why().brief());
            case Part.Unreadable<?> u -> Optional.of(u.why().brief());
            case Part.Awaited<?> _ -> Optional.of(unlisted.getOrDefault(node.asked(), "no answer"));
        };
    }

    /// Removes the rows of standbys whose accessor the active node has at another path.
    private MissedMoves takeMissedMoves(List<Row> rows, List<Node> asked) {
        Map<NodeAddress, Node> nodes = new HashMap<>();
        asked.forEach(node ->
                nodes.merge(node.asked(), node, (one, other) -> one.active() ? one : other));
        Map<String, MountLocation> present = new HashMap<>();
        accessors.forEach((row, accessor) -> {
            Node node = nodes.get(row.node());
            if (node != null && node.active()) {
                present.put(accessor, row.mount());
            }
        });
        Map<MountLocation, List<MissedMoves.Behind>> moves = new HashMap<>();
        rows.removeIf(row -> {
            MountLocation now = present.getOrDefault(accessors.getOrDefault(row, ""), row.mount());
            Node standby = nodes.get(row.node());
            if (now.equals(row.mount()) || standby == null || standby.active()) {
                return false;
            }
            return moves.computeIfAbsent(now, _ -> new ArrayList<>())
                    .add(new MissedMoves.Behind(standby.name(), row.mount().path()));
        });
        return new MissedMoves(moves);
    }

    /// Reads the lists of some namespaces at each node.
    private Map<Namespace, List<Row>> rows(
            List<Namespace> namespaces,
            List<Node> asked,
            Function<Place, List<Part<List<Mount>>>> tables,
            Predicate<Mount> wanted) {
        List<Place> places =
                namespaces.stream()
                        .flatMap(n -> asked.stream().map(node -> new Place(node, n)))
                        .toList();
        Function<Place, List<Row>> read =
                place -> {
                    if (skipped.containsKey(place.node().asked())) {
                        return List.of();
                    }
                    List<Part<List<Mount>>> both = tables.apply(place);
                    given.put(place, both);
                    return both.stream().flatMap(t -> rows(place, t, wanted)).toList();
                };
        // Each place has two lists.
        return new Lanes(Lanes.PER_NODE / 2)
                .map(places, place -> place.node().asked(), read).stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(row -> row.mount().namespace()));
    }

    /// Repeats the active node's rows for each performance standby that can be probed. Its own lists would only be copies.
    private List<Row> withStandbys(List<Row> active, Part<List<Node>> nodes) {
        List<Row> rows = new ArrayList<>(active);
        for (Node node : nodes.known().orElse(List.of())) {
            if (traits.standbys() == Standbys.SHOW_REPLICATED_STATE
                    && node.role() == NodeRole.PERFORMANCE_STANDBY
                    && node.failure().isEmpty()) {
                active.stream()
                        .filter(row -> !row.node().equals(node.asked()))
                        .forEach(row -> rows.add(row.at(node.asked())));
            }
        }
        return rows;
    }

    /// Lists the nodes that were asked, and those that serve but can't be asked.
    private List<Host> hosts(List<Node> asked, Part<List<Node>> nodes) {
        List<Host> hosts = new ArrayList<>();
        asked.forEach(n ->
                hosts.add(
                        new Host(
                                n.name(),
                                n.asked(),
                                unlisted.getOrDefault(n.asked(), ""),
                                skipped.getOrDefault(n.asked(), Reply.OWN))));
        for (Node n : nodes.known().orElse(List.of())) {
            if (own() && !n.absent()) {
                n.failure()
                        .ifPresent(why ->
                                hosts.add(new Host(n.name(), null, why.brief(), Reply.NOT_OWN)));
            }
        }
        return hosts;
    }

    private boolean own() {
        return traits.standbys() == Standbys.ANSWER_FOR_THEMSELVES;
    }

    private List<Node> asked(Part<List<Node>> part) {
        List<Node> asked =
                part.known().orElse(List.of()).stream()
                        .filter(n -> own() ? runsPlugins(n) : n.active())
                        .toList();
        if (own() && part instanceof Part.Partial<List<Node>> p) {
            gaps.add("other nodes: " + p.why().brief());
        }
        return asked.isEmpty()
                ? List.of(NodeList.unnamed(connection.at(), NodeRole.UNKNOWN))
                : asked;
    }

    private void unread(Node node, VaultFailure why) {
        String gap = node.name() + ": " + why.brief();
        gaps.add(gap);
        nodeByGap.put(gap, node.name());
    }

    private boolean runsPlugins(Node node) {
        node.failure().ifPresent(why -> unread(node, why));
        return node.failure().isEmpty() && !node.seal().closed();
    }

    private List<Part<List<Mount>>> tables(Place place) {
        MountTableReader lists =
                new MountTableReader(
                        connection.client(), place.node()::asked, place.namespace(), own());
        try (Wave wave = new Wave()) {
            var secrets = wave.start(() -> lists.secrets(clock));
            var auths = wave.start(() -> lists.auths(clock));
            return List.of(secrets.get(), auths.get());
        }
    }

    private Stream<Row> rows(Place place, Part<List<Mount>> table, Predicate<Mount> wanted) {
        switch (table) {
            case Part.Unreadable<List<Mount>> u -> missed(place, u.why());
            case Part.Partial<List<Mount>> p -> missed(place, p.why());
            case Part.Known<List<Mount>> _, Part.Awaited<List<Mount>> _ -> {}
        }
        return table.known().stream().flatMap(List::stream).filter(wanted).map(m -> row(place, m));
    }

    private Row row(Place place, Mount mount) {
        Row row =
                new Row(
                        place.node().asked(),
                        new MountLocation(place.namespace(), mount.path()),
                        mount.plugin(),
                        Objects.requireNonNull(mount.running()),
                        "",
                        false,
                        "",
                        mount.configuredVersion());
        if (mount.external() && !mount.accessor().isEmpty()) {
            accessors.put(row, mount.accessor());
        }
        return row;
    }

    private void missed(Place place, VaultFailure why) {
        NodeAddress node = place.node().asked();
        switch (why) {
            case VaultFailure.Standby s when own() && !s.hint().isEmpty() -> {
                // It runs no plugins now, so a reload misses nothing there.
                // But it may have failed to start them.
                skipped.putIfAbsent(node, Reply.NOT_OWN);
                unlisted.putIfAbsent(
                        node, "the node forwards requests instead of answering for itself");
            }
            case VaultFailure.Unreachable _, VaultFailure.TimedOut _ -> {
                skipped.put(node, Reply.SILENCE);
                unlisted.putIfAbsent(node, why.brief());
                unread(place.node(), why);
            }
            case VaultFailure.Untrusted _,
                    VaultFailure.TlsFailed _,
                    VaultFailure.TokenRefused _,
                    VaultFailure.NotAccepted _,
                    VaultFailure.TokenWithheld _,
                    VaultFailure.RateLimited _ -> {
                skipped.putIfAbsent(node, Reply.NOT_OWN);
                unlisted.putIfAbsent(node, why.brief());
                unread(place.node(), why);
            }
            default -> {
                String gap = place.namespace().label() + ": " + why.brief();
                gaps.add(gap);
                if (why instanceof VaultFailure.Denied
                        && !place.namespace().equals(connection.namespace())) {
                    forbidden.add(gap);
                } else {
                    unlisted.putIfAbsent(node, why.brief());
                }
            }
        }
    }
}
