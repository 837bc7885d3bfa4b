package dev.reseat.reload.rehearsal;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.LivingCluster.REDIRECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The requests of a trial before a plan, and what their answers mean.
class TrialRequestsTest {
    private static final Answer DONE = new Answer.Done(204, "", "", List.of());

    private final FakeClock clock = new FakeClock();
    private final ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2);
    private final MemoryTemporaryMounts kept = new MemoryTemporaryMounts();
    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedCluster cluster = new ScriptedCluster(plan, clock);
    private final Rehearsal rehearsal =
            new Rehearsal(cluster, Example.address("bao-0"), clock, kept, journal::begin);

    TrialRequestsTest() {
        cluster.programs((_, _) ->
                        Example.known(Example.program("docs", List.of(), Plans.NEW.sha256())))
                .reads((_, _, _) ->
                        new MountReading.Own(Plans.NEW, Plans.NEW.version(), "docs_1f"));
    }

    private static Answer failed(String words) {
        return new Answer.Failed(400, words, List.of());
    }

    /// Lets `bao-2` give these answers, while `bao-1` redirects.
    private void lastStandbyAnswers(Answer harmless, Answer mount) {
        cluster.intercepts((node, request) -> {
            if (!request.forbidsForwarding()) {
                return Optional.empty();
            }
            Answer own = request.path().contains("cubbyhole") ? harmless : mount;
            return Optional.of(node.equals("bao-2") ? own : REDIRECT);
        });
    }

    private List<Outcome> tryFirst(List<PlannedNode> standbys, boolean hasOptions) {
        return outcomes(
                new Trial(
                        PluginChange.of(plan).getFirst(),
                        standbys,
                        Set.copyOf(standbys),
                        hasOptions));
    }

    private List<Outcome> outcomes(Trial trial) {
        return rehearsal.tryFirst(plan, trial).findings().stream().map(Finding::outcome).toList();
    }

    private List<Outcome> ask(boolean hasOptions) {
        return tryFirst(plan.nodes().subList(1, 3), hasOptions);
    }

    private List<PlannedRequest> sent(String method, String path) {
        return cluster.sends().stream()
                .filter(request ->
                        request.method().equals(method) && request.path().startsWith(path))
                .toList();
    }

    @Test
    void aHealthyStandbyGetsTwoUnforwardedRequestsAndItsQuestionIsRecorded() {
        lastStandbyAnswers(REDIRECT, REDIRECT);

        assertEquals(List.of(new Starts(), new Starts()), ask(false));
        assertEquals(4, cluster.sends().size());
        assertTrue(cluster.sends().stream().allMatch(PlannedRequest::forbidsForwarding));
        assertTrue(sent("POST", "/v1/sys/mounts/").getFirst().body().contains("\"type\":\"docs\""));
        assertEquals(2, journal.events(ReloadEvent.Requested.class).size());
        assertEquals(List.of(), kept.all());
    }

    @ParameterizedTest
    @CsvSource({
        "cannot open hsm.conf, false, true",
        "cannot open hsm.conf, true, false",
        "checksums did not match, true, true",
        "plugin not found in the catalog: docs, false, false",
        "path is already in use at x/, false, false"
    })
    void aFailedStartCountsUnlessTheMountsOptionsCouldExplainIt(
            String words, boolean hasOptions, boolean fails) {
        lastStandbyAnswers(REDIRECT, failed(words));

        assertEquals(fails, ask(hasOptions).getLast() instanceof WouldFail);
    }

    @Test
    void aStandbyBehindAProxyThatForwardsIsNotAsked() {
        lastStandbyAnswers(DONE, DONE);

        assertInstanceOf(CannotTell.class, ask(false).getLast());
        assertEquals(1, sent("POST", "/v1/sys/mounts/").size());
    }

    @Test
    void aStandbyWithoutOwnAnswerCanFailTheTrialButItsRedirectShowsNoStart() {
        List<PlannedNode> standbys = plan.nodes().subList(1, 3);
        Trial trial =
                new Trial(
                        PluginChange.of(plan).getFirst(),
                        standbys,
                        Set.of(standbys.getFirst()),
                        false);

        lastStandbyAnswers(REDIRECT, REDIRECT);
        List<Outcome> redirected = outcomes(trial);
        assertEquals(new Starts(), redirected.getFirst());
        assertInstanceOf(CannotTell.class, redirected.getLast());

        lastStandbyAnswers(REDIRECT, failed("checksums did not match"));
        assertInstanceOf(WouldFail.class, outcomes(trial).getLast());
    }

    @Test
    void aMountThatAFailoverHasMadeIsRemovedAndTheRealEntryStays() {
        lastStandbyAnswers(REDIRECT, DONE);

        assertEquals(List.of(new Starts(), new Starts()), ask(false));
        assertEquals(1, sent("DELETE", "/v1/sys/mounts/").size());
        assertEquals(List.of(), sent("DELETE", "/v1/sys/plugins"));
        assertEquals(List.of(), kept.all());
    }

    @Test
    void afterALostAnswerTheNextConnectionLooksForTheMount() {
        lastStandbyAnswers(REDIRECT, new Answer.Lost("the connection broke"));
        cluster.reads((_, _, _) -> new MountReading.NoMount());
        assertInstanceOf(CannotTell.class, ask(false).getLast());
        assertEquals(List.of(), sent("DELETE", "/v1/sys/mounts/"));

        cluster.reads((_, _, _) -> new MountReading.Own(Plans.NEW, Plans.NEW.version(), "docs_1f"));
        rehearsal.removeLeftovers();

        assertEquals(1, sent("DELETE", "/v1/sys/mounts/").size());
        assertEquals(List.of(), kept.all());
    }

    @Test
    void nothingIsAskedWithoutARecord() {
        lastStandbyAnswers(REDIRECT, REDIRECT);
        journal.beginsNothing();

        assertInstanceOf(CannotTell.class, ask(false).getLast());
        assertEquals(List.of(), sent("POST", "/v1/"));
    }

    @ParameterizedTest
    @CsvSource({
        "fork/exec /plugins/docs: permission denied, true",
        "fork/exec /plugins/docs: exec format error, true",
        "checksums did not match, true",
        "Unrecognized remote plugin message, false",
        "rpc error: code = Unknown desc = open /etc/docs/.conf: no such file or directory, false"
    })
    void aSingleNodeStartsOnlyTheNewBuildAndFailsOnlyForItsFile(String words, boolean fails) {
        cluster.nodes(() -> Example.known(List.of(Example.node("bao-0", NodeRole.ACTIVE))))
                .intercepts((_, request) ->
                        request.path().startsWith("/v1/sys/mounts/")
                                ? Optional.of(failed(words))
                                : Optional.empty());

        assertEquals(fails, tryFirst(List.of(), false).getFirst() instanceof WouldFail);
        assertFalse(
                cluster.sends().stream()
                        .anyMatch(request -> request.body().contains(Plans.OLD.version())));
    }

    @Test
    void nothingIsRehearsedBesideAStandbyThatHasStartedSinceThePlan() {
        assertEquals(List.of(), tryFirst(List.of(), false));
        assertEquals(List.of(), cluster.sends());
    }
}
