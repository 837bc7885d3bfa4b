package dev.reseat.vault.snapshot;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the mounts and database connections that use each version of a plugin. Every count and every check of that comes from here.
/// Linear in the number of mounts.
public final class PluginUsers {
    private final Assessment now;
    private final ClusterSnapshot snapshot;
    private final Optional<Catalog> catalog;
    private final Map<Version, Found> found = new HashMap<>();
    private final Map<Version, Boolean> lowerStarts = new HashMap<>();
    private final Map<PluginType, String> unread = new HashMap<>();

    /// The users of one entry of the catalog. A name is a mount's path as seen from this namespace, or a connection's label.
    ///
    /// @param mounts the listed mounts that run it, by their mount table
    /// @param running names of all that run it on any node, also in other namespaces
    /// @param setTo names of the others that need it, because they or their pin are set to it
    /// @param perhaps mounts that may run it, although the server doesn't name their plugin
    /// @param unknown why more in this namespace may use it, as a clause; empty if no more do
    public record Users(
            List<Assessed> mounts,
            List<String> running,
            List<String> setTo,
            List<MountLocation> perhaps,
            String unknown) {
        /// Names all that couldn't start again without it.
        public List<String> needing() {
            return Stream.concat(running.stream(), setTo.stream()).sorted().toList();
        }
    }

    /// Identifies an entry without its sha256, because a mount needs its version also after that was registered again.
    private record Version(PluginType type, String plugin, String version) {
        /// Nodes of different server versions report different versions of one builtin.
        static Version of(PluginType type, String plugin, String version) {
            return new Version(
                    type, plugin, new PluginBuild(version, "").builtin() ? "+builtin" : version);
        }

        static Version of(Plugin row) {
            return of(row.type(), row.name(), row.builtin() ? "+builtin" : row.build().version());
        }
    }

    private record Found(
            List<Assessed> mounts, SortedSet<String> running, SortedSet<String> setTo) {
        Found() {
            this(new ArrayList<>(), new TreeSet<>(), new TreeSet<>());
        }
    }

    public PluginUsers(Assessment now) {
        this.now = now;
        this.snapshot = now.snapshot();
        this.catalog = snapshot.catalog().known();
        now.mounts().forEach(this::add);
        for (ExternalMounts.Row row : snapshot.external().rows()) {
            at(Version.of(row.mount().path().type(), row.plugin(), row.running().version()))
                    .running()
                    .add(name(row.mount()));
        }
        snapshot.otherMounts().filter(m -> !m.mount().alwaysBuiltin()).forEach(this::addSetting);
        snapshot.databases().known().orElse(Databases.NONE).connections().stream()
                .filter(DatabaseConnection::read)
                .forEach(this::add);
        unread(snapshot.auths()).ifPresent(why -> unread.put(PluginType.AUTH, why));
        unread(snapshot.secrets()).ifPresent(why -> unread.put(PluginType.SECRET, why));
        unread(snapshot.secrets())
                .or(this::unreadConnections)
                .ifPresent(why -> unread.put(PluginType.DATABASE, why));
    }

    public Users of(Plugin row) {
        Found users = found.getOrDefault(Version.of(row), new Found());
        List<MountLocation> perhaps = now.mayRun(row);
        return new Users(
                List.copyOf(users.mounts()),
                List.copyOf(users.running()),
                users.setTo().stream().filter(name -> !users.running().contains(name)).toList(),
                perhaps,
                Optional.ofNullable(unread.get(row.type()))
                        .or(() -> unreadPin(row))
                        .orElse(
                                perhaps.isEmpty()
                                        ? ""
                                        : "the server doesn’t name the plugin of mounts from before Vault 1.0"));
    }

    private String name(MountLocation mount) {
        return mount.seenFrom(snapshot.namespace());
    }

    private Found at(Version version) {
        return found.computeIfAbsent(version, _ -> new Found());
    }

    private void add(Assessed assessed) {
        Mount mount = assessed.mount();
        PluginType type = mount.path().type();
        String name = name(assessed.location());
        PluginBuild running = mount.running();
        Version own = Version.of(type, mount.plugin(), mount.configuredVersion());
        Version next = assessed.next() instanceof NextStart.Row(var row, _) ? Version.of(row) : own;
        // Without a report, it runs what it would start.
        Found runs =
                at(running == null ? next : Version.of(type, mount.plugin(), running.version()));
        runs.mounts().add(assessed);
        runs.running().add(name);
        if (mount.alwaysBuiltin()) {
            return;
        }
        // Its own version counts again once a pin is removed.
        at(own).setTo().add(name);
        // Without the highest version, "latest" starts the next lower one.
        if (!mount.followsLatest()
                || catalog.filter(c -> c.versions(type, mount.plugin()).size() > 1).isEmpty()) {
            at(next).setTo().add(name);
        }
    }

    /// Adds what a mount of another namespace starts next. One that is down may report no version that it runs.
    private void addSetting(OtherTables.Listed other) {
        MountLocation mount = other.location();
        String plugin = other.mount().plugin();
        String setTo = other.mount().configuredVersion();
        PluginType type = mount.path().type();
        if (other.mount().followsLatest() && lowerVersionStarts(type, plugin)) {
            return;
        }
        String own = catalog.map(c -> c.resolved(type, plugin, setTo)).orElse(setTo);
        Optional<String> pin = catalog.flatMap(c -> c.pin(type, plugin)).map(Catalog.Pin::version);
        Stream.concat(Stream.of(own), pin.stream())
                .forEach(version -> at(Version.of(type, plugin, version)).setTo().add(name(mount)));
    }

    /// Returns true if `latest` would still start without the highest version. The next one's file may hold another build by now.
    private boolean lowerVersionStarts(PluginType type, String plugin) {
        return lowerStarts.computeIfAbsent(
                new Version(type, plugin, Mount.LATEST),
                _ ->
                        catalog.flatMap(c -> c.versions(type, plugin).stream().skip(1).findFirst())
                                .filter(lower -> now.files().doubt(lower).isEmpty())
                                .isPresent());
    }

    private void add(DatabaseConnection connection) {
        String plugin = connection.plugin();
        Optional<String> pin =
                catalog.flatMap(c -> c.pin(PluginType.DATABASE, plugin)).map(Catalog.Pin::version);
        at(database(plugin, connection.runs(pin))).running().add(connection.label());
        at(database(plugin, connection.version())).setTo().add(connection.label());
        pin.ifPresent(version -> at(database(plugin, version)).setTo().add(connection.label()));
    }

    /// The catalog tells whether no version means the builtin.
    private Version database(String plugin, String version) {
        return catalog.flatMap(c -> c.row(PluginType.DATABASE, plugin, version))
                .map(Version::of)
                .orElseGet(() -> Version.of(PluginType.DATABASE, plugin, version));
    }

    private static Optional<String> unread(Part<?> part) {
        return switch (part) {
            case Part.Known<?> _ -> Optional.empty();
            case Part.Awaited<?> _ -> Optional.of("the mounts haven’t been read yet");
            case Part.Partial<?> p -> Optional.of(p.why().brief());
            case Part.Unreadable<?> u -> Optional.of(u.why().brief());
        };
    }

    private Optional<String> unreadConnections() {
        Optional<String> failure =
                snapshot.databases().known().stream()
                        .flatMap(all -> all.closed().stream())
                        .map(closed -> closed.why().brief())
                        .findFirst();
        return failure.or(() ->
                snapshot.unreadEngines().stream()
                        .findFirst()
                        .map(engine -> "not all connections of " + engine + " have been read"));
    }

    /// On a server with pins, only a database connection can fail to report what it runs.
    private Optional<String> unreadPin(Plugin row) {
        return catalog.filter(_ -> row.type() == PluginType.DATABASE && !row.builtin())
                .flatMap(c -> c.pinUnread(row.type(), row.name()))
                .filter(_ ->
                        snapshot
                                .databases()
                                .known()
                                .orElse(Databases.NONE)
                                .using(row.name())
                                .stream()
                                .anyMatch(c -> !c.reportsVersion()))
                .map(why -> "pinned versions can’t be read: " + why);
    }
}
