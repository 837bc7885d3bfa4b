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
import dev.reseat.reload.advice.NextConnectionMove;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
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

/// Walks every state in which two versions share one file. The administrator does the manual steps honestly, and takes the recommended
/// step, until `status` has none.
class SharedFileWalkTest {
    private static final int STEPS = 10;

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
                        new File(NEW, NEW, OLD));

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

    /// @param runs empty if the nodes have restarted, and couldn't start the version that is set
    private record State(
            ServerTraits server,
            Users users,
            File file,
            List<PluginBuild> catalog,
            PluginBuild set,
            Optional<PluginBuild> runs,
            History history) {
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

        @Override
        public String toString() {
            return "%s, %s, %s, catalog %s, set to %s, runs %s, history %s"
                    .formatted(
                            server.label(),
                            users,
                            file,
                            catalog.stream().map(PluginBuild::version).toList(),
                            set.version(),
                            runs.map(PluginBuild::version).orElse("none"),
                            history);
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
        for (List<PluginBuild> catalog : List.of(List.of(OLD, NEW), List.of(OLD), List.of(NEW))) {
            for (PluginBuild set : List.of(OLD, NEW)) {
                for (Optional<PluginBuild> runs :
                        List.of(
                                Optional.of(OLD),
                                Optional.of(NEW),
                                Optional.<PluginBuild>empty())) {
                    for (History history : History.values()) {
                        State state = new State(server, users, file, catalog, set, runs, history);
                        if (state.reachable()) {
                            new Administrator(state).followAdvice();
                            walked++;
                        }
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
            if (state.history() == History.RELOADED) {
                send(reload(mounts().subList(0, 1), null));
            } else if (state.history() == History.MOVED) {
                send(move(other(state.set()).version()));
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
                String had =
                        evidence.group(2) == null
                                ? other(Example.build(evidence.group(1))).version()
                                : evidence.group(2);
                require(held.contains(evidence.group(3) + " " + had), "this is false: " + text);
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
                return false;
            }
            steps.notes().forEach(this::checkTruth);
            Offer offer = steps.recommended().orElse(null);
            story.add("step: " + (offer == null ? "check" : offer.kind() + " " + version(offer)));
            for (ManualStep manual : steps.first()) {
                checkTruth(manual.text());
                story.add("by hand: " + manual.text());
                if (!byHand(manual, offer)) {
                    return true;
                }
            }
            if (offer != null) {
                ReloadPlan plan = site.plan(offer);
                require(
                        plan.sendable() && !plan.fails(),
                        "its plan stops: "
                                + plan.checks().stream()
                                        .filter(c -> c.fails() || c.level() == Check.Level.STOP)
                                        .toList());
                Set<String> working = cluster.working();
                boolean shared =
                        now.snapshot()
                                        .catalog()
                                        .known()
                                        .orElseThrow()
                                        .versions(PluginType.SECRET, "docs")
                                        .size()
                                > 1;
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

        private static @Nullable String version(Offer offer) {
            return switch (offer.step()) {
                case NextStep step -> step.version();
                case NextConnectionMove move -> move.target().version();
            };
        }

        /// Returns false if the manual step has led away from the offer.
        private boolean byHand(ManualStep manual, @Nullable Offer offer) {
            PluginBuild compared =
                    Stream.of(OLD, NEW)
                            .filter(build -> manual.command().contains(build.sha256()))
                            .findFirst()
                            .orElse(null);
            if (compared != null && offer != null && offer.kind() == NextStep.Kind.MOVE) {
                return SeededDay.NODES.stream().map(cluster::fileAt).allMatch(compared::equals)
                        || stayWith(other(compared));
            }
            if (compared != null && manual.text().contains("remove " + other(compared).version())) {
                return stayWith(compared);
            }
            if (compared != null) {
                cluster.putFile(compared);
            } else if (manual.kind() == ManualStep.Kind.RESTART_SERVER) {
                restart(SeededDay.NODES.stream().filter(manual.text()::contains).toList());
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
            List<Plugin> rows =
                    cluster.snapshot()
                            .catalog()
                            .known()
                            .orElseThrow()
                            .versions(PluginType.SECRET, "docs");
            if (rows.size() == 1 && cluster.versions().size() > 1) {
                set(rows.getFirst().build());
            } else {
                Stream.of(OLD, NEW).forEach(cluster::register);
            }
            return false;
        }

        private boolean stayWith(PluginBuild build) {
            cluster.putFile(build);
            cluster.unregister(other(build));
            return false;
        }

        /// Finds the cause in the server's log: the version that should start lacks its entry or its file.
        private void mend(@Nullable Offer offer) {
            ClusterSnapshot now = cluster.snapshot();
            String setTo =
                    state.users() == Users.CONNECTION
                            ? now.databases()
                                    .known()
                                    .orElseThrow()
                                    .connections()
                                    .getFirst()
                                    .version()
                            : now.mounts().getFirst().configuredVersion();
            PluginBuild build =
                    Example.build(
                            Objects.requireNonNullElse(
                                    offer == null ? null : version(offer), setTo));
            cluster.putFile(build);
            cluster.register(build);
        }
    }

    @Test
    void everyStateEndsHealthyWithoutHarmOrAFalseWord() {

        assertEquals(
                "",
                BROKEN.stream().limit(3).collect(Collectors.joining("\n")),
                BROKEN.size() + " times");
        assertEquals(2502, walked);
    }
}
