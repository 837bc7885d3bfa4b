package dev.reseat.reload.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The rules for connections where no real server can be made to play along.
class ConnectionResultsTest {
    private static final MountPath LEDGER = MountPath.secret("db-ledger");
    private static final Config MAIN = new Config(LEDGER, "oracle-main");
    private static final Verdict GREEN = new Verdict(Verdict.Word.ACCEPTED, "It responds.", "");

    private final FakeRuns runs = FakeRuns.willing();

    private FakeRuns begin(ReloadTarget target) {
        runs.start(
                Plans.of(
                        SampleCluster.reachable(),
                        new ReloadChoice(target, ReloadScope.LOCAL, Pace.CAREFUL)),
                _ -> {});
        return runs.sent(0);
    }

    private FakeRuns reloaded() {
        return begin(new ReloadTarget.OfMounts(List.of(LEDGER))).done(0);
    }

    private void checked(State state) {
        List<ConnectionResult> results =
                List.of(new ConnectionResult(MAIN, "oracle-db", "v0.11.0", state, "why"));
        runs.then(n ->
                new ReloadEvent.ConnectionsChecked(n, Example.START, LEDGER, "bao-0", results, ""));
    }

    private Verdict weighed() {
        return ConnectionResults.of(runs.run()).weigh(GREEN);
    }

    @Test
    void anEngineWhoseConnectionsWereNeverReadIsNotGreen() {
        reloaded();
        assertFalse(weighed().confirmed());
    }

    @Test
    void aResultOfTheFormerActiveNodeNoLongerCounts() {
        reloaded();
        checked(State.CONNECTS);
        assertTrue(weighed().confirmed());

        runs.takenOver("bao-1");
        assertFalse(weighed().confirmed());
    }

    @Test
    void aConnectionThatIsDownStopsThePlan() {
        reloaded();
        checked(State.CANNOT_START);

        assertEquals(
                Stop.Code.CONNECTION_DOWN,
                StopConditions.after(runs.run(), 0).orElseThrow().code());
        assertEquals(Verdict.Word.PARTIAL, weighed().word());
    }

    @Test
    void aRunOfEarlierRulesMissesNoConnections() {
        List<ReloadEvent> events =
                List.of(
                        new ReloadEvent.Intended(1, Example.START, 0),
                        new ReloadEvent.Answered(2, Example.START, 0, RecordedCalls.DONE),
                        new ReloadEvent.Closed(3, Example.START, GREEN, 8));

        assertFalse(ConnectionResults.of(ReloadRun.of(reloaded().run().plan(), events)).open());
    }

    @Test
    void aMoveThatNobodyReadAfterwardsIsNotGreen() {
        begin(new Connections("oracle-db", "v0.11.0", List.of(MAIN))).done(0);
        assertEquals(Verdict.Detail.UNCONFIRMED, Verdicts.of(runs.run()).detail());
    }

    @Test
    void aMoveWithEverythingLeftOutCannotBeSent() {
        Connections move = new Connections("oracle-db", "v0.11.0", List.of(MAIN));
        Connections none = move.with(MAIN, false);

        assertFalse(
                Plans.of(
                                SampleCluster.reachable(),
                                new ReloadChoice(none, ReloadScope.LOCAL, Pace.CAREFUL))
                        .sendable());
        assertEquals(move, none.with(MAIN, true));
    }

    @Test
    void aVersionThatAConnectionUsesStaysInTheCatalog() {
        ReloadTarget removal =
                ReloadTarget.CatalogEntry.removed(
                        PluginType.DATABASE, "oracle-db", Example.build("v0.11.0"));
        ReloadPlan plan =
                Plans.of(
                        SampleCluster.reachable().withTraits(Example.VAULT_1_20),
                        new ReloadChoice(removal, ReloadScope.LOCAL, Pace.CAREFUL));

        assertTrue(plan.checks().stream().anyMatch(c -> c.code() == Check.Code.VERSION_IN_USE));
    }
}
