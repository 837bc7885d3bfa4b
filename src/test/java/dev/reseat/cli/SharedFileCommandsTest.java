package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands on a cluster whose two versions share one file.
class SharedFileCommandsTest {
    @Test
    void theRefusalOfAReloadPrintsTheStepsOfStatusWithTheComparisonFirst(@TempDir Path folder) {
        String old = "a".repeat(64);
        String next = "b".repeat(64);
        ClusterCopy copy =
                new ClusterCopy(
                        List.of("bao-0"),
                        List.of(
                                new ClusterCopy.Plugin("secret", "lab", "v1.0.0", old, "lab"),
                                new ClusterCopy.Plugin("secret", "lab", "v1.1.0", next, "lab")),
                        List.of(
                                new ClusterCopy.CopiedMount(
                                        "", "billing/", "lab", "v1.0.0", "v1.0.0", old)),
                        List.of());
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, copy, Map.of(), Set.of())) {
            CommandUser user = new CommandUser(folder).at(cluster);
            CommandUser.Result refused = user.json("reload --mount billing/ --yes").ends(3);

            assertEquals(List.of("FILE_REPLACED"), refused.texts("/accept"));
            assertEquals("MOVE", refused.text("/next/0/kind"));
            assertTrue(refused.text("/next/0/before/0/command").contains(next));
            assertEquals(
                    user.json("status --check").ends(3).json().path("next"),
                    refused.json().path("next"));
        }
    }
}
