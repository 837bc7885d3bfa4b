package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;

/// The buttons of the details lead to a plan in the Reload panel.
@Headless
class DetailsActionsTest {
    private static final DetailsTarget SSO =
            new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso");

    /// The catalog has one more version of two plugins.
    static ClusterSnapshot withUnused() {
        Catalog catalog = SampleCluster.full().catalog().known().orElseThrow();
        List<Plugin> rows = new ArrayList<>(catalog.plugins());
        rows.add(Example.row("auth/corp/", "corp-sso", Example.build("v0.9.0")));
        rows.add(new Plugin(PluginType.DATABASE, "oracle-db", Example.build("v0.12.0"), false, ""));
        return SampleCluster.full().withCatalog(Example.known(new Catalog(rows, catalog.pins())));
    }

    /// The configuration declares all versions of `corp-sso`.
    static ClusterSnapshot declared(EntrySource source) {
        return declared(withUnused().catalog().known().orElseThrow(), source);
    }

    private static ClusterSnapshot declared(Catalog catalog, EntrySource source) {
        Map<Plugin, EntrySource> sources = new HashMap<>();
        catalog.versions(PluginType.AUTH, "corp-sso").forEach(row -> sources.put(row, source));
        return withUnused().withCatalog(Example.known(catalog.withSources(sources)));
    }

    private static SampleWindow window() {
        return window(withUnused());
    }

    private static SampleWindow window(ClusterSnapshot snapshot) {
        SampleWindow window = SampleWindow.staging(snapshot);
        new Scene(window.parts.window(), 1280, 800);
        return window;
    }

    private static void assertReloads(SampleWindow window, String mount) {
        assertEquals(
                List.of(MountPath.auth(mount)),
                window.plan().mounts().stream().map(m -> m.path()).toList());
    }

    @Test
    void aRemovalSaysThatNothingUsesTheVersionAndWhatEnds() {
        Toolkit.run(() -> {
            SampleWindow window = window(declared(EntrySource.API));
            window.open(SSO).press("#details-version-2-remove");

            String said = window.laidOut().lookup("#reload-removal").getAccessibleText();
            assertTrue(said.matches("Nothing .*uses corp-sso v0.9.0.*go back.*"), said);
        });
    }

    @Test
    void eachButtonMakesItsPlan() {
        Toolkit.run(() -> {
            SampleWindow window = window();
            window.model.selection().set(List.of(MountPath.auth("corp-partners")));
            window.open(new DetailsTarget.OfMount(MountPath.auth("corp"))).press("#details-reload");
            assertReloads(window, "corp");

            window.open(SSO).press("#details-version-1-move");
            assertEquals("v0.9.1", window.plan().choice().version());
            assertReloads(window, "corp-ci");

            window.open(SSO).press("#details-version-2-remove");
            assertEquals(
                    "corp-sso v0.9.0",
                    ((ReloadTarget.CatalogEntry) window.plan().choice().target()).label());
            assertEquals(1, window.plan().steps().size());
            window.model.selection().set(List.of(MountPath.auth("corp")));
            assertReloads(window, "corp");

            window.open(database("oracle-db")).press("#details-version-0-connections");
            assertEquals(
                    "{\"plugin_version\":\"v0.12.0\"}",
                    window.plan().steps().getFirst().wire().body());
            window.open(database("postgresql-database-plugin"));
            assertFalse(
                    seen(window, "#details-version-0-connections"),
                    "connections that use the server’s own plugin stay there");
        });
    }

    private static DetailsTarget database(String plugin) {
        return new DetailsTarget.OfPlugin(PluginType.DATABASE, plugin);
    }

    @Test
    void aPluginGetsANewVersion() {
        Toolkit.run(() -> {
            SampleWindow window = window().open(SSO);
            assertFalse(seen(window, "#version-number"));
            window.press("#details-new-version");
            assertTrue(seen(window, "#version-number"));
            Button register = (Button) window.laidOut().lookup("#version-register");
            assertEquals("Register", register.getText().strip());
            assertTrue(register.isDisabled());
        });
    }

    private static SampleWindow registering(DetailsTarget plugin, String sum) {
        return window().open(plugin)
                .press("#details-new-version")
                .write("#version-number", "v1.0.0")
                .write("#version-sum", sum)
                .write("#version-command", "new_v1.0.0")
                .press("#version-register");
    }

    @Test
    void theDetailsOfADatabasePluginStayOpenAfterItsRegistration() {
        Toolkit.run(() -> {
            String sum = "4f".repeat(32);
            SampleWindow window = registering(database("oracle-db"), sum);
            window.runs
                    .sent(0)
                    .answered(0, new Answer.Done(204, "", "", List.of()))
                    .then(n -> new ReloadEvent.Listed(n, SampleCluster.READ, sum))
                    .closed();
            assertFalse(seen(window, "#version-number"));
            assertTrue(seen(window, "#details-new-version"));
        });
    }

    @Test
    void aFailedRegistrationKeepsItsErrorApartFromItsCure() {
        Toolkit.run(() -> {
            SampleWindow window = registering(SSO, "4f".repeat(32));
            String error = "lstat /plugins/new_v1.0.0: no such file or directory";
            window.runs.sent(0).answered(0, new Answer.Failed(500, error, List.of())).closed();
            Node card = window.laidOut().lookup("#version-trouble");
            assertEquals(
                    "corp-sso v1.0.0 wasn’t registered",
                    ((Labeled) card.lookup("#version-trouble-title")).getText());
            assertTrue(
                    card.getAccessibleText().contains(error + ". The active node"),
                    card.getAccessibleText());
        });
    }

    @Test
    void aDeclaredVersionIsMarkedAndCannotBeRemoved() {
        Toolkit.run(() -> {
            SampleWindow window = window(declared(EntrySource.DECLARED_FILE)).open(SSO);
            String said = window.laidOut().lookup("#details-version-2").getAccessibleText();
            assertTrue(said.contains("declared in the server’s configuration"), said);
            assertFalse(seen(window, "#details-version-2-remove"));
        });
    }

    @Test
    void aDeclaredPluginGetsABlockAndMovesWhenTheVersionAppears() {
        Toolkit.run(() -> {
            ClusterSnapshot before = declared(EntrySource.DECLARED_FILE);
            SampleWindow window = window(before).open(SSO);
            window.press("#details-new-version")
                    .write("#version-number", "v0.9.3")
                    .write("#version-sum", "4f".repeat(32))
                    .write("#version-command", "sso")
                    .press("#version-register");
            assertTrue(
                    Clipboard.getSystemClipboard()
                            .getString()
                            .startsWith("plugin \"auth\" \"corp-sso\" {\n  command = \"sso\""));
            assertEquals(List.of(), window.runs.started());

            Catalog catalog = before.catalog().known().orElseThrow();
            List<Plugin> rows = new ArrayList<>(catalog.plugins());
            rows.add(
                    Example.row(
                            "auth/corp/", "corp-sso", Example.build("v0.9.3", "4f".repeat(32))));
            window.cluster.become(
                    declared(new Catalog(rows, List.of()), EntrySource.DECLARED_FILE));
            window.press("#version-check");

            assertFalse(seen(window, "#version-number"));
            assertEquals("v0.9.3", window.plan().choice().version());
        });
    }

    @Test
    void aMountWithANewerVersionInTheCatalogOffersTheMove() {
        Toolkit.run(() -> {
            Catalog catalog = SampleCluster.full().catalog().known().orElseThrow();
            List<Plugin> rows = new ArrayList<>(catalog.plugins());
            rows.add(Example.row("auth/corp/", "corp-sso", Example.build("v0.9.3")));
            SampleWindow window =
                    window(
                            SampleCluster.reachable()
                                    .withCatalog(Example.known(new Catalog(rows, catalog.pins()))));
            MountPath ci = MountPath.auth("corp-ci");
            window.open(new DetailsTarget.OfMount(ci)).press("#details-upgrade");

            assertEquals("v0.9.3", window.plan().choice().version());
            assertEquals(List.of(ci), window.plan().mounts().stream().map(m -> m.path()).toList());
        });
    }

    @Test
    void aServerWithoutVersionsIsOfferedNoNewOne() {
        Toolkit.run(() -> {
            for (boolean versions : List.of(true, false)) {
                ClusterSnapshot server =
                        withUnused().withTraits(versions ? Example.VAULT_1_15 : Example.VAULT_1_9);
                assertEquals(versions, seen(window(server).open(SSO), "#details-new-version"));
                SampleWindow plan = window(server).choose(SampleWindow.THREE);
                plan.arrange();
                assertEquals(versions, seen(plan, "#reload-version-new"));
            }
        });
    }

    private static boolean seen(SampleWindow window, String id) {
        Node node = window.laidOut().lookup(id);
        while (node != null && node.isVisible() && node.getParent() != null) {
            node = node.getParent();
        }
        return node != null && node.isVisible();
    }
}
