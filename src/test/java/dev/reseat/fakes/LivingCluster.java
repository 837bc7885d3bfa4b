package dev.reseat.fakes;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.ReloadStatus.Report;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Replication;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Three nodes with mounts `docs-0/`, `docs-1/`, ... that keep their state: versions are set and started, the lead moves, and
/// nodes get out of reach. All mounts begin with [Plans#OLD].
public final class LivingCluster extends PartialCluster {
    public static final Answer REDIRECT =
            new Answer.Refused(
                    307, "https://bao-0.example.com:8200", "the server pointed elsewhere");

    public static final MountPath ENGINE = new MountPath("db/");

    private static final List<String> NODES = List.of("bao-0", "bao-1", "bao-2");
    private static final String WRONG_SUM = "checksums did not match";
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(10);

    /// What [Plans#NEW] does on a node.
    public enum Program {
        WORKS,
        HANGS,
        MISSING,
        GIVES_NO_SIGN,
        /// It starts and responds. Only the answer to a reload tells the failure.
        FAILS_TO_INITIALIZE,
        /// It writes at the first start for a mount, which only the active node can.
        MIGRATES
    }

    private final ServerTraits traits;
    private final FakeClock clock;
    private final Map<String, String> set = new TreeMap<>();
    private final Map<String, PluginBuild> running = new HashMap<>();
    private final Set<String> dead = new HashSet<>();
    private final Set<String> unlisted = new HashSet<>();
    private final Set<String> unsaved = new HashSet<>();
    private final Map<String, Program> programs = new HashMap<>();
    private final Map<String, UnaryOperator<Node>> troubles = new HashMap<>();
    private final Map<Integer, Runnable> afterRequest = new HashMap<>();
    private final Map<Integer, Answer> instead = new HashMap<>();
    private final Set<Integer> lost = new HashSet<>();
    private final Set<Integer> redirected = new HashSet<>();
    private final Map<String, Instant> started = new HashMap<>();
    private final List<String> requests = new ArrayList<>();
    private final Map<String, String> missed = new HashMap<>();
    private final Set<String> withoutOld = new HashSet<>();
    private final List<Plugin> catalog = new ArrayList<>(Plans.ROWS);
    private final List<String> failedReloads = new ArrayList<>();
    private Duration coreRestart = Duration.ZERO;
    private Duration restartedAt = Duration.ZERO;
    private boolean crashing;
    private boolean handsOver;
    private String active = "bao-0";
    private boolean tokenEnded;
    private boolean listsEachNode;
    private boolean reporting;
    private NodeRole standby = NodeRole.STANDBY;
    private boolean datesNodes;
    private List<Report> reports = List.of();
    private int silentProbes;
    private boolean writing;
    private boolean showsPrograms;
    private boolean showsSources;
    private boolean hidesConnections;
    private boolean electing;
    private boolean ownErrors;
    private boolean unprobed;
    private final List<String> gaps = new ArrayList<>();
    private final Set<String> crashedOn = new HashSet<>();
    private final Map<String, DatabaseConnection> connections = new TreeMap<>();
    private String pin = "";
    private final SharedProgram shared = new SharedProgram();
    private final Set<String> closed = new HashSet<>();
    private final Set<String> migrated = new HashSet<>();
    private final Set<String> uninitialized = new HashSet<>();
    private final List<String> crashedByMigration = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private final List<ExternalMounts.Row> childRows = new ArrayList<>();
    private final List<String> exposed = new ArrayList<>();

    public LivingCluster(ServerTraits traits, int mounts, FakeClock clock) {
        this.traits = traits;
        this.clock = clock;
        for (int m = 0; m < mounts; m++) {
            set.put("docs-" + m + "/", Plans.OLD.version());
        }
    }

    public synchronized LivingCluster with(Program program, String... nodes) {
        Stream.of(nodes).forEach(n -> programs.put(n, program));
        return this;
    }

    /// Lets a node serve where Reseat can't reach it.
    public synchronized void hide(String node) {
        troubles.put(node, n -> n.failed(Example.refused()));
    }

    public synchronized void seal(String node) {
        troubles.put(node, n -> n.answered(n.asked(), NodeRole.UNKNOWN, SealStatus.SEALED, ""));
    }

    /// Ends a node's process, so that the active node no longer lists it.
    public synchronized void stop(String node) {
        troubles.put(
                node,
                n ->
                        Node.listed(n.name(), n.asked(), NodeRole.STANDBY, "", null, "")
                                .failed(Example.refused()));
    }

    /// Drops a stopped node from the list of nodes, as a new command finds it.
    public synchronized void unlist(String node) {
        unlisted.add(node);
    }

    /// Lets a standby crash as soon as a reload fails there, as a client's write makes it.
    public synchronized void crashStandbys() {
        crashing = true;
    }

    /// Lets the standbys forward every request for this long after each change, as they do while they restart their core.
    public synchronized LivingCluster restartingCoresFor(Duration time) {
        coreRestart = time;
        return this;
    }

    /// Lets the token read catalog entries, so that each node answers questions about its programs.
    public synchronized void showPrograms() {
        showsPrograms = true;
    }

    /// Lets the catalog tell that no configuration declares its entries, so that they can be removed.
    public synchronized void showSources() {
        showsSources = true;
    }

    /// Lets a plugin that fails to initialize say so. Otherwise each failure reads like a wrong file.
    public synchronized LivingCluster tellingCauses() {
        ownErrors = true;
        return this;
    }

    /// Lets clients write or pause. While they write, a standby that has crashed does so again at each start with its cause.
    public synchronized void clientsWrite(boolean now) {
        writing = now;
    }

    /// Ends the active node's process. No list of nodes can be read until [#elect()].
    public synchronized void killLeader() {
        stop(active);
        electing = true;
    }

    /// Makes a running node active, if none is.
    public synchronized boolean elect() {
        boolean was = electing;
        electing = false;
        if (was) {
            String next =
                    nodes().stream()
                            .map(Node::name)
                            .filter(n -> !troubles.containsKey(n))
                            .findFirst()
                            .orElseThrow();
            if (traits.standbyLearnsTune()) {
                active = next;
            } else {
                lead(next);
            }
        }
        return was;
    }

    /// Adds the engine `db/`, whose connections run [Plans#OLD] of the plugin `pg`. That is pinned, if the server can pin.
    public synchronized void addConnections(String... names) {
        pin = traits.pins() ? Plans.OLD.version() : "";
        Stream.of(names).forEach(name -> open(name, Plans.OLD.version(), true));
    }

    /// Adds the engine `db/` with one connection, which no pin decides for.
    public synchronized void addConnection(String name, PluginBuild build) {
        open(name, build.version(), opens(build.version()));
    }

    /// Only Vault tells what a connection runs.
    private void open(String name, String version, boolean works) {
        String running = works ? version : "";
        connections.put(
                name,
                new DatabaseConnection(
                        ENGINE,
                        name,
                        "pg",
                        pin.isEmpty() ? version : "",
                        traits.pins() ? running : null));
        closed.remove(name);
        if (!works) {
            closed.add(name);
        }
    }

    /// Returns the version that a connection starts when it opens next.
    public synchronized String setTo(String connection) {
        return pin.isEmpty() ? Objects.requireNonNull(connections.get(connection)).version() : pin;
    }

    private boolean opens(String version) {
        PluginBuild build = Example.build(version);
        return program(active, build) == Program.WORKS
                && (!shared.inUse() || (isRegistered(build) && shared.at(active).equals(build)));
    }

    /// Closes all connections, as a reload of their engine does.
    private void closeConnections() {
        closed.addAll(connections.keySet());
        restartProcesses();
    }

    /// Adds `team/billing/` to what the active node lists. It keeps running that build, and takes no requests.
    public synchronized void addChildMount(PluginBuild build) {
        MountLocation mount = new MountLocation(new Namespace("team"), new MountPath("billing/"));
        childRows.add(new ExternalMounts.Row(Example.address(active), mount, "docs", build));
    }

    /// Takes the right to list connections from the token.
    public synchronized void hideConnections() {
        hidesConnections = true;
    }

    @Override
    public synchronized Part<List<String>> listConnections(NodeAddress node, MountPath engine) {
        if (hidesConnections) {
            return Example.denied("list on db/config");
        }
        return withToken(List.copyOf(connections.keySet()));
    }

    /// Returns true if a standby has crashed, and doesn't run again yet.
    public synchronized boolean hasCrashedNode() {
        return !crashedOn.isEmpty();
    }

    /// Lists the versions that the mounts are set to.
    public synchronized Set<String> versions() {
        return Set.copyOf(set.values());
    }

    /// Lists the mounts that don't do their job on a running node, as `bao-1 docs-0/`, and the connections that are closed.
    public synchronized List<String> broken() {
        List<String> broken = new ArrayList<>();
        for (Node node : nodes()) {
            if (!troubles.containsKey(node.name())
                    && (node.active() || traits.othersRunPlugins())) {
                set.keySet().stream()
                        .filter(mount -> !works(node.name(), mount))
                        .forEach(mount -> broken.add(node.name() + " " + mount));
            }
        }
        connections.values().stream()
                .filter(c -> closed.contains(c.name()))
                .forEach(c -> broken.add(c.label()));
        return broken;
    }

    /// Registers both builds with one file, and puts a build there. What runs goes on.
    ///
    /// @param nodes none for all
    public synchronized void putFile(PluginBuild build, String... nodes) {
        if (!shared.inUse()) {
            NODES.forEach(node -> shared.put(node, Plans.OLD));
            restartProcesses();
        }
        (nodes.length == 0 ? NODES : List.of(nodes)).forEach(node -> shared.put(node, build));
        restartProcesses();
    }

    /// Ends the plugin's processes on all nodes. Each mount starts again from the file, if it can.
    public synchronized void endProcesses() {
        NODES.forEach(shared::endAll);
        restartProcesses();
    }

    public synchronized PluginBuild fileAt(String node) {
        return shared.at(node);
    }

    /// The next request to a mount or connection starts the build that it had, if its process has ended.
    private void restartProcesses() {
        for (String node : NODES) {
            set.keySet().stream()
                    .filter(mount ->
                            !dead.contains(node + mount) && isRegistered(runs(node, mount)))
                    .forEach(mount -> shared.start(node, runs(node, mount)));
        }
        List.copyOf(closed).forEach(name -> open(name, setTo(name), opens(setTo(name))));
    }

    private boolean isRegistered(PluginBuild build) {
        return catalog.stream().anyMatch(row -> row.build().equals(build));
    }

    public synchronized void register(PluginBuild build) {
        unregister(build);
        catalog.add(Example.row("docs/", "docs", build));
        restartProcesses();
    }

    /// Lists the places at which a mount was still down on a standby when it could save again, as `bao-1 docs-0/`.
    public synchronized List<String> exposedToWrites() {
        return List.copyOf(exposed);
    }

    /// Makes the next node active at a step-down. Otherwise the active one stays.
    public synchronized void handOver() {
        handsOver = true;
    }

    /// Lets a standby keep an earlier version of a mount, until it restarts or the next one is set.
    public synchronized void missVersion(String node, String mount, String version) {
        missed.put(node + mount, version);
    }

    /// Takes the old program from nodes, so that all mounts are down there.
    public synchronized void loseOldProgram(String... nodes) {
        withoutOld.addAll(List.of(nodes));
        Stream.of(nodes).forEach(node -> set.keySet().forEach(mount -> dead.add(node + mount)));
    }

    public synchronized void unregister(PluginBuild build) {
        catalog.removeIf(row -> row.build().equals(build));
    }

    /// Brings back both versions of the catalog, and the old program.
    public synchronized void registerAll() {
        withoutOld.clear();
        catalog.clear();
        catalog.addAll(Plans.ROWS);
    }

    public synchronized void renewToken() {
        tokenEnded = false;
    }

    /// The nodes that are stopped, sealed or out of reach.
    public synchronized List<String> away() {
        return troubles.keySet().stream().sorted().toList();
    }

    /// Lists each request that has failed at a node, as `bao-1 v2.0.0`.
    public synchronized List<String> failedReloads() {
        return List.copyOf(failedReloads);
    }

    /// Lists the mounts that do their job on a running node, as `bao-1 docs-0/`.
    public synchronized Set<String> working() {
        Set<String> places = new TreeSet<>();
        for (Node node : nodes()) {
            if (!troubles.containsKey(node.name())
                    && (node.active() || traits.othersRunPlugins())) {
                set.keySet().stream()
                        .filter(mount -> works(node.name(), mount))
                        .forEach(mount -> places.add(node.name() + " " + mount));
            }
        }
        return places;
    }

    private boolean works(String node, String mount) {
        return !dead.contains(node + mount)
                && !uninitialized.contains(node + mount)
                && shared.runs(node, runs(node, mount))
                && List.of(Program.WORKS, Program.MIGRATES)
                        .contains(program(node, runs(node, mount)));
    }

    private String setTo(String node, String mount) {
        return missed.getOrDefault(node + mount, Objects.requireNonNull(set.get(mount)));
    }

    /// Leaves the cluster without an active node.
    public synchronized void loseQuorum() {
        active = "";
    }

    /// Adds what each node runs to the snapshots.
    public synchronized LivingCluster listingEachNode() {
        listsEachNode = true;
        return this;
    }

    /// Lets each reading lack a list of mounts.
    public synchronized void missList(String why) {
        gaps.add(why);
    }

    /// Lets readings probe no mount, as those of a large cluster leave out most.
    public synchronized void leaveUnprobed() {
        unprobed = true;
    }

    /// Gives each snapshot and its list of nodes the time of the clock.
    public synchronized LivingCluster datingNodes() {
        datesNodes = true;
        return this;
    }

    /// Lets every node report on the last global reload, as those of Vault Enterprise do.
    public synchronized LivingCluster reporting() {
        reporting = true;
        return this;
    }

    /// Lets the standbys of Vault Enterprise run plugins.
    public synchronized LivingCluster withPerformanceStandbys() {
        standby = NodeRole.PERFORMANCE_STANDBY;
        return this;
    }

    /// Starts a node again, and with it every mount as it is set.
    public synchronized void bringBack(String node) {
        boolean fails = program(node, Plans.NEW) != Program.WORKS && crashedOn.contains(node);
        if (fails && writing) {
            return;
        }
        crashedOn.remove(node);
        troubles.remove(node);
        unlisted.remove(node);
        unsaved.removeIf(place -> place.startsWith(node));
        startAll(node);
    }

    /// Makes a node active, which starts every mount as it is set.
    public synchronized void lead(String node) {
        // Other standbys pass a write on to the active node.
        uninitialized.removeIf(
                _ -> traits.standbys() != ServerTraits.Standbys.ANSWER_FOR_THEMSELVES);
        active = node;
        unsaved.clear();
        startAll(node);
    }

    private void startAll(String node) {
        started.put(node, clock.now());
        set.keySet().forEach(mount -> missed.remove(node + mount));
        shared.endAll(node);
        set.keySet().forEach(mount -> start(node, mount, false));
        if (node.equals(active)) {
            closeConnections();
        }
    }

    public synchronized void tune(String mount, String version) {
        if (traits.othersRunPlugins() && !traits.standbyLearnsTune()) {
            NODES.stream()
                    .filter(node -> !node.equals(active))
                    .forEach(node -> missed.put(node + mount, setTo(node, mount)));
        }
        set.put(mount, version);
        if (traits.changeRestartsStandbys() && shared.inUse()) {
            NODES.stream().filter(node -> !node.equals(active)).forEach(this::startAll);
        }
    }

    public synchronized void endToken() {
        tokenEnded = true;
    }

    /// Runs an action once a request has been carried out. Requests count from 1.
    public synchronized LivingCluster after(int request, Runnable action) {
        afterRequest.put(request, action);
        return this;
    }

    /// Answers a request without carrying it out.
    public synchronized LivingCluster refuse(int request, Answer answer) {
        instead.put(request, answer);
        return this;
    }

    /// Carries a request out, and loses its answer.
    public synchronized LivingCluster lose(int request) {
        lost.add(request);
        return this;
    }

    /// Carries a request out, and answers it with a redirect.
    public synchronized LivingCluster redirect(int request) {
        redirected.add(request);
        return this;
    }

    /// Returns true if a mount does its job on every node that runs plugins.
    public synchronized boolean works(String mount) {
        return nodes().stream()
                .filter(n -> n.active() || traits.othersRunPlugins())
                .allMatch(n -> works(n.name(), mount));
    }

    /// The requests so far: `set docs-0/` or `reload docs-0/ docs-1/`.
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    /// Number of probes that waited for their time limit.
    public synchronized int silentProbes() {
        return silentProbes;
    }

    public synchronized ClusterSnapshot snapshot() {
        List<Mount> mounts =
                set.entrySet().stream()
                        .map(e ->
                                Example.mount(
                                        e.getKey(), "docs", e.getValue(), runs(active, e.getKey())))
                        .toList();
        ClusterSnapshot read =
                Example.snapshot(traits, mounts, List.copyOf(catalog))
                        .withNodes(Example.known(nodes()));

        if (datesNodes) {
            read =
                    new ClusterSnapshot(
                            traits,
                            read.clusterName(),
                            read.namespace(),
                            read.catalog(),
                            read.secrets(),
                            read.auths(),
                            new Part.Known<>(nodes(), clock.now()),
                            read.token(),
                            read.rights(),
                            read.raft(),
                            read.databases(),
                            read.everywhere(),
                            read.replication(),
                            clock.now());
        }
        if (!connections.isEmpty()) {
            read = withDatabase(read);
        }
        if (shared.inUse()) {
            read =
                    read.withCatalog(
                            read.catalog()
                                    .map(c ->
                                            c.with(
                                                    c.plugins().stream()
                                                            .filter(row -> !row.builtin())
                                                            .collect(
                                                                    Collectors.toMap(
                                                                            row -> row,
                                                                            Plugin::name)),
                                                    Set.of())));
        }
        if (showsSources) {
            Map<Plugin, EntrySource> sources =
                    catalog.stream().collect(Collectors.toMap(row -> row, _ -> EntrySource.API));
            read = read.withCatalog(read.catalog().map(c -> c.withSources(sources)));
        }
        if (electing) {
            read = read.withNodes(new Part.Unreadable<>(Example.refused()));
        }
        if (reporting) {
            read = read.withReplication(Example.known(new Replication(List.of(), List.of())));
        }
        return listsEachNode ? read.withExternal(new Part.Known<>(rows(), clock.now())) : read;
    }

    private ClusterSnapshot withDatabase(ClusterSnapshot read) {
        List<Mount> mounts = new ArrayList<>(read.mounts());
        mounts.addFirst(Example.mount(ENGINE.value(), Databases.ENGINE, Example.builtin()));
        List<Plugin> rows = new ArrayList<>(catalog);
        catalog.forEach(
                row -> rows.add(new Plugin(PluginType.DATABASE, "pg", row.build(), false, "")));
        rows.add(Example.row(ENGINE.value(), Databases.ENGINE, Example.builtin()));
        List<Catalog.Pin> pins =
                pin.isEmpty()
                        ? List.of()
                        : List.of(new Catalog.Pin(PluginType.DATABASE, "pg", pin));
        return read.withSecrets(Example.known(mounts))
                .withCatalog(Example.known(new Catalog(rows, pins)))
                .withDatabases(
                        new Part.Known<>(
                                new Databases(List.copyOf(connections.values()), List.of(), false),
                                clock.now()));
    }

    /// Moves the pin, or opens a connection again. Without a pin, a connection that can't open keeps its version.
    private Answer sendToDatabase(PlannedRequest request) {
        String named = request.body().replaceAll(".*\"(v[\\d.]+)\".*", "$1");
        if (request.path().contains("/pins/")) {
            pin = named;
            return RecordedCalls.DONE;
        }
        String name = request.path().substring(request.path().lastIndexOf('/') + 1);
        boolean resets = request.path().contains("/reset/");
        String version = resets ? setTo(name) : named;
        boolean works = opens(version);
        if (works || resets) {
            open(name, version, works);
        }
        if (works) {
            return RecordedCalls.DONE;
        }
        failedReloads.add(active + " " + version);
        String cause =
                shared.inUse() && isRegistered(Example.build(version)) ? ": " + WRONG_SUM : "";
        return new Answer.Failed(500, "unable to create database instance" + cause, List.of());
    }

    @Override
    public synchronized Part<DatabaseConnection> readConnection(
            NodeAddress node, MountPath engine, String name) {
        return withToken(Objects.requireNonNull(connections.get(name)));
    }

    private ExternalMounts rows() {
        List<ExternalMounts.Row> rows = new ArrayList<>();
        for (Node node : nodes()) {
            for (String mount : set.keySet()) {
                ExternalMounts.Row row =
                        new ExternalMounts.Row(
                                node.asked(),
                                new MountLocation(Namespace.ROOT, new MountPath(mount)),
                                "docs",
                                runs(node.name(), mount),
                                down(node.name(), mount),
                                unsaved.contains(node.name() + mount),
                                "",
                                setTo(node.name(), mount));
                if (!troubles.containsKey(node.name())
                        && (node.active() || traits.othersRunPlugins())) {
                    rows.add(unprobed ? row.withoutProbe() : row);
                }
            }
        }
        childRows.forEach(row -> rows.add(row.at(Example.address(active))));
        return new ExternalMounts(rows, List.copyOf(gaps));
    }

    private String down(String node, String mount) {
        if (dead.contains(node + mount)) {
            return "backend is nil";
        }
        return shared.runs(node, runs(node, mount)) ? "" : WRONG_SUM;
    }

    /// Plans to move all mounts to [Plans#NEW], on every node that runs plugins.
    public ReloadPlan move() {
        ClusterSnapshot now = snapshot();
        ReloadChoice all =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(now.mounts().stream().map(Mount::path).toList()),
                        traits.offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL,
                        Pace.CAREFUL);
        return Plans.of(now, Plans.moving(all, Plans.NEW.version()));
    }

    private PluginBuild runs(String node, String mount) {
        return running.getOrDefault(node + mount, Plans.OLD);
    }

    private Program program(String node, PluginBuild build) {
        if (build.equals(Plans.NEW)) {
            return programs.getOrDefault(node, Program.WORKS);
        }
        return withoutOld.contains(node) ? Program.MISSING : Program.WORKS;
    }

    /// @return false if the program is missing, or fails
    private boolean start(String node, String mount, boolean reload) {
        PluginBuild build = Example.build(setTo(node, mount));
        uninitialized.remove(node + mount);
        if (reload && !dead.contains(node + mount)) {
            shared.end(node, runs(node, mount));
        }
        Program program =
                isRegistered(build)
                                && shared.start(node, build)
                                && !failing.contains(node + mount + build.version())
                        ? program(node, build)
                        : Program.MISSING;
        if (program == Program.FAILS_TO_INITIALIZE
                && !(reload && node.equals(active) && traits.othersRunPlugins())) {
            running.put(node + mount, build);
            revive(node, mount, reload);
            return false;
        }
        boolean starts = program != Program.MISSING && program != Program.FAILS_TO_INITIALIZE;
        if (!starts && reload && traits.afterFailure() == ServerTraits.AfterFailure.HEALS) {
            return false;
        }
        if (starts || !shared.inUse()) {
            running.put(node + mount, build);
        } else if (!reload) {
            running.put(node + mount, new PluginBuild("", ""));
        }
        if (!starts) {
            dead.add(node + mount);
        } else {
            revive(node, mount, reload);
        }
        if (program == Program.MIGRATES) {
            migrate(node, mount);
        }
        return starts;
    }

    /// A node that can't write starts the mount all the same, and no reading shows that it is uninitialized.
    private void migrate(String node, String mount) {
        if (node.equals(active) && !unsaved.contains(node + mount) && migrated.add(mount)) {
            NODES.stream()
                    .filter(n ->
                            dead.contains(n + mount)
                                    && !troubles.containsKey(n)
                                    && traits.standbys()
                                            == ServerTraits.Standbys.ANSWER_FOR_THEMSELVES)
                    .forEach(n -> crashedByMigration.add(n + " " + mount));
        }
        if (!migrated.contains(mount)
                && (node.equals(active)
                        || traits.standbys() == ServerTraits.Standbys.ANSWER_FOR_THEMSELVES)) {
            uninitialized.add(node + mount);
        }
    }

    /// Lists the places at which a mount was down on a standby when its migration wrote, which no pause of the clients prevents.
    public synchronized List<String> crashedByMigration() {
        return List.copyOf(crashedByMigration);
    }

    /// Lets a build fail for one mount at some nodes, whatever it does for the others.
    public synchronized void fail(PluginBuild build, String mount, String... nodes) {
        Stream.of(nodes).forEach(node -> failing.add(node + mount + build.version()));
    }

    /// Removes those causes.
    public synchronized void failNoMore() {
        failing.clear();
    }

    private void revive(String node, String mount, boolean reload) {
        if (!dead.remove(node + mount) || !reload || !node.equals(active)) {
            return;
        }
        if (traits.hazards().revivedCannotSave()) {
            unsaved.add(node + mount);
        } else {
            nodes().stream()
                    .map(Node::name)
                    .filter(n -> dead.contains(n + mount) && !troubles.containsKey(n))
                    .forEach(n -> exposed.add(n + " " + mount));
        }
    }

    private List<Node> nodes() {
        return NODES.stream()
                .filter(n -> !unlisted.contains(n))
                .map(n ->
                        troubles.getOrDefault(n, UnaryOperator.identity())
                                .apply(
                                        Example.node(
                                                n,
                                                n.equals(active) ? NodeRole.ACTIVE : standby,
                                                traits)))
                .toList();
    }

    private static String name(NodeAddress address) {
        return address.value().replaceAll("^https://|\\.example\\.com:8200$", "");
    }

    @Override
    public synchronized Answer send(NodeAddress node, PlannedRequest request) {
        boolean tune = request.path().endsWith("/tune");
        List<String> mounts =
                set.keySet().stream()
                        .filter(m -> (request.path() + request.body()).contains(m))
                        .toList();
        requests.add((tune ? "set " : "reload ") + String.join(" ", mounts));
        Answer answer = instead.get(requests.size());
        if (answer != null) {
            afterRequest.getOrDefault(requests.size(), () -> {}).run();
            return answer;
        }
        answer =
                request.path().matches("/v1/(db/|sys/plugins/pins/database/).*")
                        ? sendToDatabase(request)
                        : RecordedCalls.DONE;
        if (handsOver && request.path().endsWith("step-down")) {
            lead(active.equals("bao-0") ? "bao-1" : "bao-0");
        }
        boolean global = request.body().contains("global");
        Map<String, String> errors = new HashMap<>();
        Map<String, String> failed = new TreeMap<>();
        List<Answer.Item> named = new ArrayList<>();
        for (String mount : mounts) {
            if (tune) {
                tune(mount, request.body().replaceAll(".*\"(v[\\d.]+)\".*", "$1"));
                missed.keySet()
                        .removeIf(place -> place.endsWith(mount) && traits.standbyLearnsTune());
                continue;
            }
            for (Node n : nodes()) {
                boolean asked = n.asked().equals(node);
                if (asked && !n.active() && mustMigrate(n.name(), mount)) {
                    dead.add(n.name() + mount);
                    return REDIRECT;
                }
                if ((asked || global) && !start(n.name(), mount, true)) {
                    errors.put(n.name(), "the plugin of " + mount + " doesn't start");
                    failed.put(n.name(), setTo(n.name(), mount));
                    if (asked) {
                        named.add(failure(n.name(), mount));
                        answer = new Answer.Failed(400, "errors occurred", List.copyOf(named));
                    }
                }
            }
        }
        if (request.body().contains("\"" + ENGINE.value() + "\"") && name(node).equals(active)) {
            closeConnections();
        }
        if (shared.inUse()) {
            restartProcesses();
        }
        failed.forEach(this::failed);
        if (reporting && global) {
            reports =
                    nodes().stream()
                            .map(n ->
                                    new Report("id-" + n.name(), errors.getOrDefault(n.name(), "")))
                            .toList();
        }
        restartedAt = clock.elapsed().plus(coreRestart);
        afterRequest.getOrDefault(requests.size(), () -> {}).run();
        if (redirected.contains(requests.size())) {
            return REDIRECT;
        }
        return lost.contains(requests.size()) ? RecordedCalls.LOST : answer;
    }

    private Answer.Item failure(String node, String mount) {
        PluginBuild build = Example.build(setTo(node, mount));
        String cause = WRONG_SUM;
        if (!isRegistered(build)) {
            cause = "plugin not found in the catalog";
        } else if (failing.contains(node + mount + build.version())) {
            cause = "the disk is full";
        } else if (ownErrors
                && program(node, build) == Program.FAILS_TO_INITIALIZE
                && shared.runs(node, build)) {
            cause = "the licence has expired";
        }
        return new Answer.Item(mount, cause);
    }

    private void failed(String node, String version) {
        failedReloads.add(node + " " + version);
        if (crashing && !node.equals(active)) {
            crashedOn.add(node);
            stop(node);
        }
    }

    private boolean mustMigrate(String node, String mount) {
        PluginBuild next = Example.build(setTo(node, mount));
        return program(node, next) == Program.MIGRATES
                && !migrated.contains(mount)
                && traits.reloadCanCrashStandby();
    }

    @Override
    public synchronized MountReading readMount(NodeAddress node, MountPath mount) {
        String at = name(node);
        if (tokenEnded || troubles.containsKey(at)) {
            return new MountReading.NotReadable(
                    tokenEnded
                            ? new VaultFailure.TokenRefused(Example.tried())
                            : Example.refused());
        }
        if (mount.equals(ENGINE)) {
            return new MountReading.Own(Example.builtin(), "", "");
        }
        boolean restarting = !coreRestart.isZero() && clock.elapsed().compareTo(restartedAt) < 0;
        return at.equals(active) || (traits.othersRunPlugins() && !restarting)
                ? new MountReading.Own(runs(at, mount.value()), setTo(at, mount.value()), "")
                : new MountReading.Forwarded();
    }

    @Override
    public Probe probe(NodeAddress node, MountPath mount) {
        Probe probe = probe(name(node), mount);
        if (probe instanceof Probe.Down d && d.silent()) {
            clock.pause(PROBE_LIMIT);
        }
        return probe;
    }

    private synchronized Probe probe(String node, MountPath mount) {
        if (!(readMount(Example.address(node), mount) instanceof MountReading.Own own)) {
            return RecordedCalls.CANNOT_TELL;
        }
        if (dead.contains(node + mount)) {
            return RecordedCalls.DOWN;
        }
        if (mount.equals(ENGINE)) {
            return RecordedCalls.SERVES;
        }
        if (!shared.runs(node, own.running())) {
            return new Probe.Down(500, WRONG_SUM);
        }
        return switch (program(node, own.running())) {
            case HANGS -> {
                silentProbes++;
                yield new Probe.Down(0, "no answer within 10 s");
            }
            case GIVES_NO_SIGN -> RecordedCalls.CANNOT_TELL;
            case WORKS, MISSING, FAILS_TO_INITIALIZE, MIGRATES ->
                    unsaved.contains(node + mount) ? new Probe.CannotSave() : RecordedCalls.SERVES;
        };
    }

    @Override
    public synchronized Part<List<Node>> readNodes() {
        return electing ? new Part.Unreadable<>(Example.refused()) : withToken(nodes());
    }

    @Override
    public synchronized Part<TokenFacts> readToken() {
        return withToken(Example.token());
    }

    private <T> Part<T> withToken(T value) {
        return tokenEnded
                ? new Part.Unreadable<>(new VaultFailure.TokenRefused(Example.tried()))
                : Example.known(value);
    }

    @Override
    public synchronized ExternalMounts readExternalMounts() {
        return listsEachNode ? rows() : ExternalMounts.NONE;
    }

    @Override
    public synchronized Part<ReloadStatus> readStatus(String reloadId) {
        return Example.known(new ReloadStatus(reports));
    }

    @Override
    public synchronized Part<Catalog> readVersions(
            NodeAddress node, PluginType type, String plugin, String version) {
        return snapshot().catalog();
    }

    /// Only OpenBao from 2.6.3 tells that a program is missing.
    @Override
    public synchronized Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        if (!showsPrograms) {
            return Example.denied("sudo on sys/plugins/catalog");
        }
        PluginBuild build = Example.build(version);
        if (troubles.containsKey(name(node))) {
            return new Part.Unreadable<>(Example.refused());
        }
        if (traits.tellsMissingFile() && program(name(node), build) == Program.MISSING) {
            return new Part.Unreadable<>(
                    new VaultFailure.Rejected(
                            Example.tried(),
                            500,
                            "lstat /plugins/docs: no such file or directory"));
        }
        return withToken(Example.program("docs-" + version, List.of(), build.sha256()));
    }

    @Override
    public ServerTraits traits() {
        return traits;
    }

    @Override
    public NodeAddress entry() {
        return Plans.CONNECTION.address();
    }

    @Override
    public synchronized Optional<Duration> readUptime(NodeAddress node) {
        return Optional.ofNullable(started.get(name(node)))
                .map(at -> Duration.between(at, clock.now()));
    }

    @Override
    public synchronized void read(Consumer<ClusterSnapshot> partly) {
        ClusterSnapshot whole = snapshot();
        partly.accept(
                tokenEnded
                        ? whole.withSecrets(withToken(List.of())).withAuths(withToken(List.of()))
                        : whole);
    }
}
