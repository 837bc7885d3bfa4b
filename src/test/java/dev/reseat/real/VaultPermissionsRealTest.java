package dev.reseat.real;

import dev.reseat.real.fixtures.DocumentedPolicy;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.SharedVault;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The first policy of `permissions.md` on HashiCorp Vault, which has pins.
@SharedVault
class VaultPermissionsRealTest {
    private static final String POLICY = Policies.of("Read and reload");

    @Test
    void theFirstPolicyVerifiesAReload(RaftCluster cluster) {
        DocumentedPolicy.reloadsAndVerifies(cluster, POLICY);
    }

    /// The settings of mounts tell their pins.
    @Test
    void theRightToPinsIsOptional(RaftCluster cluster) {
        DocumentedPolicy.reloadsAndVerifies(
                cluster,
                POLICY.lines()
                        .filter(line -> !line.contains("sys/plugins/pins"))
                        .collect(Collectors.joining("\n")));
    }
}
