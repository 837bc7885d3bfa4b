package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.answer.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunTextTest {
    @Test
    void noLineOfAPluginsErrorBeginsALineThatACiRunnerWouldReadAsACommand(@TempDir Path folder) {
        List<String> untold =
                List.of("crm/ answers, but its start failed: no schema\n::error::forged");
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1), _ -> {});
        runs.sent(0)
                .done(0)
                .seen(0, 0, Plans.NEW)
                .then(i ->
                        new ReloadEvent.Surveyed(
                                i, Example.START, 2, List.of(), untold, List.of(), List.of()))
                .closed();

        String printed =
                new CommandUser(folder)
                        .run(host -> {
                            RunText.print(
                                    runs.run(), true, Optional.empty(), new Output(host, false));
                            RunText.printUnchecked(runs.run(), new Output(host, false));
                            return 0;
                        })
                        .out();
        assertTrue(printed.contains("no schema ::error::forged"), printed);
        assertEquals(
                List.of(), printed.lines().filter(line -> line.strip().startsWith("::")).toList());
    }

    @Test
    void anErrorThatTheServerListsTwiceIsQuotedOnce(@TempDir Path folder) {
        String twice = "bad version: 2 errors occurred:\n\t* no\n  license\n\t* no\n  license\n\n";
        assertTrue(quoted(twice, folder).contains(": bad version: no license\n"));

        String two = "2 errors occurred:\n\t* no license\n\t* no license key\n\n";
        assertTrue(quoted(two, folder).contains("* no license * no license key"));
    }

    private static String quoted(String error, Path folder) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1), _ -> {});
        runs.sent(0).answered(0, new Answer.Failed(500, error, List.of())).seen(0, 0, Plans.OLD);
        runs.closed();
        return new CommandUser(folder)
                .run(host -> {
                    RunText.printMessages(runs.run(), Optional.empty(), new Output(host, false));
                    return 0;
                })
                .out()
                .replace("\r", "");
    }
}
