package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.screen.Shown;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Reach;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every screen and dialog can be used on a screen of 1920 x 1080 at 200 %, also below a title bar and above a task bar.
@Headless
class LowWindowTest {
    @ParameterizedTest
    @CsvSource({"960, 500", "900, 420"})
    @Tag("layout")
    void noControlLeavesTheWindow(int width, int height) {
        Toolkit.run(() -> {
            SampleWindow w = SampleWindow.connected();
            w.shown(width, height);
            for (Screen screen : Screen.values()) {
                assertUsable(w.go(screen), "#window-go-evidence");
            }
            popovers(w);
            dialogs(w);
            reload(w);
            w.model.disconnect();
            assertUsable(w, "#connect-sign-in");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "420, sso-v0.9.3, v0.9.3, false",
        "420, sso-again, v0.9.2, true",
        "1400, sso-again, v0.9.2, false"
    })
    void aRegistrationPointsToRisksThatAreOutOfSight(
            int height, String file, String version, boolean hinted) {
        Toolkit.run(() -> {
            SampleWindow w = SampleWindow.connected();
            w.shown(900, height);
            w.show(withEntriesRead())
                    .open(new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso"))
                    .press("#details-new-version")
                    .write("#version-number", version)
                    .write("#version-sum", "4f".repeat(32))
                    .write("#version-command", file);
            assertUsable(w, "#version-register");
            Node hint = w.laidOut().lookup("#version-below");
            assertEquals(hinted, Shown.visible(hint));

            ((ScrollPane) hint.getParent().lookup(".scroll-pane")).setVvalue(1);
            assertFalse(Shown.visible(hint));
        });
    }

    private static ClusterSnapshot withEntriesRead() {
        ClusterSnapshot snapshot = DetailsActionsTest.declared(EntrySource.API);
        Map<Plugin, LaunchSettings> plain = new HashMap<>();
        Catalog catalog = snapshot.catalog().known().orElseThrow();
        catalog.plugins().forEach(row -> plain.put(row, new LaunchSettings(0, "", "")));
        return snapshot.withCatalog(Example.known(catalog.withLaunches(plain)));
    }

    private static void popovers(SampleWindow w) {
        Popovers all = WindowAccess.popovers(w);
        all.search.open();
        assertUsable(w, ".palette");
        all.search.close();
        all.shortcuts.open();
        assertUsable(w, ".popover");
        all.shortcuts.close();
        all.changes.open();
        assertUsable(w, ".popover");
        all.changes.close();
    }

    private static void dialogs(SampleWindow w) {
        w.show(DetailsActionsTest.declared(EntrySource.DECLARED_FILE));
        assertUsable(
                w.open(new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso")), "#details-close");
        w.press("#details-new-version")
                .write("#version-number", "v0.9.3")
                .write("#version-sum", "4f".repeat(32))
                .write("#version-command", "sso")
                .press("#version-more");
        assertUsable(w, "#version-register");
        w.press("#version-cancel").press("#details-close");
        w.model.copies().open(Optional.empty());
        assertUsable(w.press("#copy-keep"), "#copy-start");
        w.press("#copy-cancel");
    }

    private static void reload(SampleWindow w) {
        w.show(SampleCluster.reachable()).choose(THREE).arrange();
        assertUsable(w.press("#reload-details"), "#reload-review");
        assertUsable(w.review(THREE), "#reload-confirm-send");
        w.parts.reload().send("bao.eu.example.com");
        w.runs.sent(0);
        assertUsable(w, "#reload-events");
        w.model.disconnect();
        assertUsable(w, "#reload-leave-finish");
        w.press("#reload-leave-stay");
        w.runs.answered(0, new Answer.Lost("the connection broke")).closed();
        assertUsable(w, "#reload-done");
    }

    /// @param needed selects a control that shows that this is the situation
    private static void assertUsable(SampleWindow window, String needed) {
        // Panes add their content in the first layouts, and a low window gets its style after them.
        for (int i = 0; i < 3; i++) {
            window.arrange();
        }
        MainWindow root = window.laidOut();
        assertTrue(root.lookupAll(needed).stream().anyMatch(Shown::visible), needed);
        assertEquals(List.of(), Reach.faults(root), needed);
    }
}
