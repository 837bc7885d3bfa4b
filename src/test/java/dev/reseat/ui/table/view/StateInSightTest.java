package dev.reseat.ui.table.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.mounts.MountRow;
import dev.reseat.ui.mounts.MountsModel;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.TableColumns;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A mount that is down doesn't look normal in a narrow table.
@Headless
@Tag("layout")
class StateInSightTest {
    private static final List<String> USUAL = List.of("path", "plugin", "running", "next", "state");
    private static final List<String> ADVANCED =
            List.of("path", "plugin", "state", "running", "next");
    private static final int NARROW = 590;

    private record Mounts(TableModel<MountRow> model, RowTable<MountRow> table) {
        static Mounts troubled(int width) {
            CurrentSnapshot snapshots = new CurrentSnapshot(Pictures.HERE);
            var model =
                    new MountsModel(snapshots, FakeServices.of(Pictures.HERE, Pictures.CLOCK))
                            .table();
            var table = new RowTable<>(model, Optional.empty(), new DetailsHistory(), snapshots);
            snapshots.publish(TroubledCluster.snapshot());
            settle(Pictures.scene(table, Theme.LIGHT, width, 200));
            return new Mounts(model, table);
        }

        List<String> drawn() {
            settle(table.getScene());
            return table.getVisibleLeafColumns().stream().map(TableColumns::id).toList();
        }

        List<String> exported() {
            return table.copiedColumns().stream().map(Column::id).toList();
        }
    }

    private static void settle(Scene scene) {
        Pictures.pulse(scene);
        Pictures.pulse(scene);
    }

    private static double rightEdge(Node node) {
        return node.localToScene(node.getLayoutBounds()).getMaxX();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pathAndStateAreInSightBesideThePanel(boolean longPaths) {
        Toolkit.run(() -> {
            Scene scene =
                    SampleWindow.staging(
                                    longPaths
                                            ? SampleCluster.stretched(3)
                                            : TroubledCluster.snapshot())
                            .shown(1100, 700);
            settle(scene);

            double edge = rightEdge(scene.lookup("#mounts-table"));
            assertTrue(rightEdge(scene.lookup("#mounts-sort-path")) <= edge);
            assertTrue(rightEdge(scene.lookup("#mounts-sort-state")) <= edge);
        });
    }

    @Test
    void nothingIsStoredAndExportsKeepTheirOrder() {
        Toolkit.run(() -> {
            Mounts narrow = Mounts.troubled(NARROW);
            Mounts wide = Mounts.troubled(800);

            assertEquals(ADVANCED, narrow.drawn());
            assertEquals(USUAL, wide.drawn());
            assertFalse(narrow.model().columns().changed());
            assertEquals(wide.exported(), narrow.exported());
        });
    }

    @Test
    void anEmptyColumnTakesNoOtherColumnsPlace() {
        Toolkit.run(() -> {
            Mounts mounts = Mounts.troubled(NARROW);
            var data = mounts.model().data();

            data.show(data.rows().stream().filter(row -> row.stateBadge() == null).toList());
            assertEquals(USUAL, mounts.drawn());
            data.show(List.of());
            assertEquals(USUAL, mounts.drawn());
        });
    }

    @Test
    void theSortingOutlastsAChangeOfPlace() {
        Toolkit.run(() -> {
            Mounts mounts = Mounts.troubled(800);
            var sorting = mounts.model().data().sortingProperty();
            sorting.set(Sorting.AS_GIVEN.only("state"));
            mounts.model().columns().resize("path", 410);

            assertEquals(ADVANCED, mounts.drawn());
            assertEquals(Sorting.AS_GIVEN.only("state"), sorting.get());
        });
    }

    @Test
    void theUsersWidthAndOrderStay() {
        Toolkit.run(() -> {
            Mounts mounts = Mounts.troubled(NARROW);

            mounts.model().columns().resize("path", 350);
            assertEquals(List.of("path", "state", "plugin", "running", "next"), mounts.drawn());
            assertEquals(350, mounts.table().getVisibleLeafColumn(0).getWidth(), 2);
            mounts.model().columns().order(List.of("plugin", "path"));
            assertEquals(List.of("plugin", "path", "running", "next", "state"), mounts.drawn());
        });
    }

    @Test
    void menuAndDragMoveAColumnFromWhereTheUserSeesIt() {
        Toolkit.run(() -> {
            Mounts byMenu = Mounts.troubled(NARROW);
            byMenu.model().columns().move("state", -1);
            Mounts byDrag = Mounts.troubled(NARROW);
            var order = new ArrayList<>(byDrag.table().getColumns());
            int state = order.stream().map(TableColumns::id).toList().indexOf("state");
            Collections.swap(order, state, state - 1);
            byDrag.table().getColumns().setAll(order);

            assertEquals(List.of("path", "state", "plugin", "running", "next"), byMenu.drawn());
            assertEquals(byMenu.drawn(), byDrag.drawn());
        });
    }
}
