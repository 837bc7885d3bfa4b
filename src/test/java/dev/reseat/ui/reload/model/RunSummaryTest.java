package dev.reseat.ui.reload.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.runstate.CellBadge;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.RunCount;
import dev.reseat.ui.state.PlanPlaces;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunSummaryTest {
    private final FakeRuns runs = FakeRuns.willing();

    private ReloadRun begin(ReloadPlan plan) {
        runs.start(plan, _ -> {});
        return runs.run();
    }

    private NodeFact node(int number) {
        ReloadRun run = runs.run();
        return NodeFact.of(run, Damage.of(run), PlanPlaces.of(run.plan()).mounts(), true)
                .get(number);
    }

    @Test
    void oneOfEachIsSaidInTheSingular() {
        assertEquals(
                "Reload 1 mount on 5 nodes",
                PlanSummary.action(Plans.ofAuths(Pace.CAREFUL, "corp")));
        assertEquals(
                "Reload 2 mounts on 5 nodes",
                PlanSummary.action(Plans.ofAuths(Pace.CAREFUL, "corp", "corp-ci")));
        List<Node> alone = List.of(Example.node("bao-0", NodeRole.ACTIVE));
        ReloadPlan plan =
                Plans.ofPlugin(
                        SampleCluster.reachable().withNodes(Example.known(alone)),
                        ReloadScope.GLOBAL,
                        PluginType.AUTH,
                        "corp-sso");
        assertEquals("By plugin name, in one request.", PlanSummary.how(plan));
    }

    @Test
    void whatTheMountTableShowsOfADeadMountIsNoReading() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0).done(0).seen(0, 4, SampleCluster.CORP_NEW).down(0, 4);
        assertEquals("down", RunSummary.reading(runs.run(), 0, 4));
    }

    @Test
    void aNodeThatIsDownIsSaidToBeDownWhateverElseItsCellsShow() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp", "corp-partners"));
        runs.sent(0).done(0).seen(0, 4, SampleCluster.CORP_NEW).down(1, 4);
        NodeFact fact = node(4);
        assertEquals("1 down", fact.word());
        assertEquals(Tone.DANGER, fact.tone());
    }

    @Test
    void aNodeCountsAlsoTheMountsThatNoRequestNamed() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0).done(0).down(0, 4);
        MountLocation other =
                new MountLocation(
                        SampleCluster.reachable().namespace(), MountPath.secret("billing"));
        runs.alsoDown(new ReloadEvent.DownMount(other, "bao-4", "backend is nil"));
        Damage damage = Damage.of(runs.run());
        assertEquals("2 down", node(4).word());
        assertEquals(0, damage.at("bao-3"));
    }

    @Test
    void theCounterMovesWithEachNode() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0).done(0);
        for (int n = 0; n < 4; n++) {
            runs.seen(0, n, SampleCluster.CORP_NEW);
        }
        assertEquals("4 of 5 done", RunCount.progress(runs.run()));
        runs.seen(0, 4, SampleCluster.CORP_NEW);
        assertEquals("5 of 5 done", RunCount.progress(runs.run()));
    }

    @Test
    void whatWasStillAwaitedWhenARunEndedIsUnknown() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0);
        assertEquals("reloading", CellBadge.of(runs.run(), 0, 0).word());
        runs.stopped(ReloadEvent.Cause.CRASH, "Reseat closed before this reload finished.")
                .closed();
        assertEquals("unknown", CellBadge.of(runs.run(), 0, 0).word());
        assertEquals("unknown", node(0).word());
        assertEquals(
                "not checked, because the reload stopped early",
                RunSummary.reading(runs.run(), 0, 0));
    }

    @Test
    void aReadingWithoutASha256IsNoChangeToAVersion() {
        begin(Plans.ofAuths(Pace.TOGETHER, "corp"));
        runs.sent(0).done(0);
        runs.then(n ->
                new ReloadEvent.Read(
                        n,
                        SampleCluster.READ,
                        new ReloadEvent.CellRef(0, 3),
                        new PluginBuild("", ""),
                        3));
        assertEquals(
                "no sha256 reported: the last reload failed", RunSummary.reading(runs.run(), 0, 3));
    }

    @Test
    void secondsHaveATenthAndMinutesHaveSeconds() {
        assertEquals("2.0 s", NodeFact.seconds(Duration.ofSeconds(2)));
        assertEquals("2 min 5 s", NodeFact.seconds(Duration.ofSeconds(125)));
    }

    @Test
    void anAnswerIsOneLineWithTheNodeAndTheServersWords() {
        ReloadPlan plan = Plans.ofAuths(Pace.TOGETHER, "corp");
        Answer refused = new Answer.Refused(403, "permission denied", "by policy");
        assertEquals(
                "bao-0 refused with 403: permission denied",
                EventText.of(
                        new ReloadEvent.Answered(1, SampleCluster.READ, 0, refused),
                        ReloadRun.of(plan)));
        Answer lost = new Answer.Lost("the connection broke");
        ReloadEvent event = new ReloadEvent.Answered(1, SampleCluster.READ, 0, lost);
        assertEquals(
                "The answer of bao-0 was lost: the connection broke",
                EventText.of(event, ReloadRun.of(plan)));
        assertEquals(EventText.Weight.UNKNOWN, EventText.weight(event, plan));
    }
}
