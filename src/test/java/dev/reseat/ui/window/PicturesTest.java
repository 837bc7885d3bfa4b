package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Complaints;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.MenuButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Every screen in every situation that matters, apart from details, reloads and the board.
@Tag("pictures")
class PicturesTest {
    private static final NodeAddress BAO_1 = new NodeAddress("https://bao-1.eu.example.com:8200");

    @TestFactory
    Stream<DynamicTest> screens() {
        return Stream.of(
                small("board", w -> w.go(Screen.BOARD), "Mount auth/corp-ci/ of plugin corp-sso"),
                small("mounts", w -> w.go(Screen.MOUNTS), "3 mounts need a reload"),
                small("plugins", w -> w.go(Screen.PLUGINS), "corp-sso"),
                small(
                        "nodes",
                        SampleWindow::troubled,
                        w -> w.go(Screen.NODES),
                        "voter, 292 behind"),
                Gallery.narrow(
                        "nodes-large-text",
                        SampleWindow::troubled,
                        w -> w.large().go(Screen.NODES),
                        "unreachable"),
                small("evidence", w -> w.go(Screen.RESULTS), "5 runs, stored on this computer"),
                picture(
                        "mounts-awaited",
                        () -> SampleWindow.staging(SampleCluster.awaited()),
                        _ -> {},
                        "Loading"),
                picture(
                        "mounts-half",
                        () -> SampleWindow.staging(SampleCluster.half()),
                        _ -> {},
                        "auth/corp/"),
                picture(
                        "mounts-denied",
                        () -> SampleWindow.staging(SampleCluster.denied()),
                        _ -> {},
                        "the token lacks read on sys/plugins/catalog"),
                small(
                        "board-denied",
                        () -> SampleWindow.staging(SampleCluster.denied()),
                        w -> w.go(Screen.BOARD),
                        "Needs reload: unknown"),
                picture(
                        "mounts-filtered",
                        w -> w.write("#mounts-filter", "plugin:kv"),
                        "6 of 26 shown"),
                picture(
                        "mounts-hidden",
                        w -> w.write("#mounts-filter", "-plugin:kv state:order"),
                        "All 26 rows are hidden by the text"),
                small("mounts-large-text", SampleWindow::large, "3 mounts need a reload"),
                small("long-names-board", PicturesTest::longNames, w -> w.go(Screen.BOARD), "35"),
                small(
                        "long-names-board-large-text",
                        PicturesTest::longNames,
                        w -> w.large().go(Screen.BOARD),
                        "Board"),
                small(
                        "long-names-mounts",
                        PicturesTest::longNames,
                        _ -> {},
                        "am-03/single-sign-on/"),
                small(
                        "evidence-large-text",
                        w -> w.large().go(Screen.RESULTS),
                        "5 runs, stored on this computer"));
    }

    private static SampleWindow longNames() {
        return SampleWindow.staging(SampleCluster.withLongNodeNames(SampleCluster.stretched(50)));
    }

    /// The reports of single nodes are visible everywhere.
    @TestFactory
    Stream<DynamicTest> trouble() {
        return Stream.of(
                picture(
                        "trouble-board",
                        PicturesTest::troubled,
                        w -> w.go(Screen.BOARD),
                        "down on bao-3"),
                small("trouble-board", PicturesTest::troubled, w -> w.go(Screen.BOARD), "bao-3"),
                small(
                        "trouble-large-text",
                        PicturesTest::troubled,
                        w -> w.large().go(Screen.MOUNTS),
                        "1 mount is down"),
                picture(
                        "trouble-mounts",
                        PicturesTest::troubled,
                        w -> w.go(Screen.MOUNTS),
                        "differs on bao-1"),
                picture(
                        "trouble-details",
                        PicturesTest::troubled,
                        w ->
                                w.model
                                        .detailsHistory()
                                        .open(new DetailsTarget.OfMount(MountPath.auth("corp-ci"))),
                        "Reload on bao-3…"),
                picture(
                        "trouble-nodes",
                        PicturesTest::troubled,
                        w -> w.go(Screen.NODES),
                        "1 mount down"));
    }

    /// The cluster names addresses that the user has never seen.
    @TestFactory
    Stream<DynamicTest> addresses() {
        return Stream.of(
                picture(
                        "addresses",
                        PicturesTest::tunnel,
                        w -> w.press("#banner-next"),
                        "treats it as production"),
                small(
                        "addresses",
                        PicturesTest::tunnel,
                        _ -> {},
                        "Send your token to 3 more nodes?"),
                Gallery.narrow(
                        "addresses-large-text",
                        PicturesTest::tunnel,
                        SampleWindow::large,
                        "Send your token to 3 more nodes?"),
                picture(
                        "addresses-node",
                        PicturesTest::notAccepted,
                        w -> w.open(new DetailsTarget.OfNode(BAO_1)),
                        "not read",
                        "Use this address"));
    }

    private static SampleWindow notAccepted() {
        ClusterSnapshot full = SampleCluster.full();
        VaultFailure why =
                new VaultFailure.NotAccepted(new FailedRequest("GET", BAO_1, "/v1/sys/health"));
        List<Node> nodes =
                full.nodes().known().orElseThrow().stream()
                        .map(n -> n.apiAddress().equals(BAO_1) ? n.failed(why) : n)
                        .toList();
        return SampleWindow.staging(full.withNodes(new Part.Known<>(nodes, SampleCluster.READ)));
    }

    static SampleWindow tunnel() {
        SampleWindow window = SampleWindow.staging(SampleCluster.full());
        window.model.disconnect();
        window.cluster.name(
                Stream.of("bao-0", "bao-1", "bao-2")
                        .map(n -> new NodeAddress("https://" + n + ".eu.example.com:8200"))
                        .toArray(NodeAddress[]::new));
        window.model.connect().form().address().set("http://127.0.0.1:8200");
        window.model.connect().environmentProperty().set(Environment.LOCAL);
        window.model.connect().form().secret().set("t");
        window.model.connect().signIn();
        return window.go(Screen.MOUNTS);
    }

    private static SampleWindow troubled() {
        return SampleWindow.staging(TroubledCluster.snapshot());
    }

    @TestFactory
    Stream<DynamicTest> popovers() {
        return Stream.of(
                small("search", w -> WindowAccess.popovers(w).search.open(), "Go to Board"),
                picture("search-found", w -> search(w, "pay kv"), "payments/eu/kv/, kv"),
                picture(
                        "search-past",
                        w -> search(w, "yest"),
                        "partial · CHG-4711 · Yesterday 14:02"),
                small("keys", w -> WindowAccess.popovers(w).shortcuts.open(), "Keyboard shortcuts"),
                picture(
                        "keys",
                        w -> WindowAccess.popovers(w).shortcuts.open(),
                        "Keyboard shortcuts"),
                picture(
                        "namespaces",
                        PicturesTest::namespaces,
                        "1 namespace may have child namespaces"),
                picture(
                        "namespaces-filtered",
                        w -> {
                            namespaces(w);
                            w.write("#namespaces-filter", "eu");
                        },
                        "team-payments/eu/cards"),
                small(
                        "namespaces-waiting",
                        w -> {
                            namespaces(w);
                            w.model.live().hold(true);
                            w.model.navigation().namespaces().go(new Namespace("team-payments/eu"));
                        },
                        "Reseat will switch to team-payments/eu"),
                picture(
                        "all-namespaces",
                        w -> {
                            w.cluster.spread(SpreadCluster.all());
                            w.model.toggleAllNamespaces();
                        },
                        "4 of 5 namespaces read"));
    }

    private static void search(SampleWindow window, String query) {
        WindowAccess.popovers(window).search.open();
        window.write("#palette-query", query);
    }

    private static void namespaces(SampleWindow window) {
        window.cluster.spread(SpreadCluster.all());
        window.model.navigation().namespaces().refresh();
        WindowAccess.popovers(window).namespaces.open();
    }

    /// Menus have a window of their own, which needs the same style sheets.
    @Test
    void menusAreDrawn() {
        Toolkit.start();
        Complaints complaints = Complaints.listen();
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            Stage stage = new Stage();
            stage.setScene(Pictures.scene(window.parts.window(), Theme.DARK, 1280, 800));
            stage.show();
            window.parts.window().shown();
            for (String id :
                    List.of("mounts-views", "mounts-columns", "window-connection", "board-view")) {
                if (id.startsWith("board")) {
                    window.go(Screen.BOARD);
                }
                MenuButton menu = (MenuButton) window.laidOut().lookup("#" + id);
                menu.show();
                Scene popup = menu.getItems().getFirst().getParentPopup().getScene();
                Pictures.write("menu-" + id, popup);
                menu.hide();
            }
            stage.close();
        });
        assertEquals(List.of(), complaints.end());
    }

    @TestFactory
    Stream<DynamicTest> freshness() {
        return Stream.of(
                small(
                        "live-paused",
                        w -> {
                            w.model.live().togglePause();
                            w.pass(400);
                        },
                        "paused"),
                picture("live-held", w -> w.model.live().hold(true), "paused during reload"),
                small(
                        "live-gone",
                        w -> fail(w, SampleCluster.GONE).pass(70).pass(60),
                        "Retrying in"),
                small(
                        "live-token-over",
                        w ->
                                fail(
                                                w.choose(SampleWindow.THREE),
                                                new VaultFailure.TokenRefused(
                                                        SampleCluster.GONE.tried()))
                                        .pass(3000),
                        "Your token has expired or was revoked.",
                        "Sign in again to reload."),
                picture("changes-marked", SampleWindow::change, "2 mounts need a reload"),
                small(
                        "changes-none",
                        w -> WindowAccess.popovers(w).changes.open(),
                        "No changes since"),
                picture(
                        "changes-list",
                        w -> WindowAccess.popovers(w.change()).changes.open(),
                        "runs v0.9.2, was v0.9.1"));
    }

    private static SampleWindow fail(SampleWindow window, VaultFailure why) {
        window.cluster.become(
                SampleCluster.awaited()
                        .withNodes(new Part.Unreadable<>(why))
                        .withToken(new Part.Unreadable<>(why)));
        return window;
    }
}
