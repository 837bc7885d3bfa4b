package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A reload by name fails on Vault, and all mounts show the new build and respond, as after a failed initialization.
class NamedFailuresTest {
    private static RecordedCalls failed(String mounts, String named) {
        List<Mount> all =
                Stream.of(mounts.split(" ", -1))
                        .map(path -> Example.mount(path, "docs", NEW.version(), OLD))
                        .toList();
        List<Plugin> rows = new ArrayList<>(Plans.ROWS);
        rows.addAll(
                List.of(
                        Example.row("auth/docs/", "docs", OLD),
                        Example.row("auth/docs/", "docs", NEW)));
        // Only this server still gets one request for both types. Stored runs have it on any.
        boolean bothTypes = all.stream().anyMatch(m -> !m.path().isAuth());
        ReloadPlan plan =
                Plans.ofPlugin(
                        Example.snapshot(bothTypes ? Example.VAULT_1_9 : VAULT_1_20, all, rows),
                        ReloadScope.LOCAL,
                        PluginType.AUTH,
                        "docs");
        RecordedCalls calls = new RecordedCalls(plan);
        plan.allMounts().forEach(m -> calls.read(m, 0, OLD));
        calls.step(0, RecordedCalls.failed(named.split(" ", -1)));
        plan.allMounts().forEach(m -> calls.read(m, 0, NEW).probed(m, 0, RecordedCalls.SERVES));
        return calls;
    }

    private static String results(ReloadRun run) {
        return run.placedCells()
                .map(p -> p.mount().path() + p.cell().state().shown())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "auth/a/ auth/b/ auth/c/, a/ b/,       auth/a/failed auth/b/failed auth/c/verified",
        "auth/a/ auth/b/,         auth/a/,     auth/a/failed auth/b/verified",
        "auth/a/ auth/b/,         a/ team/b/,  auth/a/failed auth/b/unknown",
        "auth/a/ a/,              a/,          a/unknown auth/a/unknown",
        "auth/a/ a/ auth/b/,      a/ a/,       a/failed auth/a/failed auth/b/verified",
    })
    void noMountIsSparedWhileANameFitsNoneOrTwo(String mounts, String named, String expected) {
        assertEquals(expected, results(failed(mounts, named).run()));
    }

    @Test
    void aRunOfAnEarlierReleaseKeepsItsResults() {
        RecordedCalls calls = failed("auth/a/ auth/b/", "a/");
        List<ReloadEvent> events = new ArrayList<>(calls.events());
        events.add(
                new ReloadEvent.Closed(
                        events.size() + 1L, Example.START, Verdicts.of(calls.run()), 10));

        assertEquals(
                "auth/a/verified auth/b/verified",
                results(ReloadRun.of(calls.run().plan(), events)));
    }
}
