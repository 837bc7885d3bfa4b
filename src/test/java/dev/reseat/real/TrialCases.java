package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialRunner;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Steering;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.TemporaryName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// A registration without a type shows the active node's file, starts its plugin, and leaves nothing.
abstract class TrialCases {
    private static final PluginFile PLUGIN = LabPlugins.auth("v1.0.0");

    @Test
    void aCopyWithoutATypeTellsTheFileFromItsProgram(RaftCluster cluster) throws IOException {
        cluster.settled();
        cluster.mount("tried", PLUGIN);
        Path folder = cluster.active().pluginDirectory();
        try (Operator operator = Operator.at(cluster)) {
            ReloadPlan plan = operator.plan(Operator.mounts("auth/tried/"), ReloadScope.LOCAL);
            MemoryTemporaryMounts kept = new MemoryTemporaryMounts();
            TrialRunner runner =
                    new TrialRunner(
                            operator.cluster(),
                            operator.cluster().entry(),
                            new WallClock(),
                            kept,
                            new MemoryJournal()::begin);
            Trial file =
                    Trial.ofFile(
                            PluginChange.startedBy(plan).getFirst(), Optional.of(PLUGIN.command()));
            Trial start = file.with(Trial.Copy.STARTS);
            Function<Trial, Outcome> outcome =
                    trial ->
                            runner.run(plan, List.of(trial))
                                    .getFirst()
                                    .findings()
                                    .getFirst()
                                    .outcome();

            assertEquals(new Starts(), outcome.apply(start));
            PLUGIN.steer(folder, Steering.asBuilt().failsToSetUp("no licence"));
            assertEquals(new Awaited(), outcome.apply(file));
            String words = assertInstanceOf(Fails.class, outcome.apply(start)).words();
            assertTrue(words.contains("no licence") && !words.contains("database"), words);

            Files.setPosixFilePermissions(
                    folder.resolve(PLUGIN.command()), PosixFilePermissions.fromString("rw-r--r--"));
            assertEquals(
                    Optional.of(folder.resolve(PLUGIN.command()).toRealPath().toString()),
                    PluginErrorGuide.program(
                            assertInstanceOf(Fails.class, outcome.apply(file)).words()));
            PLUGIN.installAlteredInto(folder);
            assertTrue(
                    PluginErrorGuide.wrongSum(
                            assertInstanceOf(Fails.class, outcome.apply(file)).words()));

            assertEquals(List.of(), kept.all());
            assertFalse(
                    Operator.known(operator.cluster().readCatalog(operator.cluster().entry()))
                            .plugins()
                            .stream()
                            .anyMatch(row ->
                                    TemporaryName.of(row.name())
                                            .equals(Optional.of(TemporaryName.COPY))));
        } finally {
            PLUGIN.unsteer(folder);
            PLUGIN.installInto(folder);
            cluster.api().delete("sys/auth/tried").ok();
        }
    }
}
