package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.reload.Check;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NodeRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Refusals whose cause the user couldn't see in the input.
class HiddenCausesTest {

    @TempDir private Path folder;

    @Test
    void aStrayLineEndIsNamedWithItsOption() {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("crm/"))) {
            CommandUser user = new CommandUser(folder).at(cluster);
            assertFalse(
                    user.run("reload --mount cmr/\r --dry-run")
                            .ends(2)
                            .says("Did you mean crm/?")
                            .err()
                            .contains("line end"),
                    "--mount ignores it");
            user.run("reload --mount crm/ --to v1.0.0\n --dry-run")
                    .ends(2)
                    .says("--to has a stray line end");
            user.run("reload --due --dry-run\r").ends(2).says("--dry-run has a stray line end");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1", "/v1/sys/health"})
    void anAddressWithAPathOfTheApiDoesNotBlameTheToken(String path) {
        FailedRequest first =
                new FailedRequest(
                        "GET",
                        new NodeAddress("https://bao.example.com" + path),
                        "/v1/sys/seal-status");
        String advice = SignInAdvice.of(new VaultFailure.TokenRefused(first), false);
        assertTrue(
                advice.contains("use https://bao.example.com instead") && !advice.contains("token"),
                advice);

        FailedRequest later =
                new FailedRequest("GET", first.address(), "/v1/auth/token/lookup-self");
        assertTrue(
                SignInAdvice.of(new VaultFailure.TokenRefused(later), false).contains("token"),
                "a gateway serves it there");
    }

    @Test
    void anOversizedTokenFileNamesTheLimit() throws IOException {
        Files.writeString(folder.resolve(".vault-token"), "s".repeat(20_000));
        EnvironmentReader reader = new EnvironmentReader(Map.of(), folder, Defaults.NONE, folder);
        assertEquals(null, reader.read().token());
        assertTrue(reader.trouble().contains("larger than 16 KiB"), reader::trouble);
    }

    @Test
    void aStandbyThatHidesTheActiveNodeNamesTheRightThatHelps() {
        ClusterSnapshot hidden =
                CheckedPlans.tuned(Example.VAULT_1_20)
                        .withNodes(
                                Example.partial(
                                        List.of(Example.node("vault-1", NodeRole.STANDBY)),
                                        "read on sys/ha-status"));
        CheckedPlans.assertSays(
                CheckedPlans.local(hidden),
                Check.Level.STOP,
                Check.Code.NO_ACTIVE_NODE,
                "sys/ha-status",
                "own address");
    }
}
