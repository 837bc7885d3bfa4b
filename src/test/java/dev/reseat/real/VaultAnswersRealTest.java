package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import dev.reseat.servers.Steering;
import dev.reseat.vault.plugins.PluginType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Answers of HashiCorp Vault that look like a refusal although a plugin gave them.
@SharedVault
class VaultAnswersRealTest {
    private static final PluginFile PLUGIN = LabPlugins.engineWithoutSharing("v1.0.0");
    private static final ReloadTarget BY_NAME =
            new ReloadTarget.OfPlugin(PluginType.SECRET, PLUGIN.name());

    @ParameterizedTest
    @ValueSource(strings = {"permission denied", "unsupported path", "Vault is sealed"})
    void aPluginThatFailsWithTheWordsOfARefusalIsDown(String words, RaftCluster cluster) {
        cluster.setUp().mount("answers", PLUGIN);
        PLUGIN.steer(cluster.active().pluginDirectory(), Steering.asBuilt().failsToSetUp(words));
        try (Operator operator = Operator.at(cluster)) {
            Findings found =
                    new Findings(operator.run(operator.plan(BY_NAME, ReloadScope.LOCAL)))
                            .is(Verdict.Word.FAILED);

            CellState.Down down =
                    assertInstanceOf(
                            CellState.Down.class, found.cell("answers/", cluster.active()));
            assertEquals(words, down.words());
        } finally {
            PLUGIN.steer(cluster.active().pluginDirectory(), Steering.asBuilt());
            cluster.api().delete("sys/mounts/answers").ok();
        }
    }

    @Test
    void aMissingPolicyIsARefusal(RaftCluster cluster) {
        cluster.setUp().mount("answers", PLUGIN);
        String token = Tokens.reading(cluster.api(), "sys/*");
        try (Operator operator = Operator.at(cluster.active().address(), token)) {
            new Findings(operator.run(operator.plan(BY_NAME, ReloadScope.LOCAL)))
                    .is(Verdict.Word.REFUSED);
        } finally {
            cluster.api().delete("sys/mounts/answers").ok();
        }
    }
}
