package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.CANNOT_TELL;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.ScriptedCluster.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// By name, the text of a plugin can look like a refusal by the server (seen on Vault 1.19, 1.21 and 2.0).
class RefusalCheckTest {
    private static final Probe DENIED = new Probe.Down(403, "permission denied");

    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void aRefusalOverAMountThatIsDownSinceIsAFailure() throws Exception {
        ReloadRun run = afterDenied(OLD, SERVES, DENIED);

        assertEquals(Word.FAILED, SimulatedRun.word(run));
        assertInstanceOf(CellState.Down.class, run.cells().at(0, 0).state());
    }

    @Test
    void aRefusalAfterWhichAMountRunsAnotherBuildIsAFailure() throws Exception {
        assertInstanceOf(
                Answer.Failed.class, afterDenied(NEW, SERVES, SERVES).answer(0).orElseThrow());
    }

    @Test
    void aMissingPolicyIsARefusal() throws Exception {
        Verdict verdict = afterDenied(OLD, SERVES, SERVES).verdict().orElseThrow();

        assertEquals(Word.REFUSED, verdict.word());
        assertEquals(
                "Nothing was reloaded: the server answered “permission denied”, and every mount works as"
                        + " before.",
                verdict.sentence());
    }

    @Test
    void aMountThatWasDownBeforeOrCannotBeReadProvesNothing() throws Exception {
        MountReading silent = new MountReading.NotReadable(Example.refused());

        assertEquals(Word.UNKNOWN, SimulatedRun.word(afterDenied(OLD, DENIED, DENIED)));
        assertEquals(Word.UNKNOWN, SimulatedRun.word(afterDenied(silent, SERVES, SERVES)));
    }

    @Test
    void aMountThatCannotBeCheckedLeavesTheResultUnknown() throws Exception {
        Verdict verdict = afterDenied(OLD, SERVES, CANNOT_TELL).verdict().orElseThrow();

        assertEquals(Word.UNKNOWN, verdict.word());
        assertTrue(verdict.sentence().contains("from the plugin"), verdict.sentence());
    }

    @Test
    void aTokenThatIsRefusedEverywhereIsARefusal() throws Exception {
        MountReading refused =
                new MountReading.NotReadable(new VaultFailure.TokenRefused(Example.tried()));

        ReloadRun run = afterDenied(refused, SERVES, CANNOT_TELL);

        assertEquals(Word.REFUSED, SimulatedRun.word(run));
        assertFalse(
                run.steps().toString().contains("works as before"), "no mount could be looked at");
    }

    private ReloadRun afterDenied(PluginBuild now, Probe before, Probe after) throws Exception {
        return afterDenied(own(now), before, after);
    }

    private ReloadRun afterDenied(MountReading now, Probe before, Probe after) throws Exception {
        ClusterSnapshot snapshot =
                Example.snapshot(
                        Example.VAULT_1_20,
                        List.of(mount("docs-0/", "docs", NEW.version(), OLD)),
                        Plans.ROWS);
        ReloadPlan plan = Plans.ofPlugin(snapshot, ReloadScope.LOCAL, PluginType.SECRET, "docs");
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .lists(snapshot)
                        .answers(new Answer.Refused(403, "permission denied", "refused"));
        cluster.reads((_, _, _) -> cluster.sends().isEmpty() ? own(OLD) : now);
        cluster.probes((_, _, _) -> cluster.sends().isEmpty() ? before : after);
        return stage.run(cluster, plan);
    }
}
