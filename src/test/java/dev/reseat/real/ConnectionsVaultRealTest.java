package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@RealServer(Product.VAULT)
@RealPlugins
class ConnectionsVaultRealTest extends ConnectionCases {
    ConnectionsVaultRealTest() {
        super(Product.VAULT);
    }

    private void pin(String version) {
        server.api().post("sys/plugins/pins/database/" + PLUGIN, Map.of("version", version)).ok();
    }

    private String pinned() {
        return server.api()
                .get("sys/plugins/pins/database/" + PLUGIN)
                .ok()
                .data()
                .path("version")
                .asString();
    }

    @Test
    void aMoveThatTheServerDoesNotTestIsWarnedOfAndCanGoBack() {
        connect("one", OLD, false);

        ReloadPlan plan = move(BROKEN, "one");
        assertTrue(has(plan, Code.CONNECTIONS_UNTESTED));
        assertFalse(has(plan, Code.CONNECTIONS_REOPEN), "the server keeps nothing");
        ReloadRun run = run(plan, Word.ACCEPTED);
        assertFalse(works("one"));
        assertTrue(AttentionNeeded.after(run));
        assertFalse(again(run).checkedAgain().orElseThrow().allWell());

        operator.run(plan(next(run, NextStep.Kind.GO_BACK)));
        assertTrue(works("one"));
    }

    @Test
    void aConnectionThatTheServerTestsGoesFirstAndProtectsTheOthers() {
        connect("blind", OLD, false);
        connect("tested", OLD, true);

        run(move(BROKEN, "blind", "tested"), Word.FAILED);
        assertTrue(works("blind") && works("tested"));
    }

    @Test
    void aNewPinMakesTheEngineNeedAReloadThatBringsIt() {
        connect("one", OLD, true);
        pin(NEXT);
        Assessment before = Assessment.of(operator.read());
        assertEquals(1, before.needReload());

        assertFalse(AttentionNeeded.after(run(reload(), Word.ACCEPTED)));
        assertEquals(List.of(NEXT), versions());
        assertEquals(0, Assessment.after(Optional.of(before), operator.read()).needReload());
    }

    @Test
    void aPinnedVersionThatCannotConnectIsFoundAlthoughItRuns() {
        connect("one", OLD, true);
        pin(BROKEN);

        ReloadRun run = run(reload(), Word.PARTIAL);
        assertEquals(Map.of("one", State.CANNOT_CONNECT), states(again(run)));

        operator.run(plan(next(run, NextStep.Kind.GO_BACK)));
        assertEquals(OLD, pinned());
        assertTrue(works("one"));
    }

    @Test
    void aMoveTakesThePinAlongAndGoingBackRestoresIt() {
        connect("one", OLD, true);
        connect("two", OLD, true);
        pin(OLD);

        ReloadPlan some = move(NEXT, "one");
        assertTrue(has(some, Code.STARTS_LATER), "the pin decides for the other one too");
        ReloadRun failed = run(move(BROKEN, "one", "two"), Word.FAILED);
        assertEquals(Map.of("one", State.CANNOT_CONNECT), states(again(failed)));
        assertTrue(works("two"));
        run(plan(next(failed, NextStep.Kind.GO_BACK)), Word.VERIFIED);
        assertEquals(OLD, pinned());
        assertTrue(works("one"));

        run(move(NEXT, "one", "two"), Word.VERIFIED);
        assertEquals(NEXT, pinned());
        assertEquals(List.of(NEXT, NEXT), versions());
    }

    @Test
    void aPinThatSomebodyMovedAfterThePlanStopsIt() {
        connect("one", OLD, true);
        pin(NEXT);
        ReloadPlan plan = move(NEXT, "one");
        pin(BROKEN);

        run(plan, Word.REFUSED);
        assertTrue(works("one"));
    }
}
