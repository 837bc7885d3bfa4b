package dev.reseat.fakes;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Host;
import dev.reseat.vault.snapshot.ExternalMounts.Reply;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Three nodes of OpenBao with several plugins, and a file for each build on each node. Standbys of 2.6.3 to 2.7.1 restart every plugin
/// when a mount gets another program. `bao-0` is active. It answers the requests of a trial as real servers do.
public final class RestartingCluster extends PartialCluster {
    public static final String ACTIVE = "bao-0";
    public static final List<String> STANDBYS = List.of("bao-1", "bao-2");
    public static final List<String> NODES = List.of("bao-0", "bao-1", "bao-2");

    /// The faults of a program on one node, with the server's words. A process that runs goes on.
    public enum Fault {
        MISSING(Trials.MISSING),
        OVERWRITTEN("checksums did not match"),
        NOT_EXECUTABLE("fork/exec /plugins/program: permission denied"),
        /// The file is right, so only a start shows this.
        EXITS("Unrecognized remote plugin message: \nFailed to read any lines");

        private final String words;

        Fault(String words) {
            this.words = words;
        }
    }

    private record Place(String node, String mount) {}

    private record File(String node, String name) {}

    private final ServerTraits traits;
    private final Map<String, Plugin> catalog = new TreeMap<>();
    private final Map<String, String> plugins = new TreeMap<>();
    private final Map<String, String> set = new HashMap<>();
    private final Map<Place, PluginBuild> running = new HashMap<>();
    private final Set<Place> down = new HashSet<>();
    private final Map<File, Fault> faults = new HashMap<>();
    private final Map<String, String> versions = new HashMap<>();
    private final Set<String> inChild = new HashSet<>();
    private final Set<String> unmigrated = new HashSet<>();
    private final Set<Place> uninitialized = new HashSet<>();
    private final Set<Place> failsOnce = new HashSet<>();
    private final List<String> changes = new ArrayList<>();
    private final List<String> checkedFiles = new ArrayList<>();
    private final List<String> probed = new ArrayList<>();
    private Capabilities rights = Trials.all();
    private String initializationError = "";

    public RestartingCluster(ServerTraits traits) {
        this.traits = traits;
        NODES.forEach(node -> versions.put(node, traits.version().text()));
    }

    private static String file(String plugin, String version) {
        return plugin + "-" + version;
    }

    /// Registers a build, whose file each node has. It replaces one of the same version.
    public synchronized RestartingCluster register(String plugin, PluginBuild build) {
        catalog.put(file(plugin, build.version()), Example.row("any/", plugin, build));
        return this;
    }

    /// Registers a build, and mounts it on each node.
    public synchronized RestartingCluster mount(String path, String plugin, PluginBuild build) {
        plugins.put(path, plugin);
        set.put(path, build.version());
        NODES.forEach(node -> running.put(new Place(node, path), build));
        return register(plugin, build);
    }

    public synchronized void spoil(
            String plugin, PluginBuild build, Fault fault, List<String> nodes) {
        nodes.forEach(node -> faults.put(new File(node, file(plugin, build.version())), fault));
    }

    public synchronized void mendFiles() {
        faults.clear();
    }

    /// Puts a mount into the namespace `team`.
    public synchronized void moveToChild(String mount) {
        inChild.add(mount);
    }

    /// No two namespaces have the same path.
    @Override
    public Cluster in(Namespace other) {
        return this;
    }

    public synchronized void takeDown(String mount, List<String> nodes) {
        nodes.forEach(node -> down.add(new Place(node, mount)));
    }

    public synchronized void upgradeStandbys(String version) {
        STANDBYS.forEach(node -> versions.put(node, version));
    }

    public synchronized void grant(Capabilities only) {
        rights = only;
    }

    /// Lets the next build of a mount migrate its data, which only the active node can. A standby that starts it earlier hides its failure.
    public synchronized void migrate(String mount) {
        unmigrated.add(mount);
    }

    /// Lets each start fail to initialize, which only the answer to a reload tells. Empty to end that.
    public synchronized void failToInitialize(String error) {
        initializationError = error;
    }

    /// Lists the mounts that are down, as `bao-1 docs/`.
    public synchronized Set<String> down() {
        return names(down);
    }

    public synchronized Set<String> uninitialized() {
        return names(uninitialized);
    }

    private static Set<String> names(Set<Place> places) {
        return places.stream()
                .map(p -> p.node() + " " + p.mount())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Lists the settings and reloads so far, as `set docs/` or `reload docs/ at bao-1`.
    public synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    /// Lists the checks of files so far, sorted, as `bao-1 docs-v1.0.0`.
    public synchronized List<String> checkedFiles() {
        return checkedFiles.stream().sorted().toList();
    }

    /// Lists the mount of each probe so far.
    public synchronized List<String> probed() {
        return List.copyOf(probed);
    }

    private Plugin next(String mount) {
        return Objects.requireNonNull(catalog.get(file(plugin(mount), setTo(mount))));
    }

    private String plugin(String mount) {
        return Objects.requireNonNull(plugins.get(mount));
    }

    private String setTo(String mount) {
        return Objects.requireNonNull(set.get(mount));
    }

    /// A core that starts forgets the version of a builtin.
    private String setTo(Place place) {
        return !place.node().equals(ACTIVE) && runs(place).builtin() ? "" : setTo(place.mount());
    }

    private PluginBuild runs(Place place) {
        return Objects.requireNonNull(running.get(place));
    }

    private Optional<Fault> fault(String node, Plugin row) {
        return Optional.ofNullable(
                faults.get(new File(node, file(row.name(), row.build().version()))));
    }

    /// Returns the error of the start.
    private Optional<String> start(Place place) {
        Plugin row = next(place.mount());
        Optional<Fault> fault = fault(place.node(), row);
        if (fault.isPresent()) {
            down.add(place);
            return Optional.of(fault.get().words);
        }
        down.remove(place);
        running.put(place, row.build());
        if (place.node().equals(ACTIVE) && initializationError.isEmpty()) {
            unmigrated.remove(place.mount());
        }
        uninitialized.remove(place);
        if (unmigrated.contains(place.mount()) || !initializationError.isEmpty()) {
            uninitialized.add(place);
        }
        return Optional.of(initializationError).filter(error -> !error.isEmpty());
    }

    /// Restarts the core of each standby that follows, and runs another program for a mount than it would start now.
    private void spread(String mount) {
        for (String standby : STANDBYS) {
            PluginBuild now = runs(new Place(standby, mount));
            if (traits.ofNode(versions.getOrDefault(standby, "")).changeRestartsStandbys()
                    && !now.sha256().equals(next(mount).build().sha256())) {
                plugins.keySet().forEach(each -> start(new Place(standby, each)));
            }
        }
    }

    @Override
    public synchronized Answer send(NodeAddress address, PlannedRequest request) {
        String node = name(address);
        String path = request.path();
        if (path.startsWith("/v1/cubbyhole/")) {
            return LivingCluster.REDIRECT;
        }
        if (path.startsWith("/v1/sys/plugins/catalog/")) {
            return checkFile(node, field(request, "command"));
        }
        if (path.contains(TemporaryName.PREFIX)) {
            return ask(node, field(request, "type"), field(request, "plugin_version"));
        }
        if (path.endsWith("/tune")) {
            String mount = path.replaceAll("^/v1/sys/mounts/|tune$", "");
            changes.add("set " + mount);
            set.put(mount, field(request, "plugin_version"));
            spread(mount);
            return RecordedCalls.DONE;
        }
        return reload(
                node,
                plugins.keySet().stream()
                        .filter(m -> request.body().contains('"' + m + '"'))
                        .toList());
    }

    private static String field(PlannedRequest request, String name) {
        return request.body().replaceAll(".*\"" + name + "\": ?\"([^\"]*)\".*", "$1");
    }

    private Answer checkFile(String node, String file) {
        checkedFiles.add(node + " " + file);
        String words = faults.getOrDefault(new File(node, file), Fault.EXITS).words;
        return new Answer.Failed(500, words, List.of(new Answer.Item("", words)));
    }

    /// A standby joins a process that runs, and reads no file then.
    private Answer ask(String standby, String plugin, String version) {
        Plugin row = Objects.requireNonNull(catalog.get(file(plugin, version)));
        boolean joins =
                plugins.keySet().stream()
                        .map(mount -> new Place(standby, mount))
                        .anyMatch(p ->
                                !down.contains(p)
                                        && plugin(p.mount()).equals(plugin)
                                        && runs(p).equals(row.build()));
        return fault(standby, row)
                .filter(_ -> !joins)
                .<Answer>map(fault -> new Answer.Failed(400, fault.words, List.of()))
                .orElse(LivingCluster.REDIRECT);
    }

    private Answer reload(String node, List<String> mounts) {
        changes.add("reload " + String.join(" ", mounts) + " at " + node);
        List<Answer.Item> failed = new ArrayList<>();
        for (String mount : mounts) {
            Place place = new Place(node, mount);
            endProcessOf(place);
            start(place).ifPresent(error -> failed.add(new Answer.Item(mount, error)));
            if (node.equals(ACTIVE) && !down.contains(place)) {
                spread(mount);
            }
        }
        return failed.isEmpty()
                ? RecordedCalls.DONE
                : new Answer.Failed(400, "errors occurred", failed);
    }

    /// The neighbors start again at their next request, which gets the error of an initialization that fails.
    private void endProcessOf(Place reloaded) {
        uninitialized.stream()
                .filter(p -> p.node().equals(reloaded.node()) && runs(p).equals(runs(reloaded)))
                .forEach(failsOnce::add);
        failsOnce.remove(reloaded);
    }

    private static String name(NodeAddress address) {
        return address.value().replaceAll("^https://|\\.example\\.com:8200$", "");
    }

    @Override
    public synchronized MountReading readMount(NodeAddress node, MountPath mount) {
        Place place = new Place(name(node), mount.value());
        return new MountReading.Own(runs(place), setTo(place), "");
    }

    @Override
    public synchronized Probe probe(NodeAddress node, MountPath mount) {
        probed.add(mount.value());
        if (failsOnce.remove(new Place(name(node), mount.value()))) {
            return new Probe.Down(500, "cannot write to readonly storage");
        }
        return down.contains(new Place(name(node), mount.value()))
                ? RecordedCalls.DOWN
                : RecordedCalls.SERVES;
    }

    @Override
    public synchronized Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        String file = file(plugin, version);
        if (faults.get(new File(name(node), file)) == Fault.MISSING) {
            return new Part.Unreadable<>(
                    new VaultFailure.Rejected(Example.tried(), 500, Fault.MISSING.words));
        }
        String sum = Objects.requireNonNull(catalog.get(file)).build().sha256();
        return Example.known(Example.program(file, List.of(), sum));
    }

    @Override
    public synchronized ExternalMounts readExternalMounts() {
        List<Row> rows = new ArrayList<>();
        List<Host> hosts = new ArrayList<>();
        for (String node : NODES) {
            hosts.add(new Host(node, Example.address(node), "", Reply.OWN));
            plugins.keySet().stream()
                    .map(mount -> new Place(node, mount))
                    .filter(place -> !runs(place).builtin())
                    .forEach(place -> rows.add(row(place)));
        }
        return new ExternalMounts(rows, List.of(), Map.of(), 0, Set.of(), hosts);
    }

    private Row row(Place place) {
        return new Row(
                Example.address(place.node()),
                new MountLocation(
                        inChild.contains(place.mount()) ? new Namespace("team") : Namespace.ROOT,
                        new MountPath(place.mount())),
                plugin(place.mount()),
                runs(place),
                down.contains(place) ? "backend is nil" : "",
                false,
                "",
                setTo(place));
    }

    @Override
    public synchronized Part<List<Node>> readNodes() {
        return Example.known(
                Example.threeNodes().stream()
                        .map(n ->
                                n.answered(
                                        n.asked(),
                                        n.role(),
                                        n.seal(),
                                        versions.getOrDefault(n.name(), "")))
                        .toList());
    }

    @Override
    public synchronized Part<Catalog> readCatalog(NodeAddress node) {
        Map<Plugin, String> files = new HashMap<>();
        catalog.forEach((file, row) -> files.put(row, file));
        return Example.known(
                new Catalog(List.copyOf(catalog.values()), List.of()).with(files, Set.of()));
    }

    @Override
    public Part<Catalog> readVersions(
            NodeAddress node, PluginType type, String plugin, String version) {
        return readCatalog(node);
    }

    @Override
    public synchronized void read(Consumer<ClusterSnapshot> partly) {
        List<Mount> mounts =
                plugins.keySet().stream()
                        .filter(path -> !inChild.contains(path))
                        .map(path ->
                                Example.mount(
                                        path,
                                        plugin(path),
                                        setTo(path),
                                        runs(new Place(ACTIVE, path))))
                        .toList();
        partly.accept(
                Example.snapshot(traits, mounts, List.of())
                        .withCatalog(readCatalog(entry()))
                        .withNodes(readNodes())
                        .withRights(Example.known(rights))
                        .withExternal(Example.known(readExternalMounts())));
    }

    @Override
    public Part<TokenFacts> readToken() {
        return Example.known(Example.token());
    }

    @Override
    public Part<ReloadStatus> readStatus(String reloadId) {
        throw new AssertionError("OpenBao has no reports");
    }

    @Override
    public ServerTraits traits() {
        return traits;
    }

    @Override
    public NodeAddress entry() {
        return Plans.CONNECTION.address();
    }
}
