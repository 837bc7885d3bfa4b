package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Identifying texts are never cut in the smallest window: paths, addresses, versions and checksums.
@Tag("pictures")
@Headless
class UncutDetailsTest {
    /// Opens the smallest window, and shows it.
    private static SampleWindow window(int percent) {
        SampleWindow window = SampleWindow.connected();
        window.model.textPercentProperty().set(percent);
        window.shown(900, 640);
        window.laidOut();
        return window;
    }

    private static Stream<Labeled> texts(Node node) {
        return Gallery.visible(node).filter(Labeled.class::isInstance).map(Labeled.class::cast);
    }

    /// The texts in the cells of these columns, as drawn.
    private static List<String> cells(Node window, String... columns) {
        return texts(window)
                .filter(t ->
                        t instanceof TableCell<?, ?> cell
                                && !cell.isEmpty()
                                && Set.of(columns).contains(cell.getTableColumn().getText()))
                .map(UncutDetailsTest::drawn)
                .toList();
    }

    /// The skin shortens the text that it draws.
    private static String drawn(Labeled text) {
        return text.getChildrenUnmodifiable().stream()
                .flatMap(n -> n instanceof Text t ? Stream.of(t.getText()) : Stream.empty())
                .map(drawn -> drawn.replace("\n", ""))
                .findFirst()
                .orElse("");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    void theDetailsShowEveryTextWhole(int percent) {
        List<DetailsTarget> targets =
                List.of(
                        new DetailsTarget.OfMount(MountPath.auth("corp")),
                        new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso"),
                        new DetailsTarget.OfNode(
                                new NodeAddress("https://bao-4.eu.example.com:8200")));
        for (DetailsTarget target : targets) {
            List<String> cut =
                    Toolkit.on(() -> {
                        SampleWindow window = window(percent).open(target);
                        window.laidOut();
                        Node details = window.laidOut().lookup("#details");
                        assertTrue(texts(details).count() > 20, target::name);
                        return texts(details)
                                .filter(t ->
                                        !t.getText().isEmpty() && !drawn(t).equals(t.getText()))
                                .map(t -> t.getText() + " → " + drawn(t))
                                .toList();
                    });
            assertEquals(List.of(), cut, target.name());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    void theHistoryShowsEveryTextWhole(int percent) {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected(HistoryPicturesTest.realistic());
            window.model.textPercentProperty().set(percent);
            window.shown(900, 1200);
            window.go(Screen.RESULTS).laidOut();
            List<Labeled> texts =
                    texts(window.laidOut().lookup("#past-list"))
                            .filter(t -> t.getText() != null && !t.getText().isEmpty())
                            .toList();
            assertTrue(texts.stream().anyMatch(t -> t.getText().startsWith("This node (ip-10")));
            texts.forEach(t -> assertEquals(t.getText(), drawn(t)));
        });
    }

    @Test
    void theTableOfMountsShowsPathsWhole() {
        List<String> paths =
                Toolkit.on(() -> {
                    MainWindow window = window(100).go(Screen.MOUNTS).laidOut();
                    window.layout();
                    return cells(window, "Path", "Plugin");
                });
        assertTrue(paths.size() > 4, paths::toString);
        assertEquals(
                List.of(),
                paths.stream().filter(p -> p.contains("...") || p.contains("…")).toList());
    }

    @Test
    void oneLongPathDoesNotDoubleTheHeightOfAllRows() {
        Toolkit.run(() -> {
            SampleWindow window = window(100);
            TableView<?> table = (TableView<?>) window.laidOut().lookup("#mounts-table");
            double height = table.getFixedCellSize();
            Part<List<Mount>> auths = SampleCluster.full().auths();
            Mount longer = running("team-payments/europe/single-sign-on", SampleCluster.CORP_NEW);
            List<Mount> all =
                    Stream.concat(auths.known().orElseThrow().stream(), Stream.of(longer)).toList();
            window.show(SampleCluster.full().withAuths(new Part.Known<>(all, SampleCluster.READ)));
            window.laidOut();
            assertEquals(height, table.getFixedCellSize());
        });
    }

    @Test
    void resultsShowWhatRanBeforeWhole() {
        List<Mount> mounts =
                List.of(
                        running("corp", new PluginBuild("", "ab".repeat(32))),
                        running("down", new PluginBuild("", "")));
        List<String> before =
                Toolkit.on(() -> {
                    SampleWindow window = window(100);
                    window.show(
                            SampleCluster.reachable()
                                    .withAuths(new Part.Known<>(mounts, SampleCluster.READ)));
                    window.begin(mounts.stream().map(Mount::path).toList()).go(Screen.RESULTS);
                    return cells(window.laidOut(), "Before").stream().sorted().toList();
                });
        assertEquals(List.of("unversioned", "–"), before);
    }

    private static Mount running(String name, PluginBuild build) {
        return new Mount(MountPath.auth(name), "corp-sso", name, "", "v0.9.2", build, "");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    void theAddressesOfNodesDiffer(int percent) {
        List<String> addresses =
                Toolkit.on(() -> {
                    MainWindow window = window(percent).go(Screen.NODES).laidOut();
                    TableView<?> table = (TableView<?>) window.lookup(".row-table");
                    table.scrollToColumnIndex(table.getColumns().size() - 1);
                    window.layout();
                    return cells(window, "Address");
                });
        assertTrue(addresses.size() > 2, addresses::toString);
        assertEquals(addresses.stream().distinct().toList(), addresses);
    }
}
