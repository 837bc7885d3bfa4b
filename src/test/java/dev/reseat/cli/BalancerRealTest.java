package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import dev.reseat.vault.snapshot.Balancing;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SharedCluster
@Order(2) // starts early, because it takes long
class BalancerRealTest extends ThroughBalancer {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMountThatIsDownBehindItBlamesNoNode(boolean listsNodes) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        Path plugins = cluster.standbys().getLast().pluginDirectory();
        String somewhere = "a node behind " + balancer.address();
        String cure = listsNodes ? Balancing.ACCEPT : Balancing.CURE;
        CommandUser user = user(listsNodes);
        next.steer(plugins, Steering.asBuilt().failsToSetUp("cannot open hsm.conf"));
        try {
            Result move =
                    user.json(MOVE)
                            .ends(3)
                            .says("billing/ is down on " + somewhere)
                            .says(cure)
                            .says("That can crash " + somewhere);
            assertEquals("PARTIAL", move.text("/verdict/word"));
            assertFalse(move.json().path("next").toString().contains("--node"), move::err);
            cluster.settled();

            Result status = user.json("status --check").ends(3).says(somewhere).says(cure);
            assertTrue(
                    status.json()
                            .path("nodes")
                            .valueStream()
                            .allMatch(n -> n.path("down").isEmpty()),
                    status::out);

            assertDone(user.json(back(move)), "v1.0.0");
        } finally {
            next.unsteer(plugins);
        }
    }

    @Test
    void aLimitedTokenIsToldTheCureThatWorks() {
        new CommandUser(folder)
                .at(cluster.active().address(), token(true, Map.of("num_uses", 1000)))
                .json("reload --mount billing/ --yes")
                .refused(3, "RISK_NOT_ACCEPTED")
                .says("a token without a limit");
    }
}
