package dev.reseat.ui.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.plan.Planner;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;

@Headless
class RequestViewTest {
    private static List<String> menu(boolean windows) {
        return Toolkit.on(() ->
                ((MenuButton) new RequestView("r", windows).lookup("#reload-copy"))
                        .getItems().stream()
                                .map(MenuItem::getText)
                                .filter(Objects::nonNull)
                                .toList());
    }

    @Test
    void theMenuNamesTheShellAndBeginsWithThatOfTheSystem() {
        assertEquals(
                List.of(
                        "curl command for bash",
                        "vault command for bash",
                        "bao command for bash",
                        "HTTP request",
                        "JSON body"),
                menu(false));
        assertEquals("curl command for PowerShell", menu(true).getFirst());
        assertEquals(menu(false), menu(true).subList(3, 8));
    }

    @Test
    void aCopiedCommandDoesNotTakeTheLoopbackOfAnSshHostForThisComputer() {
        assertTrue(
                copiedThrough("ada@jump:2222", "https://bao-0:8200")
                        .startsWith("# Run this on ada@jump:2222,"));

        String copied = copiedThrough("ada@jump:2222", "http://127.0.0.1:8200");

        assertTrue(
                copied.contains("ssh -N -L '18200:127.0.0.1:8200' 'ssh://ada@jump:2222'"), copied);
        assertTrue(
                copied.endsWith("'http://127.0.0.1:18200/v1/sys/plugins/reload/backend'"), copied);
    }

    private static String copiedThrough(String bastion, String address) {
        NodeAddress at = new NodeAddress(address);
        ClusterSnapshot direct = SampleCluster.reachable();
        ClusterSnapshot behind =
                direct.withNodes(
                        direct.nodes()
                                .map(all ->
                                        all.stream()
                                                .map(n ->
                                                        n.active() ? n.routed(at, Node.Way.OWN) : n)
                                                .toList()));
        ReloadPlan plan =
                Plans.planner(InstantSource.system())
                        .plan(
                                Assessment.of(behind),
                                new ReloadChoice(
                                        new ReloadTarget.OfMounts(List.of(MountPath.auth("corp"))),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL),
                                new Planner.Destination(
                                        "prod", at, false, at, new Tunnel.Ssh(bastion), ""));
        return Toolkit.on(() -> {
            RequestView view = new RequestView("r", false);
            view.show(plan);
            ((MenuButton) view.lookup("#reload-copy")).getItems().getFirst().fire();
            return Clipboard.getSystemClipboard().getString();
        });
    }

    @Test
    void onlyARegistrationNamesTheVariablesToSet() {
        CatalogEntry entry =
                new CatalogEntry(
                        PluginType.AUTH,
                        "corp",
                        Plans.NEW,
                        false,
                        "corp-2",
                        1,
                        List.of("DB_PASS"),
                        "");
        ReloadPlan registration =
                Plans.of(
                        SampleCluster.reachable(),
                        new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
        Toolkit.run(() -> {
            RequestView view = new RequestView("r");
            Label note = (Label) view.lookup("#r-variables");
            view.show(registration);
            assertTrue(note.isVisible());
            assertTrue(
                    note.getText().contains("Set PLUGIN_argument_1, PLUGIN_DB_PASS before"),
                    note.getText());
            view.show(Plans.ofAuths(Pace.CAREFUL, "corp"));
            assertFalse(note.isVisible());
        });
    }
}
