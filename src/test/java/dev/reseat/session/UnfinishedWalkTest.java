package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Stop;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A reload goes node by node, and doesn't reach all of them.
class UnfinishedWalkTest {
    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.BAO_2_7);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private ReloadPlan walk(String... paths) {
        ReloadTarget target = rig.choice(Pace.CAREFUL, paths).target();
        ReloadPlan plan =
                rig.plan(
                        new ReloadChoice(
                                target,
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                Scope.NODE_BY_NODE.nodes(List.of(), rig.snapshot()),
                                null));
        assertTrue(plan.walksAllNodes());
        return plan;
    }

    private static FakeRuns worksOnTwoNodes(FakeRuns run, PluginBuild build) {
        return run.sent(0).done(0).seen(0, 0, build).sent(1).done(1).seen(0, 1, build);
    }

    private static Node sealed(Node n) {
        return new Node(
                n.name(),
                n.apiAddress(),
                n.asked(),
                n.role(),
                SealStatus.SEALED,
                n.version(),
                n.lastEcho(),
                null,
                "");
    }

    @Test
    void goingBackEndsNoFailureOfANodeThatIsAway() throws JournalException {
        List<Node> nodes = Example.threeNodes();
        rig.record(
                walk("payroll/"),
                r ->
                        worksOnTwoNodes(r, NEW)
                                .sent(2)
                                .answered(2, FailureRig.failed("payroll/"))
                                .seen(0, 2, NEW)
                                .closed());
        rig.nodes(List.of(nodes.get(0), nodes.get(1), sealed(nodes.get(2))));
        rig.put(Example.mount("payroll/", "docs", OLD.version(), NEW));

        rig.record(walk("payroll/"), r -> worksOnTwoNodes(r, OLD).closed());

        assertEquals(
                List.of("bao-2"),
                rig.recorded().open().stream().map(f -> f.node().name()).toList());
    }

    /// Lets every node but `bao-1` know that the mounts are set to the new version.
    private void setOnStandby(PluginBuild build) {
        NodeAddress standby = Example.threeNodes().get(1).asked();
        rig.rows(r ->
                new ExternalMounts.Row(
                        r.node(),
                        r.mount(),
                        r.plugin(),
                        r.running(),
                        "",
                        false,
                        "",
                        (r.node().equals(standby) ? build : NEW).version()));
    }

    private List<ManualStep> beforeTheNextStep(ReloadRun run) {
        NextSteps next = Plans.after(RunSeries.of(run), rig.snapshot());
        return next.recommended().map(NextSteps.Offer::before).orElse(next.beforeCheck());
    }

    @Test
    void aStandbyThatHasMissedTheVersionIsRestartedFirstAndOnlyOnce() throws JournalException {
        Stop stop = new Stop(Stop.Code.MOUNTS_CHANGED, "Not sent.");
        ReloadRun run =
                rig.record(
                        walk("payroll/"),
                        r ->
                                r.sent(0)
                                        .done(0)
                                        .seen(0, 0, NEW)
                                        .then(n -> stop.event(n, rig.clock.now()))
                                        .closed());

        setOnStandby(OLD);
        assertEquals(
                List.of(
                        new ManualStep(
                                        ManualStep.Kind.RESTART_SERVER,
                                        "bao-1 lacks a change. If that stays so, restart and unseal it first, while all other nodes run.",
                                        List.of(),
                                        Optional.empty(),
                                        "")
                                .on(List.of("bao-1"))),
                beforeTheNextStep(run));

        setOnStandby(NEW);
        assertEquals(List.of(), beforeTheNextStep(run));
    }

    @Test
    void aMountThatHasReachedOneNodeIsNotCountedOnAll() throws JournalException {
        ReloadRun run =
                rig.record(
                        walk("crm/", "payroll/"),
                        r -> {
                            worksOnTwoNodes(r, NEW).sent(2).done(2).seen(0, 2, NEW);
                            r.sent(3)
                                    .done(3)
                                    .seen(1, 0, NEW)
                                    .stopped(ReloadEvent.Cause.PERSON, "Stopped.")
                                    .closed();
                        });

        assertEquals(
                "Stopped before the last node had every mount. 1 mount now runs v2.0.0 on 3 nodes.",
                run.verdict().orElseThrow().sentence());
    }

    @Test
    void aVersionThatTheActiveNodeRunsIsNotCalledOnlySet() throws JournalException {
        List<ReloadEvent.Setting> atActive =
                List.of(new ReloadEvent.Setting(0, NEW.version(), NEW));
        ReloadRun run =
                rig.record(
                        walk("payroll/"),
                        r ->
                                r.sent(0)
                                        .answered(0, FailureRig.failed("payroll/"))
                                        .seen(0, 0, NEW)
                                        .then(n ->
                                                new ReloadEvent.Inspected(
                                                        n, rig.clock.now(), atActive, List.of()))
                                        .closed());

        String said = PendingVersions.of(run).sentences();
        assertTrue(said.contains("doesn’t run it on every node"), said);
    }
}
