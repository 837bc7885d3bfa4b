package dev.reseat.app;

import static dev.reseat.fakes.Shipped.file;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Shipped;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.PublishedPlugins;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.VaultBinary;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Takes a published plugin from its archive to *verified* by the window's buttons. Nothing is typed.
@RealServer
@RealPlugins
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class ReleaseInWindowRealTest {
    private static final List<String> ARGUMENTS = List.of("-tls-skip-verify=false", "two\nlines");

    @TempDir private Path folder;

    /// Packs a version like HashiCorp does, with the checksum list beside it.
    private Path zip(PluginFile plugin) throws Exception {
        String release = plugin.name() + "_" + plugin.version().substring(1);
        Shipped.Item zip =
                file(
                        release + "_linux_amd64.zip",
                        Shipped.zip(
                                file("LICENSE.txt", "Mozilla Public License"),
                                file(plugin.name(), Files.readAllBytes(plugin.file()))));
        file(release + "_SHA256SUMS", zip.line()).in(folder);
        return zip.in(folder);
    }

    /// Packs a version like GoReleaser can, so that only Go's build information tells it.
    private Path tarGz(PluginFile plugin) throws Exception {
        Shipped.Item program = file(plugin.name(), Files.readAllBytes(plugin.file()));
        Shipped.Item archive =
                file(
                        plugin.name() + "_Linux.tar.gz",
                        Shipped.gzip(Shipped.tar(file("README.md", "# kv"), program)));
        file("checksums.txt", archive.line()).in(folder);
        return archive.in(folder);
    }

    @Test
    void openBaoMovesUpToTheVersionInAZip() throws Exception {
        PluginFile to = PublishedPlugins.keyValue("v0.25.0");
        move(BaoBinary.standard(), PublishedPlugins.keyValue("v0.24.1"), to, zip(to));
    }

    @Test
    @RealServer(Product.VAULT)
    void vaultMovesDownToTheVersionInATarGz() throws Exception {
        PluginFile to = PublishedPlugins.keyValue("v0.24.1");
        move(VaultBinary.standard(), PublishedPlugins.keyValue("v0.25.0"), to, tarGz(to));
    }

    /// An administrator's own way to name the files, which no release has.
    private static String command(PluginFile plugin) {
        return "kv-" + plugin.version().substring(1) + "-corp";
    }

    private void move(ServerBinary binary, PluginFile from, PluginFile to, Path archive)
            throws Exception {
        Path installed = Files.copy(from.file(), folder.resolve(command(from)));
        PluginFile present = new PluginFile(from.type(), from.name(), from.version(), installed);
        Toolkit.start();
        try (DevServer server = DevServer.start("release-to-" + to.version(), binary);
                ProgramWindow program = ProgramWindow.show(folder)) {
            present.installInto(server.node().pluginDirectory());
            String entry = "sys/plugins/catalog/secret/" + from.name();
            server.api()
                    .post(
                            entry,
                            Map.of(
                                    "version",
                                    from.version(),
                                    "sha256",
                                    from.sha256(),
                                    "command",
                                    command(from),
                                    "args",
                                    ARGUMENTS))
                    .ok();
            server.setUp().mount("published", present);
            server.api().put("published/greeting", Map.of("word", "hello")).ok();
            Path plugins = server.node().pluginDirectory();
            App app = program.app();
            Window window = program.window();
            TourStage stage =
                    new TourStage(window.stage(), Platform::runLater, app.model(), folder);
            stage.run(() -> {
                window.scene()
                        .addEventFilter(
                                FileQuestion.ASKED,
                                q -> {
                                    q.answer(
                                            q.asked().saves()
                                                    ? plugins.resolve(q.asked().proposed())
                                                    : archive,
                                            0);
                                    q.consume();
                                });
                app.model().connect().form().address().set(server.node().address().toString());
                app.model().connect().form().secret().set(server.rootToken());
                app.model().connect().environmentProperty().set(Environment.LOCAL);
                app.model().connect().signIn();
            });
            stage.await("the cluster is read", () -> OpenProgram.hasRead(app.model()));

            stage.run(() -> app.model().selection().set(List.of(MountPath.secret("published"))));
            stage.press("reload-version-new");
            stage.press("version-choose");
            stage.press("version-save");
            stage.await("the program is saved", () -> said(window).contains("Saved as"));
            String card = Toolkit.on(() -> said(window));
            assertTrue(
                    card.contains("Linux, ") && card.contains("The archive matches its sum"), card);
            assertEquals(-1, Files.mismatch(to.file(), plugins.resolve(command(to))));
            stage.press("version-register");
            stage.await(
                    "the plan moves to it",
                    () ->
                            app.reload().stateProperty().get() instanceof ReloadState.Planning p
                                    && to.version().equals(p.plan().choice().version())
                                    && OpenProgram.hasRead(app.model()));
            confirmUntilVerdict(app, stage, window);

            Verdict verdict =
                    app.reload().shownProperty().get().orElseThrow().run().verdict().orElseThrow();
            assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::sentence);
            assertEquals(
                    to.sha256(),
                    server.api()
                            .get("sys/mounts/published")
                            .ok()
                            .data()
                            .path("running_sha256")
                            .asString());
            List<String> registered = new ArrayList<>();
            server.api()
                    .get(entry + "?version=" + to.version())
                    .ok()
                    .data()
                    .path("args")
                    .forEach(a -> registered.add(a.asString()));
            assertEquals(ARGUMENTS, registered);
            assertEquals(
                    "hello",
                    server.api().get("published/greeting").ok().data().path("word").asString());
        }
    }

    /// Readings after the registration can outdate the confirmation. The user then reviews the newer plan.
    private static void confirmUntilVerdict(App app, TourStage stage, Window window)
            throws Exception {
        var state = app.reload().stateProperty();
        String send = "#reload-confirm-send";
        while (!Toolkit.on(() -> state.get() instanceof ReloadState.Ended)) {
            stage.run(app.reload()::cancel);
            stage.press("reload-review");
            stage.await("the confirmation", () -> window.scene().lookup(send) != null);
            stage.run(() -> ((ButtonBase) window.scene().lookup(send)).fire());
            stage.await(
                    "the verdict, or a newer plan",
                    () ->
                            state.get() instanceof ReloadState.Ended
                                    || (state.get() instanceof ReloadState.Confirming c
                                            && c.newer().isPresent()));
        }
    }

    private static String said(Window window) {
        Node card = window.scene().lookup("#version-release");
        return card == null ? "" : String.valueOf(card.getAccessibleText());
    }
}
