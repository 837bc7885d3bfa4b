package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Moves twelve mounts of a real cluster from a program on this computer to *verified*, and back.
record MovingMounts(RaftCluster cluster, ReloadScope scope) {
    private static final int MOUNTS = 12;
    private static final String OLD = "v1.0.0";
    private static final PluginFile NEXT = LabPlugins.engineWithoutSharing("v1.2.0");

    private List<MountPath> paths() {
        return IntStream.range(0, MOUNTS).mapToObj(i -> new MountPath("move-" + i + "/")).toList();
    }

    private void with(Work work) throws IOException {
        for (MountPath path : paths()) {
            cluster.mount(path.value().replace("/", ""), LabPlugins.engineWithoutSharing(OLD));
        }
        // the only thing that is done outside Reseat
        cluster.nodes().forEach(n -> NEXT.installInto(n.pluginDirectory()));
        String policy = Policies.of("Read and reload", "Move to another version");
        String token = Tokens.with(cluster.api(), "moves", policy);
        try (Operator operator = Operator.at(cluster.active().address(), token)) {
            register(operator);
            work.by(operator);
            operator.cluster().clearCaches();
            deregister(operator);
        } finally {
            paths().forEach(p ->
                    cluster.api().delete("sys/mounts/" + p.value().replace("/", "")).ok());
            for (ServerNode node : cluster.nodes()) {
                NEXT.unsteer(node.pluginDirectory());
                NEXT.removeFrom(node.pluginDirectory());
            }
        }
    }

    private interface Work {
        void by(Operator operator);
    }

    void thereAndBack() throws IOException {
        with(operator -> {
            ReloadRun moved =
                    operator.run(operator.plan(Plans.moving(choice(null), NEXT.version())));

            assertEquals(
                    MOUNTS + " mounts now run v1.2.0 on " + moved.nodes().size() + nodes(moved),
                    moved.verdict().orElseThrow().sentence());
            cluster.settled();
            NextStep back =
                    EndedRuns.nextSteps(moved, operator.read()).stream()
                            .filter(s -> s.kind() == NextStep.Kind.GO_BACK)
                            .findFirst()
                            .orElseThrow();
            assertEquals(OLD, back.version());
            assertEquals(paths().size(), back.mounts().size());

            operator.cluster().clearCaches();
            ReloadRun returned = operator.run(operator.plan(Plans.choice(back)));

            new Findings(returned).is(Verdict.Word.VERIFIED);
        });
    }

    /// The pin moves all mounts at once; each is then reloaded and verified.
    void pinnedThereAndBackAndUnpinned() throws IOException {
        with(operator -> {
            ReloadChoice pin = Plans.moving(choice(null), NEXT.version(), Pinning.SET);
            ReloadRun pinned = assertMoves(operator, pin, NEXT.version());
            operator.cluster().clearCaches();
            NextStep back = EndedRuns.nextSteps(pinned, operator.read()).getFirst();
            assertEquals(Pinning.REMOVE, back.pinning());
            assertMoves(operator, Plans.choice(back), OLD);

            assertMoves(operator, pin, NEXT.version());
            assertMoves(operator, Plans.moving(choice(null), OLD), OLD);
            operator.cluster().clearCaches();
            assertEquals(
                    Optional.of(OLD),
                    operator.read()
                            .catalog()
                            .known()
                            .orElseThrow()
                            .pin(PluginType.SECRET, NEXT.name())
                            .map(Catalog.Pin::version));
            ReloadRun removed =
                    operator.run(operator.plan(Plans.moving(choice(null), null, Pinning.REMOVE)));
            assertTrue(Damage.of(removed).none(), removed.verdict()::toString);
        });
    }

    private ReloadRun assertMoves(Operator operator, ReloadChoice choice, String version) {
        operator.cluster().clearCaches();
        ReloadPlan plan = operator.plan(choice);
        assertTrue(plan.sendable(), plan.checks()::toString);
        ReloadRun run = operator.run(plan);
        assertEquals(
                MOUNTS + " mounts now run " + version + " on 1 node.",
                run.verdict().orElseThrow().sentence());
        return run;
    }

    /// Only the first mount is set to a version that nobody has verified yet.
    void oneNodeThatCannotStartIt() throws IOException {
        with(operator -> {
            ServerNode broken = cluster.nodes().getLast();
            NEXT.steer(broken.pluginDirectory(), Steering.asBuilt().exits(7));

            ReloadRun run = operator.run(operator.plan(Plans.moving(choice(null), NEXT.version())));

            Damage damage = Damage.of(run);
            assertEquals(
                    List.of("move-0/"),
                    damage.mounts().stream().map(m -> m.path().value()).toList(),
                    damage.places()::toString);
            assertEquals(1, damage.nodes().size());
            cluster.settled();
            operator.cluster().clearCaches();
            NextStep back =
                    EndedRuns.nextSteps(run, operator.read()).stream()
                            .filter(s -> s.kind() == NextStep.Kind.GO_BACK)
                            .findFirst()
                            .orElseThrow();
            ReloadRun healed = operator.run(operator.plan(Plans.choice(back)));
            assertTrue(Damage.of(healed).none(), healed.verdict()::toString);
        });
    }

    private static String nodes(ReloadRun run) {
        return run.nodes().size() == 1 ? " node." : " nodes.";
    }

    private ReloadChoice choice(@Nullable String version) {
        return new ReloadChoice(
                new ReloadTarget.OfMounts(paths()), scope, Pace.CAREFUL, List.of(), version);
    }

    private static void register(Operator operator) {
        run(
                operator,
                new ReloadTarget.CatalogEntry(
                        PluginType.SECRET,
                        NEXT.name(),
                        new PluginBuild(NEXT.version(), NEXT.sha256()),
                        false,
                        NEXT.command(),
                        0,
                        List.of(),
                        ""));
    }

    private static void deregister(Operator operator) {
        run(
                operator,
                ReloadTarget.CatalogEntry.removed(
                        PluginType.SECRET,
                        NEXT.name(),
                        new PluginBuild(NEXT.version(), NEXT.sha256())));
    }

    private static void run(Operator operator, ReloadTarget.CatalogEntry entry) {
        ReloadPlan plan = operator.plan(entry, ReloadScope.LOCAL, Pace.CAREFUL);
        assertTrue(plan.sendable(), plan.checks()::toString);
        Verdict verdict = operator.run(plan).verdict().orElseThrow();
        assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::toString);
    }
}
