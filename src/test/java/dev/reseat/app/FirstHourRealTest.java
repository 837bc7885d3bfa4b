package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.OrdinarySite;
import dev.reseat.reload.Check;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.Steering;
import dev.reseat.session.Scope;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.AuthMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Leads a new user from an empty form to a reload at an [OrdinarySite], through a failed move, and to its repair.
@RealServer
@RealPlugins
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class FirstHourRealTest {

    private static final String CAUSE = "cannot reach the license server";

    @TempDir private Path folder;

    @Test
    void blueButtonsLeadToEveryNodeAndRepairAFailedMove() throws Exception {
        try (OrdinarySite site = OrdinarySite.start("first-hour", Product.OPENBAO);
                Newcomer user = new Newcomer("first-hour", folder, site)) {
            signIn(user, site);
            allowNodes(user, site);
            reload(user);
            failAndRepair(user, site);
        }
    }

    static void signIn(Newcomer user, OrdinarySite site) throws Exception {
        user.type("#connect-address", site.network().address());
        user.seesBlue("Select CA certificate…");
        user.looksAt("1-authority");
        user.pressBlue("Select CA certificate…");
        Toolkit.run(() -> user.app().model().connect().form().method().set(AuthMethod.USERPASS));
        user.type("#connect-user", OrdinarySite.USER);
        user.type("#connect-secret", OrdinarySite.PASSWORD);
        user.seesBlue("Sign in");
        user.looksAt("2-form");
        user.pressBlue("Sign in");
    }

    private static void allowNodes(Newcomer user, OrdinarySite site) throws Exception {
        user.awaitsCluster();
        user.looksAt("3-board");
        user.clickCard("lab-engine");
        user.seesBlue("Send");
        user.looksAt("4-question");
        String question = user.reads("#reload-addresses");
        site.nodeAddresses().forEach(node -> assertTrue(question.contains(node), question));
        assertEquals(Set.of(site.network().address()), site.network().dialed());
        user.pressBlue("Send");
    }

    private static void reload(Newcomer user) throws Exception {
        user.seesBlue("Reload 4 mounts on 3 nodes");
        assertEquals("", user.reads("#reload-risks"));
        ReloadRun run = user.confirm("Reload 4 mounts on 3 nodes", "5-reload");
        assertEquals(Scope.NODE_BY_NODE, Scope.of(run.plan().choice()));
        assertEquals(List.of(), run.plan().checks().stream().filter(Check::warns).toList());
        assertTrue(run.verdict().orElseThrow().confirmed(), run.verdict()::toString);
        user.press("#reload-done");
    }

    private static void failAndRepair(Newcomer user, OrdinarySite site) throws Exception {
        PluginFile next = LabPlugins.engine("v1.1.0");
        ServerNode standby = site.cluster().standbys().getLast();
        next.steer(standby.pluginDirectory(), Steering.asBuilt().failsToInitialise(CAUSE));
        user.clickCard("lab-engine");
        user.press("#reload-version-newer");
        user.confirm("Move 4 mounts to v1.1.0 on 3 nodes", "6-move");

        String page = user.reads("#run-page");
        assertTrue(page.startsWith("billing/ is down on " + standby.name()), page);
        assertEquals(page.indexOf(CAUSE), page.lastIndexOf(CAUSE), page);
        assertEquals(CAUSE, user.reads("#run-cause"));
        assertTrue(page.indexOf("sys/namespaces") > page.indexOf("Reload billing/"), page);

        next.unsteer(standby.pluginDirectory());
        user.pressBlue("Reload billing/ on " + standby.name());
        ReloadRun repair = user.confirm("Reload 1 mount on 1 node", "7-repair");
        assertEquals(
                List.of(),
                repair.plan().checks().stream()
                        .filter(c -> c.warns() && c.code() != Check.Code.FAILED_BEFORE)
                        .toList());
        user.pressBlue("Continue with 3 mounts");
        ReloadRun rest = user.confirm("Move 3 mounts to v1.1.0 on 3 nodes", "8-rest");
        assertEquals(Verdict.Word.VERIFIED, rest.verdict().orElseThrow().word());
        for (ServerNode node : site.cluster().nodes()) {
            ServerSetUp inside = new ServerSetUp(site.cluster().api(node));
            assertEquals("v1.1.0", inside.info("billing").version());
            assertEquals("v1.1.0", inside.info("crm").version());
        }
    }
}
