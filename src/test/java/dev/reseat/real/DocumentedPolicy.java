package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.util.Set;

/// A new version, reloaded with the rights of one token.
final class DocumentedPolicy {
    private static final String MOUNT = "documented";

    private DocumentedPolicy() {}

    /// Fails unless the token sees what needs a reload and the reload is verified.
    static void reloadsAndVerifies(RaftCluster cluster, String policy) {
        // A node that knows the mount also knows a token from before it.
        String token = Tokens.with(cluster.api(), "documented", policy);
        cluster.mount(MOUNT, LabPlugins.engineWithoutSharing("v1.0.0"));
        try (Operator operator = Operator.at(cluster.active().address(), token)) {
            Await.until(
                    "the mount answers this token on every node",
                    () ->
                            Assessment.of(operator.read())
                                            .mount(new MountPath(MOUNT + "/"))
                                            .orElseThrow()
                                            .state()
                                    instanceof MountState.InOrder);
            cluster.setUp().tune(MOUNT, "v1.1.0");
            Assessment assessment = Assessment.of(operator.read());
            // A pipeline with this token must be able to pass `status --check`.
            assertEquals(
                    Set.copyOf(assessment.snapshot().external().gaps()),
                    assessment.snapshot().external().forbidden());
            // Other tests have mounts on this cluster too.
            assertInstanceOf(
                    MountState.NeedsReload.class,
                    assessment.mount(new MountPath(MOUNT + "/")).orElseThrow().state());

            ReloadScope scope =
                    assessment.snapshot().traits().offersGlobal()
                            ? ReloadScope.GLOBAL
                            : ReloadScope.LOCAL;
            ReloadRun run = operator.run(operator.plan(Operator.mounts(MOUNT + "/"), scope));

            new Findings(run).is(Verdict.Word.VERIFIED);
        } finally {
            cluster.api().delete("sys/mounts/" + MOUNT).ok();
        }
    }
}
