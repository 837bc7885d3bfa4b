package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A mount whose reload has failed, and that is down with another error, because it then tried its old version.
class FirstErrorTest {

    private static final String REAL = "the new version can’t read its settings";
    private static final String GONE = "plugin not found in the catalog: docs, version=v1.0.0";

    @Test
    void theResultQuotesTheReloadsErrorFirstAndBlamesTheVersionThatWasTried(@TempDir Path folder)
            throws JournalException {
        ReloadPlan plan = Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        FakeClock clock = new FakeClock();
        ScriptedCluster cluster =
                new ScriptedCluster(plan, clock)
                        .answers(
                                new Answer.Failed(
                                        400, REAL, List.of(new Answer.Item("docs-0/", REAL))))
                        .reads((_, _, _) -> ScriptedCluster.own(Plans.OLD))
                        .probes((_, _, since) ->
                                since == null ? RecordedCalls.SERVES : new Probe.Down(500, GONE));
        ReloadRun run =
                new Runner(cluster, new MemoryJournal(), clock, Runnable::run)
                        .start(plan, SecretValues.NONE, _ -> {})
                        .progress()
                        .run();
        String out =
                new CommandUser(folder)
                        .run(host -> {
                            RunText.print(run, true, Optional.empty(), new Output(host, false));
                            return 0;
                        })
                        .out();
        assertTrue(out.contains(REAL) && out.indexOf(REAL) < out.indexOf(GONE), out);
        assertTrue(out.contains("tried to start docs v1.0.0, which isn’t registered"), out);
    }
}
