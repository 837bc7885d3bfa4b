package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Another node becomes active where only the active one runs plugins.
class TakeoverTest {
    private static final Probe DEAD = new Probe.Down(404, "backend is nil");

    private final SimulatedRun stage = new SimulatedRun();
    private final AtomicReference<String> active = new AtomicReference<>("bao-0");

    private final ReloadPlan plan = plan(1);

    private static ReloadPlan plan(int mounts) {
        return Plans.changing(VAULT_1_20, ReloadScope.LOCAL, Pace.ONE_BY_ONE, mounts);
    }

    /// Only the active node answers for itself. A new one has started the new version, as its mount table says.
    private ScriptedCluster cluster(ReloadPlan plan) {
        return stage.cluster(plan)
                .nodes(() -> Example.known(nodes()))
                .reads((node, _, since) -> {
                    if (!node.equals(active.get())) {
                        return new MountReading.Forwarded();
                    }
                    boolean old = node.equals("bao-0") && since == null;
                    return ScriptedCluster.own(old ? OLD : NEW);
                });
    }

    private List<Node> nodes() {
        return List.of("bao-0", "bao-1", "bao-2").stream()
                .map(n ->
                        Example.node(
                                n, n.equals(active.get()) ? NodeRole.ACTIVE : NodeRole.STANDBY))
                .toList();
    }

    private static String sentence(ReloadRun run) {
        return run.verdict().orElseThrow().sentence();
    }

    @Test
    void aMountThatIsDeadAtTheNextActiveNodeIsNotVerified() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> active.set("bao-1"))
                        .probes((node, _, _) -> node.equals("bao-1") ? DEAD : RecordedCalls.SERVES);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.FAILED, SimulatedRun.word(run));
        assertEquals("docs-0/ is down on bao-1, which has become the active node.", sentence(run));
        NextStep heal = EndedRuns.nextSteps(run).getFirst();
        assertEquals(Example.address("bao-1"), heal.nodes().getFirst().asked());
    }

    @Test
    void aTokenThatIsRevokedIsNotTakenForAClusterWithoutALead() throws Exception {
        AtomicReference<Boolean> revoked = new AtomicReference<>(false);
        VaultFailure why = new VaultFailure.TokenRefused(Example.tried(), "");
        ScriptedCluster cluster =
                cluster(plan)
                        .nodes(() ->
                                revoked.get() ? new Part.Unreadable<>(why) : Example.known(nodes()))
                        .whenReloadArrives(() -> revoked.set(true));

        ReloadRun run = stage.run(cluster, plan);

        assertFalse(sentence(run).contains("no active node"), sentence(run));
        assertTrue(stage.clock.elapsed().compareTo(Duration.ofSeconds(10)) < 0);
    }

    /// Somebody repaired it there, which brings back everything but its writes.
    @Test
    void aMountThatWasRevivedAtTheNextActiveNodeCannotSave() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> active.set("bao-1"))
                        .probes((node, _, _) -> node.equals("bao-1") ? DEAD : RecordedCalls.SERVES);
        ReloadRun run = stage.run(cluster, plan);
        cluster.probes((_, _, _) -> new Probe.CannotSave());

        ReloadRun later = stage.again(run, cluster);

        assertTrue(later.cannotSave(new ReloadEvent.CellRef(0, 0)));
    }

    /// Vault answers so if its active node stood still and another one took over.
    @Test
    void anErrorAboutTheLostLeadSaysNothingAboutTheNextNode() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> active.set("bao-1"))
                        .answers(new Answer.Failed(500, "node is not the leader", List.of()));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.VERIFIED, SimulatedRun.word(run));
        assertEquals(
                "1 mount now runs v2.0.0 on bao-1, which has become the active node.",
                sentence(run));
        assertTrue(
                stage.journal.events().stream()
                        .map(e -> EventText.of(e, run))
                        .toList()
                        .containsAll(
                                List.of(
                                        "bao-1 is active now",
                                        "bao-1: docs-0/ runs v2.0.0 · sha256 " + NEW.shortSha())),
                () -> stage.journal.written().toString());
    }

    @Test
    void theRestIsNotSentToAnotherNode() throws Exception {
        ReloadPlan three = plan(3);
        ScriptedCluster cluster = cluster(three).whenReloadArrives(() -> active.set("bao-1"));

        ReloadRun run = stage.run(cluster, three);

        assertEquals(1, cluster.sends().size());
        assertEquals(
                "Stopped early: bao-1 has become the active node.",
                run.stopped().orElseThrow().why());
    }

    @Test
    void whatTheFormerNodeShowedIsForgottenAfterALostAnswer() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> active.set(""))
                        .answers(new Answer.Lost("the connection broke"));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(run));
        assertNull(run.cells().at(0, 0).seen());

        active.set("bao-2");
        int before = cluster.calls().size();
        ReloadRun later = stage.again(run, cluster);

        assertEquals(
                List.of("nodes", "read bao-2 docs-0/", "probe bao-2 docs-0/"),
                cluster.calls().stream().skip(before).distinct().toList());
        assertInstanceOf(CellState.Verified.class, later.cells().at(0, 0).state());
        assertEquals("bao-2", later.nodes().getFirst().name());
    }

    /// The next active node starts what is set by itself.
    @Test
    void aMountThatIsOnlySetCanDieAtTheNextActiveNode() throws Exception {
        ClusterSnapshot snapshot =
                Example.snapshot(VAULT_1_20, List.of(mount("docs/", "docs", OLD)), Plans.ROWS);
        ReloadPlan set =
                Plans.of(
                        snapshot,
                        Plans.moving(
                                new ReloadChoice(
                                        new ReloadTarget.OfMounts(List.of(new MountPath("docs/"))),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL),
                                NEW.version()));
        ExternalMounts there = Example.external(Example.running("bao-1", "", "docs/", NEW));
        for (Probe next : List.of(DEAD, RecordedCalls.SERVES)) {
            boolean dead = next.equals(DEAD);
            active.set("bao-0");
            ScriptedCluster cluster = cluster(set).external(there);
            cluster.whenReloadArrives(() -> active.set("bao-1"))
                    .reads((_, _, _) ->
                            new MountReading.Own(
                                    OLD,
                                    cluster.sends().isEmpty() ? OLD.version() : NEW.version(),
                                    ""))
                    .probes((node, _, _) -> node.equals("bao-1") ? next : RecordedCalls.SERVES);

            Verdict verdict = stage.run(cluster, set).verdict().orElseThrow();

            assertEquals(1, cluster.sends().size());
            assertEquals(Verdict.Word.PARTIAL, verdict.word());
            assertEquals(
                    dead
                            ? "docs/ is down on bao-1."
                            : "docs/ was set to v2.0.0, but nothing was reloaded.",
                    verdict.sentence());
            assertTrue(
                    verdict.beside()
                            .contains(
                                    "bao-1 has become the active node, which starts every mount as it is set."),
                    verdict::beside);
        }
    }

    /// It may have reloaded mounts before it pointed elsewhere.
    @Test
    void aRefusalOfTheFormerNodeProvesNothingIfItComesLate() throws Exception {
        Answer elsewhere = new Answer.Refused(307, "https://bao-1", "pointed elsewhere");
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> {
                            active.set("bao-1");
                            stage.clock.pause(Duration.ofSeconds(3));
                        })
                        .answers(elsewhere);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(run));
        assertTrue(
                sentence(run)
                        .endsWith(
                                "Checked on bao-1, which is active now: 1 verified, 0 failed, 0 unknown."),
                () -> sentence(run));
    }

    @Test
    void withoutAnActiveNodeNothingIsKnown() throws Exception {
        ScriptedCluster cluster = cluster(plan).whenReloadArrives(() -> active.set(""));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(run));
        assertEquals(
                "Reseat finds no active node, so it’s unknown what the mounts run.", sentence(run));
    }

    /// After more than the 30 s for which Reseat waits each time.
    @Test
    void anActiveNodeThatComesBackIsLookedAtAgain() throws Exception {
        Duration back = Duration.ofSeconds(45);
        ScriptedCluster cluster = cluster(plan).whenReloadArrives(() -> active.set(""));
        cluster.nodes(() -> {
            if (stage.clock.elapsed().compareTo(back) > 0) {
                active.set("bao-0");
            }
            return Example.known(nodes());
        });

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.VERIFIED, SimulatedRun.word(run));
    }

    @Test
    void anActiveNodeThatMayNotGetTheTokenShowsNothing() throws Exception {
        VaultFailure withheld = new VaultFailure.NotAccepted(Example.tried());
        ScriptedCluster cluster =
                cluster(plan)
                        .whenReloadArrives(() -> active.set("bao-1"))
                        .nodes(() ->
                                Example.known(
                                        nodes().stream()
                                                .map(n ->
                                                        n.name().equals("bao-1")
                                                                ? n.failed(withheld)
                                                                : n)
                                                .toList()))
                        .probes((node, _, _) ->
                                node.equals("bao-1")
                                        ? new Probe.CannotTell(withheld.brief())
                                        : RecordedCalls.SERVES)
                        .reads((node, _, since) ->
                                node.equals("bao-1")
                                        ? new MountReading.NotReadable(withheld)
                                        : node.equals(active.get())
                                                ? ScriptedCluster.own(since == null ? OLD : NEW)
                                                : new MountReading.Forwarded());

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(run));
        assertEquals(
                "bao-1 has become the active node, and docs-0/ couldn’t be checked there.",
                sentence(run));
    }

    @Test
    void whatTheFormerNodeShowedAfterItsAnswerIsForgotten() {
        ReloadRun verified =
                new RecordedCalls(plan)
                        .step(0, RecordedCalls.DONE)
                        .read(NEW)
                        .probed(RecordedCalls.SERVES)
                        .run();
        assertEquals(NEW, verified.cells().at(0, 0).seen());

        ReloadRun moved =
                verified.after(
                        new ReloadEvent.TakenOver(
                                verified.newest().orElseThrow().number() + 1,
                                stage.clock.now(),
                                "bao-1",
                                Example.address("bao-1")));

        assertNull(moved.cells().at(0, 0).seen());
        assertInstanceOf(CellState.Reloading.class, moved.cells().at(0, 0).state());
    }

    @Test
    void aLaterTakeoverKeepsTheEvidenceAndNamesWhatIsDown() throws Exception {
        ScriptedCluster cluster = cluster(plan);
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(Verdict.Word.VERIFIED, SimulatedRun.word(run));
        active.set("bao-1");
        cluster.probes((_, _, _) -> DEAD);

        ReloadRun later = stage.again(run, cluster);

        assertInstanceOf(CellState.Verified.class, later.cells().at(0, 0).state());
        assertEquals("bao-1", later.checkedAgain().orElseThrow().down().getFirst().node());
        Part<List<Node>> now = Example.known(nodes());
        assertEquals(
                "bao-1",
                EndedRuns.nextSteps(
                                later,
                                Example.snapshot(VAULT_1_20, List.of(), List.of()).withNodes(now))
                        .getFirst()
                        .nodes()
                        .getFirst()
                        .name());
    }

    private static List<Check> needFile(ReloadRun run) {
        return run.lasting().stream().filter(c -> c.code() == Check.Code.NEEDS_FILE).toList();
    }

    @Test
    void aNewActiveNodeThatRunsTheVersionIsNotSaidToNeedIt() throws Exception {
        ReloadPlan checked = CheckedPlans.local(CheckedPlans.tuned(VAULT_1_20));
        ScriptedCluster cluster = cluster(checked).whenReloadArrives(() -> active.set("bao-1"));

        Check left = needFile(stage.run(cluster, checked)).getFirst();

        assertEquals(List.of("bao-2"), left.nodes());
        assertTrue(left.text().startsWith("bao-2 needs docs v2.0.0"), left.text());
    }

    @Test
    void aNewActiveNodeOnWhichTheMountIsDownStillNeedsTheFile() throws Exception {
        ReloadPlan checked = CheckedPlans.local(CheckedPlans.tuned(VAULT_1_20));
        ScriptedCluster cluster =
                cluster(checked)
                        .whenReloadArrives(() -> active.set("bao-1"))
                        .probes((node, _, _) -> node.equals("bao-1") ? DEAD : RecordedCalls.SERVES);

        assertEquals(
                List.of("bao-1", "bao-2"),
                needFile(stage.run(cluster, checked)).getFirst().nodes());
    }

    @Test
    void aLostAnswerThatNobodyCouldCheckStillNamesTheNewActiveNode() {
        ReloadRun run =
                ReloadRun.of(
                        plan,
                        List.of(
                                new ReloadEvent.Intended(1, Instant.EPOCH, 0),
                                new ReloadEvent.Sent(2, Instant.EPOCH, 0),
                                new ReloadEvent.TakenOver(
                                        3, Instant.EPOCH, "bao-1", Example.address("bao-1"))));

        String said = Verdicts.of(run).sentence();

        assertTrue(said.endsWith("reloaded. bao-1 has become the active node."), said);
    }
}
