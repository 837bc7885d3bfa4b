package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Walks every state in which versions share one file. The administrator does the manual steps honestly, and takes the recommended
/// step, until `status` has none.
class SharedFileWalkTest {
    private static final int STEPS = 10;

    /// A version between the other two. Its row is left from an earlier upgrade.
    private static final PluginBuild MIDDLE = Example.build("v1.5.0");

    /// A build that nobody has registered.
    private static final PluginBuild STRANGER = Example.build("v9.0.0");

    private static final Pattern REMOVAL = Pattern.compile("remove (\\S+) from the catalog");

    /// Words that state what a file holds, or what follows from that, as a fact.
    private static final Pattern CLAIM =
            Pattern.compile(
                    "has taken the file|overwritten it|would probably|isn’t possible now[^.]*\\. [^.]*file|Move (it|them) to \\S+ instead");

    private static final Pattern EVIDENCE =
            Pattern.compile(
                    "the file of \\w+ (\\S+) had (?:another sha256|the build of (\\S+)) on (bao-\\d)");
    private static final List<String> BROKEN = new ArrayList<>();
    private static int walked;

    private enum Users {
        ONE_MOUNT(1),
        TWO_MOUNTS(2),
        CONNECTION(0);

        final int mounts;

        Users(int mounts) {
            this.mounts = mounts;
        }
    }

    /// The builds in the file of the active node and of the two standbys.
    private record File(PluginBuild active, PluginBuild first, PluginBuild second) {
        static final List<File> ALL =
                List.of(
                        new File(OLD, OLD, OLD),
                        new File(NEW, NEW, NEW),
                        new File(NEW, OLD, OLD),
                        new File(OLD, OLD, NEW),
                        new File(OLD, NEW, NEW),
                        new File(NEW, NEW, OLD),
                        new File(STRANGER, STRANGER, STRANGER));

        boolean alike() {
            return active.equals(first) && first.equals(second);
        }

        @Override
        public String toString() {
            return "files " + Stream.of(active, first, second).map(PluginBuild::version).toList();
        }
    }

    private enum History {
        NONE,
        /// Reseat has reloaded the build that runs, before the file got what it holds now.
        OUTDATED,
        /// Reseat has just reloaded the first mount or the engine as it is set, whatever the plan said.
        RELOADED,
        /// Reseat has just tried to move all to the other version, whatever the plan said.
        MOVED
    }

    /// Follows the run of the history.
    private enum Sequel {
        NONE,
        /// The new build is copied to all nodes.
        FILE_ARRIVES,
        /// All nodes restart with the old build, and the administrator never brings the new one back.
        IMAGE_RETURNS,
        /// The old build is copied to all nodes, and none restarts.
        FILE_RETURNS
    }

    /// @param bad true if the new build can't start for any mount
    /// @param runs empty if the nodes have restarted, and couldn't start the version that is set
    private record State(
            ServerTraits server,
            Users users,
            File file,
            List<PluginBuild> catalog,
            PluginBuild set,
            Optional<PluginBuild> runs,
            History history,
            boolean bad,
            Sequel sequel) {
        /// A connection runs what it is set to, and a node that restarts with the right file starts the mount.
        boolean reachable() {
            boolean starts = file.active.equals(set) && catalog.contains(set);
            boolean running =
                    runs.isPresent()
                            ? users != Users.CONNECTION || runs.get().equals(set)
                            : !starts;
            return running
                    && (history != History.MOVED || catalog.contains(other(set)))
                    && (history != History.RELOADED || catalog.contains(set));
        }

        /// Leaves out the states that only repeat others.
        boolean distinct() {
            boolean upgrade = set.equals(OLD) && history == History.MOVED;
            boolean fails = bad || !file.active.equals(NEW);
            boolean follows =
                    switch (sequel) {
                        case NONE -> true;
                        case FILE_ARRIVES -> upgrade && !file.active.equals(NEW);
                        case FILE_RETURNS ->
                                upgrade
                                        && fails
                                        && !file.active.equals(OLD)
                                        && runs.equals(Optional.of(OLD))
                                        && users != Users.CONNECTION;
                        case IMAGE_RETURNS ->
                                fails
                                        && (upgrade
                                                || (set.equals(NEW)
                                                        && history == History.RELOADED));
                    };
            boolean plain = !bad && sequel == Sequel.NONE;
            // Connections run only on the active node, and a single row has no doubt at any node.
            boolean nodesMatter = plain && catalog.size() == 2 && users != Users.CONNECTION;
            // A third row and an unregistered build show only after a start has met the file.
            boolean started = history == History.RELOADED || history == History.MOVED;
            boolean third = catalog.size() > 2;
            return follows
                    && (started || (!third && !file.active.equals(STRANGER)))
                    && (!third || (users != Users.ONE_MOUNT && sequel != Sequel.FILE_ARRIVES))
                    && (nodesMatter || file.alike())
                    && (catalog.size() > 1 || (plain && !file.active.equals(STRANGER)))
                    && (!bad
                            || (upgrade
                                    && file.active.equals(NEW)
                                    && !runs.equals(Optional.of(NEW))
                                    && users != Users.CONNECTION));
        }

        @Override
        public String toString() {
            return "%s, %s, %s, catalog %s, set to %s, runs %s, history %s%s, then %s"
                    .formatted(
                            server.label(),
                            users,
                            file,
                            catalog.stream().map(PluginBuild::version).toList(),
                            set.version(),
                            runs.map(PluginBuild::version).orElse("none"),
                            history,
                            bad ? " to a bad build" : "",
                            sequel);
        }
    }

    private static PluginBuild other(PluginBuild build) {
        return build.equals(OLD) ? NEW : OLD;
    }

    @BeforeAll
    static void walk() throws Exception {
        for (ServerTraits server : List.of(Example.VAULT_1_20, Example.BAO_2_6, Example.BAO_2_7)) {
            for (Users users : Users.values()) {
                for (File file : File.ALL) {
                    walk(server, users, file);
                }
            }
        }
    }

    private static void walk(ServerTraits server, Users users, File file) throws Exception {
        for (List<PluginBuild> catalog :
                List.of(List.of(OLD, NEW), List.of(OLD), List.of(NEW), List.of(OLD, MIDDLE, NEW))) {
            for (PluginBuild set : List.of(OLD, NEW)) {
                for (Optional<PluginBuild> runs :
                        List.of(
                                Optional.of(OLD),
                                Optional.of(NEW),
                                Optional.<PluginBuild>empty())) {
                    walk(server, users, file, catalog, set, runs);
                }
            }
        }
    }

    private static void walk(
            ServerTraits server,
            Users users,
            File file,
            List<PluginBuild> catalog,
            PluginBuild set,
            Optional<PluginBuild> runs)
            throws Exception {
        for (History history : History.values()) {
            for (boolean bad : List.of(false, true)) {
                for (Sequel sequel : Sequel.values()) {
                    State state =
                            new State(
                                    server, users, file, catalog, set, runs, history, bad, sequel);
                    if (state.reachable() && state.distinct()) {
                        new Administrator(state).followAdvice();
                        walked++;
                    }
                }
            }
        }
    }

    private static final class Administrator {
        private final State state;
        private final AdvisedCluster site;
        private final LivingCluster cluster;
        private final List<String> story = new ArrayList<>();

        /// Each build that a node's file has held while Reseat sent a request.
        private final Set<String> held = new HashSet<>();

        Administrator(State state) throws Exception {
            this.state = state;
            this.site = new AdvisedCluster(state.server(), state.users().mounts);
            this.cluster = site.cluster;
            cluster.handOver();
            if (state.catalog().contains(MIDDLE)) {
                cluster.register(MIDDLE);
            }
            PluginBuild first = state.runs().orElse(state.set());
            cluster.putFile(first);
            set(first);
            SeededDay.NODES.forEach(cluster::bringBack);
            if (state.users() == Users.CONNECTION) {
                cluster.addConnection("main", first);
            }
            if (state.history() == History.OUTDATED) {
                send(reload(mounts(), null));
            }
            cluster.putFile(state.file().active, "bao-0");
            cluster.putFile(state.file().first, "bao-1");
            cluster.putFile(state.file().second, "bao-2");
            set(state.set());
            Stream.of(OLD, NEW)
                    .filter(build -> !state.catalog().contains(build))
                    .forEach(cluster::unregister);
            if (state.runs().isEmpty()) {
                SeededDay.NODES.forEach(cluster::bringBack);
            }
            if (state.bad()) {
                mounts().forEach(m -> cluster.fail(NEW, m.value(), "bao-0", "bao-1", "bao-2"));
            }
            if (state.history() == History.RELOADED) {
                send(reload(mounts().subList(0, 1), null));
            } else if (state.history() == History.MOVED) {
                send(move(other(state.set()).version()));
            }
            switch (state.sequel()) {
                case FILE_ARRIVES -> cluster.putFile(NEW);
                case FILE_RETURNS -> cluster.putFile(OLD);
                case IMAGE_RETURNS -> {
                    cluster.putFile(OLD);
                    SeededDay.NODES.forEach(cluster::bringBack);
                }
                default -> {}
            }
        }

        private List<MountPath> mounts() {
            return cluster.snapshot().mounts().stream().map(Mount::path).toList();
        }

        private void set(PluginBuild build) {
            if (state.users() != Users.CONNECTION) {
                mounts().forEach(mount -> cluster.tune(mount.value(), build.version()));
            }
        }

        private ReloadPlan reload(List<MountPath> mounts, @Nullable String version) {
            Session session = site.session();
            Assessment now = session.read();
            ReloadTarget target = new ReloadTarget.OfMounts(mounts);
            Scope scope = Scope.usual(now, target, version, List.of());
            return session.plan(
                    new ReloadChoice(
                            target,
                            scope.field(),
                            Pace.CAREFUL,
                            scope.nodes(List.of(), now.snapshot()),
                            version,
                            version != null,
                            ReloadChoice.Pinning.KEEP));
        }

        private ReloadPlan move(String version) {
            if (state.users() != Users.CONNECTION) {
                return reload(mounts(), version);
            }
            return site.session()
                    .plan(
                            ChoiceBuilder.of(
                                    new ReloadTarget.Connections(
                                            "pg",
                                            version,
                                            List.of(
                                                    new ReloadTarget.Connections.Config(
                                                            LivingCluster.ENGINE, "main")))));
        }

        private void send(ReloadPlan plan) throws Exception {
            plan.checks().forEach(check -> checkTruth(check.text()));
            SeededDay.NODES.forEach(node -> held.add(node + " " + cluster.fileAt(node).version()));
            story.add("sent: " + site.send(plan).verdict().orElseThrow().sentence());
        }

        private void require(boolean holds, String otherwise) {
            if (!holds) {
                BROKEN.add(
                        "%s\n  %s\n  %s".formatted(otherwise, state, String.join("\n  ", story)));
            }
        }

        private void checkTruth(String text) {
            require(!CLAIM.matcher(text).find(), "a guess is stated: " + text);
            Matcher evidence = EVIDENCE.matcher(text);
            if (evidence.find()) {
                String node = evidence.group(3) + " ";
                require(
                        evidence.group(2) == null
                                ? held.stream()
                                        .anyMatch(had ->
                                                had.startsWith(node)
                                                        && !had.endsWith(evidence.group(1)))
                                : held.contains(node + evidence.group(2)),
                        "this is false: " + text);
            }
        }

        void followAdvice() throws Exception {
            int step = 0;
            while (step < STEPS && takeStep()) {
                step++;
            }
            require(step < STEPS, "the advice goes on");
            // Without a reload, nothing shows that a connection is closed.
            boolean unseen =
                    state.users() == Users.CONNECTION
                            && state.runs().isEmpty()
                            && story.stream().noneMatch(line -> line.startsWith("step"));
            require(
                    unseen || cluster.broken().isEmpty(),
                    "it ends with " + cluster.broken() + " down");
            require(site.concerns().isEmpty(), "it ends with " + site.concerns());
        }

        private boolean takeStep() throws Exception {
            Session session = site.session();
            Assessment now = session.read();
            now.mounts().forEach(mount -> checkTruth(mount.state().toString()));
            NextSteps steps =
                    session.advice(now, true).stream()
                            .filter(MountAdvice::leadsOn)
                            .map(MountAdvice::steps)
                            .findFirst()
                            .orElse(null);
            if (steps == null) {
                return followNote(now);
            }
            steps.notes().forEach(this::checkTruth);
            steps.recommended().ifPresent(this::checkDowngrade);
            Offer instead = insteadOfTheNewBuild(steps).orElse(null);
            Offer offer = instead == null ? steps.recommended().orElse(null) : instead;
            story.add(
                    "step: "
                            + (offer == null ? "check" : offer.kind() + " " + version(offer))
                            + (instead == null ? "" : ", which is only offered"));
            if (state.sequel() == Sequel.FILE_RETURNS && fellBack()) {
                require(
                        steps.recommended()
                                .filter(o -> o.kind() == NextStep.Kind.GO_BACK)
                                .isPresent(),
                        "the old file is restored, but going back isn't recommended");
            }
            Set<String> workedBefore = cluster.working();
            for (ManualStep manual : instead == null ? steps.first() : instead.before()) {
                checkTruth(manual.text());
                story.add("by hand: " + manual.text());
                if (!byHand(manual, offer)) {
                    return true;
                }
            }
            if (offer != null) {
                ReloadPlan plan = site.plan(offer);
                // A restored file can bring a mount back by itself. The refusal names other steps.
                if (plan.says(Check.Code.FILE_REPLACED)
                        && !(offer.kind() == NextStep.Kind.GO_BACK && fellBack())
                        && !workedBefore.containsAll(cluster.working())) {
                    story.add("refused, because a mount works again");
                    return true;
                }
                boolean paused =
                        offer.overrides().contains(NeededOverride.DOWN_ON_STANDBYS)
                                && offer.before().stream()
                                        .anyMatch(m -> m.kind() == ManualStep.Kind.PAUSE_WRITES);
                require(
                        plan.sendable()
                                && plan.checks().stream()
                                        .filter(Check::fails)
                                        .allMatch(c ->
                                                paused && c.code() == Check.Code.DOWN_ON_STANDBYS),
                        "its plan stops: "
                                + plan.checks().stream()
                                        .filter(c -> c.fails() || c.level() == Check.Level.STOP)
                                        .toList());
                Set<String> working = cluster.working();
                boolean shared = rows().size() > 1;
                send(plan);
                working.removeAll(cluster.working());
                // With one version in the catalog, nothing tells that the file is another one.
                require(
                        working.isEmpty()
                                || !shared
                                || (plan.stepsDown() && cluster.broken().isEmpty()),
                        "the step takes down " + working);
            }
            return true;
        }

        /// Returns true if an upgrade has failed, and the active node works with the old build although the new one is set.
        private boolean fellBack() {
            return state.history() == History.MOVED
                    && state.set().equals(OLD)
                    && cluster.working().contains("bao-0 docs-0/")
                    && cluster.snapshot().mounts().stream()
                            .allMatch(m ->
                                    OLD.equals(m.running())
                                            && m.configuredVersion().equals(NEW.version()));
        }

        /// A restart makes a note of a connection's failure. That names the reload which tells how it is.
        private boolean followNote(Assessment now) throws Exception {
            boolean noted = now.failures().old().stream().anyMatch(FailedReload::ofConnection);
            if (noted) {
                story.add("step: the reload of a note");
                send(reload(mounts(), null));
            }
            return noted;
        }

        /// Only the way back of a move may lead down to a build that no start can have shown.
        private void checkDowngrade(Offer offer) {
            String to = version(offer);
            boolean own =
                    offer.kind() != NextStep.Kind.MOVE
                            && !(offer.step() instanceof NextStep step
                                    && step.kind() == NextStep.Kind.GO_BACK
                                    && step.earlier().isEmpty());
            if (!own && to != null && isRegistered(NEW) && setTo().contains(NEW.version())) {
                require(
                        to.equals(NEW.version()) || held.contains("bao-0 " + to),
                        "it moves down to " + to + ", which the file hasn't held");
            }
        }

        /// An administrator who has given the new build up takes an offered move, and any way back if no step is recommended.
        private Optional<Offer> insteadOfTheNewBuild(NextSteps steps) {
            if (!state.bad() && state.sequel() != Sequel.IMAGE_RETURNS) {
                return Optional.empty();
            }
            Optional<Offer> recommended = steps.recommended();
            if (recommended.filter(o -> OLD.version().equals(version(o))).isPresent()) {
                return Optional.empty();
            }
            return steps.offers().stream()
                    .filter(o ->
                            Stream.of(OLD, MIDDLE)
                                    .anyMatch(build -> build.version().equals(version(o))))
                    .filter(o -> o.kind() == NextStep.Kind.MOVE || recommended.isEmpty())
                    .findFirst();
        }

        private boolean isRegistered(PluginBuild build) {
            return rows().stream().anyMatch(row -> row.build().equals(build));
        }

        private List<Plugin> rows() {
            return cluster.snapshot()
                    .catalog()
                    .known()
                    .orElseThrow()
                    .versions(PluginType.SECRET, "docs");
        }

        /// Lists the version of each mount, or that of the connection.
        private List<String> setTo() {
            ClusterSnapshot now = cluster.snapshot();
            if (state.users() == Users.CONNECTION) {
                return List.of(
                        now.databases().known().orElseThrow().connections().getFirst().version());
            }
            return now.mounts().stream().map(Mount::configuredVersion).toList();
        }

        private static @Nullable String version(Offer offer) {
            return switch (offer.step()) {
                case NextStep step -> step.version();
                case NextConnectionMove move -> move.target().version();
            };
        }

        /// Returns false if the manual step has led away from the offer.
        private boolean byHand(ManualStep manual, @Nullable Offer offer) throws Exception {
            PluginBuild compared =
                    Stream.of(OLD, MIDDLE, NEW)
                            .filter(build -> manual.command().contains(build.sha256()))
                            .findFirst()
                            .orElse(null);
            Matcher removal = REMOVAL.matcher(manual.text());
            if (compared != null && offer != null && offer.kind() == NextStep.Kind.MOVE) {
                if (SeededDay.NODES.stream().map(cluster::fileAt).allMatch(compared::equals)) {
                    return true;
                }
                String present =
                        setTo().stream()
                                .filter(version -> !version.equals(compared.version()))
                                .findFirst()
                                .orElse(other(compared).version());
                if (removal.find()) {
                    return stayWith(Example.build(present), compared);
                }
                send(move(cluster.fileAt("bao-0").version()));
                return false;
            }
            if (compared != null && removal.find()) {
                return stayWith(compared, Example.build(removal.group(1)));
            }
            if (compared != null) {
                if (!put(compared) && manual.text().contains("move the connection")) {
                    cluster.register(OLD);
                    send(move(OLD.version()));
                    return false;
                }
            } else if (manual.kind() == ManualStep.Kind.RESTART_SERVER) {
                restart(SeededDay.NODES.stream().filter(manual.text()::contains).toList());
            } else if (manual.text().contains("Move it along") && setTo().size() > 1) {
                send(move(setTo().getFirst()));
                return false;
            } else if (manual.text().contains("request credentials to be sure")) {
                mendCatalog();
                if (!cluster.broken().isEmpty()) {
                    mend(null);
                }
                return false;
            } else if (manual.text().matches(".*(isn’t in the catalog|catalog lacks).*")) {
                return mendCatalog();
            } else if (manual.kind() == ManualStep.Kind.REMOVE_CAUSE) {
                mend(offer);
            }
            return true;
        }

        /// The log of a node on which a mount stays down names the cause.
        private void restart(List<String> nodes) {
            nodes.forEach(cluster::bringBack);
            if (cluster.broken().stream()
                    .anyMatch(place -> nodes.stream().anyMatch(place::startsWith))) {
                mend(null);
                nodes.forEach(cluster::bringBack);
            }
        }

        /// Registers the missing version again. If some mounts have left it, the others follow them instead.
        private boolean mendCatalog() {
            List<Plugin> rows = rows();
            if (rows.size() == 1 && cluster.versions().size() > 1) {
                set(rows.getFirst().build());
            } else {
                Stream.of(OLD, NEW).forEach(cluster::register);
            }
            return false;
        }

        /// Takes the other end of that advice if the build is given up.
        private boolean stayWith(PluginBuild build, PluginBuild removed) throws Exception {
            if (put(build)) {
                cluster.unregister(removed);
            } else {
                send(move(OLD.version()));
            }
            return false;
        }

        private boolean put(PluginBuild build) {
            boolean available = state.sequel() != Sequel.IMAGE_RETURNS || build.equals(OLD);
            if (available) {
                cluster.putFile(build);
            }
            return available;
        }

        /// Finds the cause in the server's log: the version that should start lacks its entry or its file.
        private void mend(@Nullable Offer offer) {
            PluginBuild build =
                    Example.build(
                            Objects.requireNonNullElse(
                                    offer == null ? null : version(offer), setTo().getFirst()));
            put(build);
            cluster.register(build);
        }
    }

    @Test
    void everyStateEndsHealthyWithoutHarmOrAFalseWord() {
        assertEquals(
                "",
                BROKEN.stream().limit(3).collect(Collectors.joining("\n")),
                BROKEN.size() + " times");
        assertEquals(1800, walked);
    }
}
