package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.changes.ChangedSample;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("layout")
class PluginsTableWidthTest {
    private static final int BORDERS_AND_SCROLL_BAR = 12;

    /// Has *1 needs reload*, and a catalog with many builtins.
    static ClusterSnapshot cluster(String version, String longest, String status) {
        ClusterSnapshot sample =
                ChangedSample.withAuths(
                        ChangedSample.each(
                                "auth/corp/",
                                m -> ChangedSample.running(m, SampleCluster.CORP_NEW)));
        List<Plugin> rows = new ArrayList<>(sample.catalog().known().orElseThrow().plugins());
        rows.removeIf(Plugin::builtin);
        PluginBuild builtin = new PluginBuild(version, "");
        rows.add(new Plugin(PluginType.DATABASE, longest, builtin, true, "supported"));
        rows.add(new Plugin(PluginType.SECRET, "ad", builtin, true, status));
        for (int i = 0; i < 25; i++) {
            rows.add(new Plugin(PluginType.SECRET, "engine-" + i, builtin, true, "supported"));
        }
        return sample.withCatalog(Example.known(new Catalog(rows, List.of())));
    }

    /// The longest texts are those of the servers' own catalogs.
    @ParameterizedTest
    @CsvSource({
        "v2.7.2+builtin.bao, mysql-legacy-database-plugin, supported",
        "v1.21.4+builtin.vault, redis-elasticache-database-plugin, deprecated"
    })
    void fitsBesideThePanelInAWindowOfTheUsualSize(String version, String longest, String status) {
        Toolkit.start();
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            window.shown(1280, 800);
            window.laidOut();
            window.laidOut();
            window.show(cluster(version, longest, status))
                    .open(new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso"))
                    .arrange();
            window.laidOut();

            TableView<?> table = (TableView<?>) window.laidOut().lookup("#plugins-table");
            double columns =
                    table.getVisibleLeafColumns().stream()
                            .mapToDouble(TableColumn::getPrefWidth)
                            .sum();
            assertTrue(
                    columns + BORDERS_AND_SCROLL_BAR <= table.getWidth(),
                    columns + " pixels in " + table.getWidth());
        });
    }
}
