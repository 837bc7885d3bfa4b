package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.known;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Where standbys run no plugins, a failover starts every mount from another disk.
class StandbyFilesTest {
    private static final Plugin NEXT = Example.row("docs/", "docs", Plans.NEW);

    private static Check files(String file) {
        return files(NEXT, file);
    }

    static Check files(Plugin next, String file) {
        Catalog catalog =
                new Catalog(List.of(Plans.ROWS.getFirst(), next), List.of())
                        .with(Map.of(next, file), Set.of());
        return CheckedPlans.local(CheckedPlans.tuned(VAULT_1_20).withCatalog(known(catalog)))
                .checks()
                .stream()
                .filter(c -> !c.command().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void namesTheNodesTheFileAndItsSum() {
        String sha = Plans.NEW.sha256();

        Check check = files("docs_v2");

        assertEquals(
                "bao-1, bao-2 need docs v2.0.0 too (docs_v2, sha256 "
                        + sha.substring(0, 8)
                        + "…), or the mounts go down when the active node changes. Reseat can’t check that.",
                check.text());
        assertTrue(
                check.command().contains("\nset -- SSH_HOST_OF_bao-1 SSH_HOST_OF_bao-2\n"),
                check::command);
        assertTrue(check.command().contains("\ncopy_file docs_v2 '" + sha + "'"), check::command);
    }

    /// Without `sys/ha-status`, only the active node is known.
    @Test
    void nodesThatMayNotBeListedNeedItToo() {
        ClusterSnapshot one =
                CheckedPlans.tuned(VAULT_1_20)
                        .withNodes(
                                Example.partial(
                                        Example.threeNodes().subList(0, 1),
                                        "read on sys/ha-status"));

        CheckedPlans.assertSays(
                CheckedPlans.local(one),
                Check.Level.WARNING,
                Code.NEEDS_FILE,
                "Every other node needs docs v2.0.0 too");
        assertTrue(
                CheckedPlans.local(one).checks().stream()
                        .anyMatch(c -> c.command().contains("set -- SSH_HOSTS_OF_THE_STANDBYS")));
    }

    /// Name and sum come from the server, and the user pastes the command into a shell.
    @Test
    void noTextOfTheServerRunsInTheShell() {
        Check check = files("docs;reboot");

        assertTrue(check.command().contains("copy_file FILE '"), check::command);
        assertTrue(!check.command().contains("reboot"), check::command);

        PluginBuild odd = new PluginBuild(Plans.NEW.version(), "$(reboot)");
        String command = files(Example.row("docs/", "docs", odd), "docs_v2").command();
        assertTrue(!command.contains("$(reboot)"), command);
    }

    @Test
    void whatRunsAlreadyNeedsNoCopy() {
        ReloadPlan plan = Plans.sameBinary(VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1);

        assertTrue(plan.checks().stream().allMatch(c -> c.command().isEmpty()));
    }
}
