package dev.reseat.client.read;

import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.login.TokenReader;
import dev.reseat.client.nodes.MountTableNode;
import dev.reseat.client.nodes.NodesReader;
import dev.reseat.client.nodes.ServerFacts;
import dev.reseat.client.nodes.StandbyReads;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.AfterFailure;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import dev.reseat.wave.Lanes;
import dev.reseat.wave.Wave;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads all parts of a snapshot in parallel. Corrects the traits if the server behaves differently than its version
/// suggests.
///
/// @param forPlans false to leave out what only a plan needs
public record SnapshotReader(
        HttpConnection connection,
        AtomicReference<ServerTraits> sharedTraits,
        InstantSource clock,
        NodesReader nodes,
        RevivedMounts revived,
        boolean forPlans) {
    /// Maximum number of programs to ask about in one refresh, apart from those that decide the state of a mount.
    private static final int FILES = 20;

    /// Reads the cluster, and publishes each part as it arrives. Call [NodesReader#checkOwnCluster()] right before.
    ///
    /// @param timed true if a timer asks, and no person
    public void read(Consumer<ClusterSnapshot> partly, Caches caches, boolean timed) {
        SnapshotPublisher out =
                new SnapshotPublisher(
                        ClusterSnapshot.awaited(
                                traits(), connection.clusterName(), namespace(), clock.instant()),
                        partly);
        MountTableNode at = connection.mountTables(traits(), nodes);
        MountTableReader tables = new MountTableReader(connection.client(), at::node, namespace());
        TokenReader token = connection.tokenReader();
        RaftReader raft = new RaftReader(connection.client(), connection.at(), clock);
        ReplicationReader replication = new ReplicationReader(connection.client(), connection.at());
        DatabaseReader databases =
                new DatabaseReader(
                        connection.client(), at::node, namespace(), caches.connections());
        // Each request uses up a limited token, so its remaining uses are read last.
        boolean tokenLast = connection.renewal().limited();
        ServerTraits assumed = traits();
        AtomicReference<Part<Catalog>> withoutPins = new AtomicReference<>();
        try (Wave wave = new Wave()) {
            wave.run(() -> add(out, nodesAndTheirWays(), ClusterSnapshot::withNodes));
            wave.run(() -> {
                // Database connections belong to mounts, which therefore come first.
                Part<List<Mount>> secrets = shown(tables.secrets(clock));
                add(out, secrets, ClusterSnapshot::withSecrets);
                add(out, databases.read(secrets, clock, timed), ClusterSnapshot::withDatabases);
            });
            wave.run(() -> add(out, tables.auths(clock), ClusterSnapshot::withAuths));
            wave.run(() -> {
                Part<Catalog> catalog =
                        part(() ->
                                readCatalog(at.node(), assumed, caches, out.current().begunAt()));
                if (!tokenLast && catalog.known().flatMap(Catalog::pinsUnread).isPresent()) {
                    withoutPins.set(catalog);
                } else {
                    add(out, catalog, ClusterSnapshot::withCatalog);
                }
            });
            wave.run(() -> add(out, members(raft), ClusterSnapshot::withRaft));
            if (assumed.globalScope() == ServerTraits.GlobalScope.DISPATCHED) {
                wave.run(() -> add(out, part(replication::read), ClusterSnapshot::withReplication));
            }
            if (!tokenLast) {
                wave.run(() -> add(out, part(token::facts), ClusterSnapshot::withToken));
            }
        }
        Part<Catalog> held = withoutPins.get();
        if (held != null) {
            // The mounts can tell their pins, so the catalog comes after them.
            PinReader pins = new PinReader(connection.client(), connection.at(), namespace());
            out.publish(s ->
                    s.withCatalog(held.map(c -> pins.withPinsOfMounts(c, s.mounts(), traits())))
                            .withTraits(traits()));
        }
        ClusterSnapshot seen = out.current();
        if (!tokenLast
                && seen.parts().stream().allMatch(p -> p.known().isEmpty())
                && seen.nodes() instanceof Part.Unreadable<List<Node>>(VaultFailure why)
                && NodesReader.isGone(why)) {
            // No node answers, so each further request would only delay that news.
            out.publish(s -> s.withRights(new Part.Unreadable<>(why)));
            return;
        }
        if (tokenLast) {
            out.publish(s -> withRights(s, token));
            add(out, part(token::facts), ClusterSnapshot::withToken);
            out.publish(s -> s.withExternal(readExternal(s, at, caches)));
            return;
        }
        try (Wave wave = new Wave()) {
            var entitled = wave.start(() -> withFiles(withRights(seen, token), caches));
            var external = wave.start(() -> readExternal(seen, at, caches));
            var onlyGlobal = wave.start(() -> onlyGlobal(seen, caches));
            // Mounts that hang delay only their own part.
            ClusterSnapshot read = entitled.get();
            ClusterSnapshot rest =
                    onlyGlobal.get()
                            ? read.withRights(read.rights().map(Capabilities::withOnlyGlobal))
                            : read;
            out.publish(_ -> rest);
            // A probe's error can quote arguments that the same wave has read.
            Part<ExternalMounts> mounts =
                    external.get()
                            .map(probed ->
                                    caches.probes()
                                            .redacted(probed, connection.client().redactor()));
            out.publish(s -> s.withExternal(mounts));
        }
    }

    /// Asks only where node by node stands in for a global reload. No policy limits the root token.
    private boolean onlyGlobal(ClusterSnapshot seen, Caches caches) {
        boolean root = seen.token().known().filter(t -> t.policies().contains("root")).isPresent();
        return forPlans
                && !root
                && !connection.readOnly()
                && traits().reloadCanCrashStandby()
                && caches.scope().required(connection.client(), connection.at(), namespace());
    }

    private ClusterSnapshot withRights(ClusterSnapshot snapshot, TokenReader token) {
        return snapshot.withRights(
                part(() -> token.rights(external(snapshot), externalRows(snapshot))));
    }

    /// Adds the details that only single catalog entries have: file names, sources and launch settings. Two versions can't share
    /// a file, and standbys that run no plugins may need it.
    private ClusterSnapshot withFiles(ClusterSnapshot snapshot, Caches caches) {
        NodeAddress active = snapshot.active().map(Node::asked).orElse(connection.at());
        Set<String> mounted =
                external(snapshot).stream()
                        .map(m -> Capabilities.entry(m.path().type(), m.plugin()))
                        .collect(Collectors.toSet());
        Set<Plugin> needed = mayShareFile(snapshot);
        Optional<Capabilities> rights = snapshot.rights().known();
        // Plugins without mounts here come last.
        List<Plugin> open =
                externalRows(snapshot).stream()
                        .filter(p -> !caches.files().containsKey(p))
                        .filter(p -> mounted.contains(entry(p)) || rights.isPresent())
                        .filter(p -> rights.isEmpty() || mayReadEntry(rights.get(), p))
                        .sorted(Comparator.comparing(p -> !mounted.contains(entry(p))))
                        .toList();
        List<Plugin> asked =
                Stream.concat(open.stream().filter(needed::contains), open.stream().limit(FILES))
                        .distinct()
                        .toList();
        AtomicReference<VaultFailure> missed = new AtomicReference<>();
        new Lanes()
                .each(
                        asked,
                        row ->
                                readEntry(row, active, caches, mounted.contains(entry(row)))
                                        .filter(why -> needed.contains(row) && isNoAnswer(why))
                                        .ifPresent(missed::set));
        if (asked.isEmpty()) {
            return snapshot;
        }
        Part<Catalog> catalog = snapshot.catalog().map(caches::complete);
        VaultFailure why = missed.get();
        return snapshot.withCatalog(
                why != null && catalog instanceof Part.Known<Catalog>(Catalog read, Instant at)
                        ? new Part.Partial<>(read, at, why)
                        : catalog);
    }

    /// Finds all versions of the plugins in use that have several. A lower one may share a file too, and be the way back.
    private static Set<Plugin> mayShareFile(ClusterSnapshot snapshot) {
        Set<Plugin> used = new HashSet<>(snapshot.programs());
        for (Mount m : external(snapshot)) {
            snapshot.catalog()
                    .known()
                    .flatMap(c ->
                            c.row(
                                    m.path().type(),
                                    m.plugin(),
                                    Objects.requireNonNull(m.running()).version()))
                    .ifPresent(used::add);
        }
        for (DatabaseConnection c :
                snapshot.databases().known().orElse(Databases.NONE).connections()) {
            if (c.next(snapshot.catalog()) instanceof NextStart.Row(Plugin row, _)) {
                used.add(row);
            }
        }
        return externalRows(snapshot).stream()
                .collect(Collectors.groupingBy(SnapshotReader::entry))
                .values()
                .stream()
                .filter(versions ->
                        versions.size() > 1 && versions.stream().anyMatch(used::contains))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    /// Any other failure is a setting, which lasts on a healthy cluster.
    private static boolean isNoAnswer(VaultFailure why) {
        return why instanceof VaultFailure.TimedOut
                || why instanceof VaultFailure.Unreachable
                || why instanceof VaultFailure.RateLimited
                || (why instanceof VaultFailure.NotVault other && other.status() >= 500);
    }

    private static boolean mayReadEntry(Capabilities rights, Plugin row) {
        return !rights.lacks("read", entry(row)) && !rights.lacks("sudo", entry(row));
    }

    /// Caches an empty file name if the next refresh needn't ask again.
    ///
    /// @param mounted true to ask again for a file that is missing, because somebody may be copying it
    /// @return why it couldn't be read
    private Optional<VaultFailure> readEntry(
            Plugin row, NodeAddress active, Caches caches, boolean mounted) {
        try {
            PluginProgram program =
                    ProgramReader.read(
                            connection.client(),
                            active,
                            row.type(),
                            row.name(),
                            row.build().version());
            caches.arguments().read(row, program);
            caches.sources().put(row, program.source());
            caches.files().put(row, program.command());
            return Optional.empty();
        } catch (RequestFailedException e) {
            if (mounted
                    ? e.why() instanceof VaultFailure.Denied
                    : ProgramReader.withheld(e.why())) {
                caches.files().put(row, "");
            }
            return Optional.of(e.why());
        }
    }

    private static String entry(Plugin row) {
        return Capabilities.entry(row.type(), row.name());
    }

    private static List<Plugin> externalRows(ClusterSnapshot snapshot) {
        return snapshot.catalog().known().stream()
                .flatMap(c -> c.plugins().stream())
                .filter(p -> !p.builtin())
                .toList();
    }

    private static List<Mount> external(ClusterSnapshot snapshot) {
        return snapshot.mounts().stream().filter(Mount::external).toList();
    }

    /// Reads and probes external mounts, and a sample of the builtin ones. Skips them during a reload, and for a token with a
    /// limited number of uses.
    private Part<ExternalMounts> readExternal(
            ClusterSnapshot rest, MountTableNode at, Caches caches) {
        if (rest.limitedToken() || connection.reloads().held()) {
            return new Part.Awaited<>();
        }
        ExternalMountsReader reader = new ExternalMountsReader(connection, traits(), clock);
        ExternalMountsCache cache = caches.external();
        Optional<ExternalMounts> earlier = cache.fresh(rest);
        ExternalMounts listed =
                earlier.orElseGet(() -> cache.keep(rest, () -> reader.read(rest, at.node())));
        boolean again = traits().afterFailure() == AfterFailure.STAYS_DEAD;
        Function<ExternalMounts.Row, MountProbes.Found> probe =
                row ->
                        new MountProbes.Found(
                                earlier.isPresent() && !row.running().builtin()
                                        ? running(row)
                                        : null,
                                new BalancedProbe(connection, nodes, revived)
                                        .probeForSnapshot(
                                                row.node(), row.mount(), row.running().builtin()),
                                revived.awaitsRestart(row.node(), row.mount()).orElse(null));
        return new Part.Known<>(
                caches.probes()
                        .check(
                                listed,
                                row -> revived.remembers(row.node(), row.mount()),
                                again,
                                connection.client().pace()::queuedHere,
                                probe),
                clock.instant());
    }

    /// Reads what a mount runs now, because the list of its node is older.
    private @Nullable PluginBuild running(ExternalMounts.Row row) {
        NodeMountReader mounts = new NodeMountReader(connection.client(), row.mount().namespace());
        return mounts.read(row.node(), row.mount().path()) instanceof MountReading.Own own
                ? own.running()
                : null;
    }

    private ServerTraits traits() {
        return sharedTraits.get();
    }

    private Namespace namespace() {
        return connection.namespace();
    }

    /// A server checks the token before it finds that it has no raft. Its denial would let each node count as a voter.
    private Part<Raft> members(RaftReader raft) {
        Part<Raft> read = part(raft::read);
        return connection.withoutRaft()
                        && read instanceof Part.Unreadable<Raft>(VaultFailure.Denied why)
                ? new Part.Unreadable<>(new VaultFailure.NotOffered(why.tried(), "no raft storage"))
                : read;
    }

    private <T> Part<T> part(PartReader<T> reading) {
        return reading.part(clock);
    }

    private <T> void add(
            SnapshotPublisher out,
            Part<T> part,
            BiFunction<ClusterSnapshot, Part<T>, ClusterSnapshot> with) {
        out.publish(s -> with.apply(s, part).withTraits(traits()));
    }

    /// @param at the node of the mount tables, because a standby can lag behind a registration
    private Catalog readCatalog(NodeAddress at, ServerTraits assumed, Caches caches, Instant begun)
            throws RequestFailedException {
        CatalogReader reader = new CatalogReader(connection.client(), at, namespace());
        Catalog catalog = reader.read(assumed.pins());
        for (Plugin p : catalog.plugins()) {
            if (p.builtin()) {
                correct(p.build().version());
            }
        }
        caches.keepOnly(catalog);
        return caches.complete(caches.follow(catalog, begun));
    }

    private Part<List<Mount>> shown(Part<List<Mount>> mounts) {
        for (Mount m : mounts.known().orElse(List.of())) {
            if (m.running() != null && m.builtin()) {
                correct(m.running().version());
            }
        }
        return mounts;
    }

    /// Corrects the product by a builtin's version. Also sets the server's version if that was hidden.
    private void correct(String builtin) {
        ServerTraits now = traits();
        ServerFacts.byBuiltin(builtin, now.product())
                .ifPresent(product -> {
                    boolean hidden = now.version().hidden();
                    String core = builtin.substring(0, builtin.indexOf('+'));
                    ServerVersion version = hidden ? now.versionOf(core) : now.version();
                    if (product != now.product() || hidden) {
                        sharedTraits.compareAndSet(now, TraitsTable.of(product, version));
                    }
                });
    }

    private Part<List<Node>> nodesAndTheirWays() {
        StandbyReads standbys = new StandbyReads(connection.client());
        ServerTraits assumed = traits().byVersion();
        Part<List<Node>> found =
                nodes.partAfterCheck(clock, listed -> standbys.askAhead(assumed, listed));
        found.known().orElse(List.of()).stream().filter(Node::active).forEach(this::followVersion);
        ServerTraits now = traits();
        sharedTraits.compareAndSet(
                now,
                standbys.correct(
                        now.byVersion(), found.known().orElse(List.of()), connection.at()));
        return found;
    }

    /// During a rolling upgrade, the active node's version decides what a request does.
    private void followVersion(Node active) {
        ServerVersion version = traits().versionOf(active.version());
        if (!version.hidden()) {
            sharedTraits.updateAndGet(now ->
                    version.compareTo(now.version()) == 0
                            ? now
                            : TraitsTable.of(now.product(), version));
        }
    }
}
