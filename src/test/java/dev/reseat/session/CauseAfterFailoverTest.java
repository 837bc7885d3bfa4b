package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// `docs/` was moved with success. Later, a check finds it down on a node, and also `near/`, which ran that version before.
class CauseAfterFailoverTest {
    private static final List<MountPath> BOTH =
            List.of(new MountPath("docs/"), new MountPath("near/"));
    private static final Outcome MISSING =
            new RehearsalResult.Missing("lstat /plugins/docs-2: no such file or directory");

    private final FakeRuns runs = FakeRuns.willing();
    private final Session session =
            Session.open(
                    new FakeCluster(dead()).connection(Environment.STAGING),
                    runs,
                    () -> Example.START,
                    (_, _) -> Optional.empty());

    private static ClusterSnapshot dead() {
        return Example.snapshot(
                Example.BAO_2_7,
                BOTH.stream()
                        .map(m ->
                                Example.mount(
                                        m.value(),
                                        "docs",
                                        Plans.NEW.version(),
                                        new PluginBuild("", "")))
                        .toList(),
                Plans.ROWS);
    }

    private ReloadRun downLater(String words) {
        ReloadChoice choice =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(BOTH.subList(0, 1)),
                        ReloadScope.GLOBAL,
                        Pace.CAREFUL);
        ClusterSnapshot before =
                Example.snapshot(
                        Example.BAO_2_7,
                        List.of(Example.mount("docs/", "docs", Plans.OLD)),
                        Plans.ROWS);
        runs.start(Plans.of(before, Plans.moving(choice, Plans.NEW.version())), _ -> {});
        runs.sent(0).done(0).sent(1).done(1);
        IntStream.range(0, 3).forEach(node -> runs.seen(0, node, Plans.NEW));
        runs.closed();
        List<ReloadEvent.DownMount> down =
                BOTH.stream()
                        .map(m ->
                                new ReloadEvent.DownMount(
                                        new MountLocation(Namespace.ROOT, m), "bao-0", words))
                        .toList();
        return runs.then(n ->
                        new ReloadEvent.CheckedAgain(
                                n, Example.START, 6, down, List.of(), List.of()))
                .run();
    }

    private NextSteps whileFileIs(Outcome outcome, ReloadRun run) {
        PluginChange build = new PluginChange(PluginType.SECRET, "docs", Plans.NEW, Plans.NEW);
        runs.having(
                new RehearsalResult(
                        List.of(
                                new RehearsalResult.Finding(
                                        build, run.nodes().getFirst(), outcome)),
                        ""));
        return session.nextSteps(RunSeries.of(run), session.read());
    }

    @Test
    void theCauseIsNamedAndTheWayBackTakesAllThatIsDown() {
        NextSteps next = whileFileIs(MISSING, downLater("backend is nil"));
        assertTrue(
                next.notes().getLast().contains("so that /plugins/docs-2 exists"), next::toString);
        NextStep back = (NextStep) next.recommended().orElseThrow().step();
        assertEquals(NextStep.Kind.GO_BACK, back.kind());
        assertEquals(BOTH, back.mounts());
    }

    @Test
    void theStepDisappearsOnceTheNodeShowsTheFile() {
        ReloadRun run = downLater("backend is nil");
        whileFileIs(MISSING, run);
        assertFalse(
                whileFileIs(new RehearsalResult.CannotTell("no answer"), run)
                        .notes()
                        .contains("The program is on bao-0 now."));
        NextSteps next = whileFileIs(new RehearsalResult.Awaited(), run);
        assertEquals(List.of("The program is on bao-0 now."), next.notes());
        assertEquals(List.of(), next.recommended().orElseThrow().before());
    }

    @Test
    void aMissingLibraryKeepsItsStepWhichOffersNoSumToCopy() {
        NextSteps next =
                whileFileIs(
                        new RehearsalResult.Awaited(),
                        downLater("fork/exec /plugins/docs-2: no such file or directory"));
        ManualStep step = next.recommended().orElseThrow().before().getFirst();
        assertTrue(step.text().contains("Run ldd"), step::text);
        assertEquals(Optional.empty(), step.program());
    }
}
