package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Mount;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A probe waits for a start as long as the reload has shown that one takes.
class SlowStartTest {
    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void butOnlyOnceForAMountThatHangs() throws Exception {
        List<Mount> mounts = List.of(Example.mount("a/", "docs", OLD));
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(VAULT_1_20, mounts, Plans.ROWS),
                        ReloadScope.LOCAL,
                        Pace.TOGETHER,
                        mounts);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, _) -> new MountReading.Own(OLD, OLD.version(), ""))
                        .whenReloadArrives(() -> stage.clock.pass(Duration.ofSeconds(38)))
                        .startsTake(Duration.ofDays(1));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, run.cells().counts().down());
        assertEquals(1, Collections.frequency(cluster.limits(), Duration.ofSeconds(45)));
    }

    @ParameterizedTest
    @CsvSource({
        "a/,       12, 12, true",
        "a/,       12, 22, true",
        "a/,       12, 23, false",
        "a/,        0, 11, false",
        "a/,       80, 45, true",
        "a/,       80, 46, false",
        "a/ b/,    12, 17, false",
        "a/ b/,    12, 16, true",
    })
    void forTheReloadedMountsAndTheirNeighbors(
            String reloaded, int reloadTakes, int startTakes, boolean green) throws Exception {
        List<Mount> mounts =
                Stream.of("a/", "b/", "neighbor/")
                        .map(path -> Example.mount(path, "docs", OLD))
                        .toList();
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(VAULT_1_20, mounts, Plans.ROWS),
                        ReloadScope.LOCAL,
                        Pace.TOGETHER,
                        mounts.stream().filter(m -> reloaded.contains(m.path().value())).toList());
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, _) -> new MountReading.Own(OLD, OLD.version(), ""))
                        .whenReloadArrives(() -> stage.clock.pass(Duration.ofSeconds(reloadTakes)))
                        .startsTake(Duration.ofSeconds(startTakes));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(green, run.verdict().orElseThrow().confirmed(), run.verdict()::toString);
        assertEquals(green, run.otherMounts().down().isEmpty());
    }
}
