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
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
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
import java.util.stream.Stream;

/// Three nodes with mounts `docs-0/`, `docs-1/`, ... that keep their state: versions are set and started, the lead moves, and
/// nodes get out of reach. All mounts begin with [Plans#OLD].
public final class LivingCluster extends PartialCluster {
    public static final Answer REDIRECT =
            new Answer.Refused(
                    307, "https://bao-0.example.com:8200", "the server pointed elsewhere");

    private static final Duration PROBE_LIMIT = Duration.ofSeconds(10);

    /// What [Plans#NEW] does on a node.
    public enum Program {
        WORKS,
        HANGS,
        MISSING,
        GIVES_NO_SIGN,
        /// It starts and responds. Only the answer to a reload tells the failure.
        FAILS_TO_INITIALIZE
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
    private boolean crashing;
    private boolean handsOver;
    private String active = "bao-0";
    private boolean tokenEnded;
    private boolean listsEachNode;
    private boolean reporting;
    private boolean datesNodes;
    private List<Report> reports = List.of();
    private int silentProbes;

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

    /// Brings back both versions of the catalog.
    public synchronized void registerAll() {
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
        return !dead.contains(node + mount) && program(node, runs(node, mount)) == Program.WORKS;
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

    /// Gives each list of nodes in a snapshot the time of the clock.
    public synchronized LivingCluster datingNodes() {
        datesNodes = true;
        return this;
    }

    /// Lets every node report on the last global reload, as those of Vault Enterprise do.
    public synchronized LivingCluster reporting() {
        reporting = true;
        return this;
    }

    /// Starts a node again, and with it every mount as it is set.
    public synchronized void bringBack(String node) {
        troubles.remove(node);
        unlisted.remove(node);
        unsaved.removeIf(place -> place.startsWith(node));
        set.keySet().forEach(mount -> missed.remove(node + mount));
        started.put(node, clock.now());
        set.keySet().forEach(mount -> start(node, mount, false));
    }

    /// Makes a node active, which starts every mount as it is set.
    public synchronized void lead(String node) {
        active = node;
        started.put(node, clock.now());
        unsaved.clear();
        set.keySet().forEach(mount -> start(node, mount, false));
    }

    public synchronized void tune(String mount, String version) {
        set.put(mount, version);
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
            read = read.withNodes(new Part.Known<>(nodes(), clock.now()));
        }
        if (reporting) {
            read = read.withReplication(Example.known(new Replication(List.of(), List.of())));
        }
        return listsEachNode ? read.withExternal(new Part.Known<>(rows(), clock.now())) : read;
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
                                dead.contains(node.name() + mount) ? "backend is nil" : "",
                                unsaved.contains(node.name() + mount),
                                "",
                                setTo(node.name(), mount));
                if (!troubles.containsKey(node.name())
                        && (node.active() || traits.othersRunPlugins())) {
                    rows.add(row);
                }
            }
        }
        return new ExternalMounts(rows, List.of());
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
        boolean registered = catalog.stream().anyMatch(row -> row.build().equals(build));
        Program program = registered ? program(node, build) : Program.MISSING;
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
        running.put(node + mount, build);
        if (!starts) {
            dead.add(node + mount);
        } else {
            revive(node, mount, reload);
        }
        return starts;
    }

    private void revive(String node, String mount, boolean reload) {
        if (dead.remove(node + mount)
                && reload
                && node.equals(active)
                && traits.hazards().revivedCannotSave()) {
            unsaved.add(node + mount);
        }
    }

    private List<Node> nodes() {
        return Stream.of("bao-0", "bao-1", "bao-2")
                .filter(n -> !unlisted.contains(n))
                .map(n ->
                        troubles.getOrDefault(n, UnaryOperator.identity())
                                .apply(
                                        Example.node(
                                                n,
                                                n.equals(active)
                                                        ? NodeRole.ACTIVE
                                                        : NodeRole.STANDBY)))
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
            return answer;
        }
        answer = RecordedCalls.DONE;
        if (handsOver && request.path().endsWith("step-down")) {
            lead(active.equals("bao-0") ? "bao-1" : "bao-0");
        }
        boolean global = request.body().contains("global");
        Map<String, String> errors = new HashMap<>();
        Map<String, String> failed = new TreeMap<>();
        for (String mount : mounts) {
            if (tune) {
                set.put(mount, request.body().replaceAll(".*\"(v[\\d.]+)\".*", "$1"));
                missed.keySet().removeIf(place -> place.endsWith(mount));
                continue;
            }
            for (Node n : nodes()) {
                boolean asked = n.asked().equals(node);
                if ((asked || global) && !start(n.name(), mount, true)) {
                    errors.put(n.name(), "the plugin of " + mount + " doesn't start");
                    failed.put(n.name(), setTo(n.name(), mount));
                    answer = asked ? RecordedCalls.failed(mount) : answer;
                }
            }
        }
        failed.forEach(this::failed);
        if (reporting && global) {
            reports =
                    nodes().stream()
                            .map(n ->
                                    new Report("id-" + n.name(), errors.getOrDefault(n.name(), "")))
                            .toList();
        }
        afterRequest.getOrDefault(requests.size(), () -> {}).run();
        if (redirected.contains(requests.size())) {
            return REDIRECT;
        }
        return lost.contains(requests.size()) ? RecordedCalls.LOST : answer;
    }

    private void failed(String node, String version) {
        failedReloads.add(node + " " + version);
        if (crashing && !node.equals(active)) {
            stop(node);
        }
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
        return at.equals(active) || traits.othersRunPlugins()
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
        return switch (program(node, own.running())) {
            case HANGS -> {
                silentProbes++;
                yield new Probe.Down(0, "no answer within 10 s");
            }
            case GIVES_NO_SIGN -> RecordedCalls.CANNOT_TELL;
            case WORKS, MISSING, FAILS_TO_INITIALIZE ->
                    unsaved.contains(node + mount) ? new Probe.CannotSave() : RecordedCalls.SERVES;
        };
    }

    @Override
    public synchronized Part<List<Node>> readNodes() {
        return withToken(nodes());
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
    public ExternalMounts readExternalMounts() {
        return ExternalMounts.NONE;
    }

    @Override
    public synchronized Part<ReloadStatus> readStatus(String reloadId) {
        return Example.known(new ReloadStatus(reports));
    }

    @Override
    public Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        return Example.denied("sudo on sys/plugins/catalog");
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
    public Namespace namespace() {
        return Namespace.ROOT;
    }

    @Override
    public synchronized void read(Consumer<ClusterSnapshot> partly) {
        ClusterSnapshot whole = snapshot();
        partly.accept(
                tokenEnded
                        ? whole.withSecrets(withToken(List.of())).withAuths(withToken(List.of()))
                        : whole);
    }

    @Override
    public void clearCaches() {}

    @Override
    public boolean holdsReload() {
        return false;
    }

    @Override
    public void awaitReloads() {}

    @Override
    public void close() {}
}
