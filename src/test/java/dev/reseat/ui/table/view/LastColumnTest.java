package dev.reseat.ui.table.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.ui.kit.Appearance;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.table.Stones;
import dev.reseat.ui.table.Stones.Stone;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableColumns;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The last column takes the remaining space and stays readable.
@Headless
@Tag("layout")
class LastColumnTest {
    private static RowTable<Stone> shown(int width) {
        TableModel<Stone> model = Stones.table(FakeServices.preferences());
        model.columns().resize("name", 200 - 36);
        model.columns().resize("kind", 120);
        RowTable<Stone> table = Stones.view(model, new Selection());
        model.data().show(Stones.SOME);
        Scene scene = Pictures.scene(table, Theme.LIGHT, width, 200);
        scene.snapshot(null);
        scene.snapshot(null);
        return table;
    }

    private static double last(RowTable<Stone> table) {
        return table.getVisibleLeafColumns().getLast().getWidth();
    }

    private static boolean scrolls(RowTable<Stone> table) {
        return table.lookupAll(".scroll-bar").stream()
                .filter(Node::isVisible)
                .anyMatch(n ->
                        n instanceof ScrollBar bar
                                && bar.getOrientation() == Orientation.HORIZONTAL);
    }

    @Test
    void itTakesWhatIsLeft() {
        Toolkit.run(() -> {
            RowTable<Stone> table = shown(600);
            assertTrue(last(table) > 300);
            assertFalse(scrolls(table));
        });
    }

    @Test
    void whereTooLittleIsLeftItKeepsItsWidthAndTheTableScrolls() {
        Toolkit.run(() -> {
            RowTable<Stone> table = shown(320);
            assertEquals(120, last(table), 1);
            assertTrue(scrolls(table));
        });
    }

    @Test
    void aLongTextAmongManyTakesTheRoomThatNoColumnNeeds() {
        Toolkit.run(() -> {
            List<Stone> stones = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                stones.add(new Stone("stone-" + i, "river", i));
            }
            stones.add(new Stone("a-stone-with-a-name-of-forty-letters-100", "mill", 1));
            TableModel<Stone> model = Stones.table(FakeServices.preferences());
            RowTable<Stone> table = Stones.view(model, new Selection());
            model.data().show(stones);
            Scene scene = Pictures.scene(table, Theme.LIGHT, 420, 200);
            scene.snapshot(null);
            scene.snapshot(null);
            double name = table.getVisibleLeafColumns().get(1).getWidth();
            assertTrue(name > 250, "name: " + name);
            assertFalse(scrolls(table));
        });
    }

    @Test
    void aSimpleTableStillFitsAfterAChangeOfTheTheme() {
        Toolkit.run(() -> {
            TableView<String> table = new TableView<>();
            table.getStyleClass().add("row-table");
            table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
            table.getColumns().add(TableCells.column("a", 300, TableCells.words(s -> s)));
            table.getColumns().add(TableCells.column("b", 300, TableCells.words(s -> s)));
            TableCells.growWithText(table);
            table.getItems().setAll("a", "b");
            ObjectProperty<Theme> theme = new SimpleObjectProperty<>(Theme.LIGHT);
            Scene scene = new Scene(table, 400, 200);
            new Appearance(theme, new SimpleObjectProperty<>(100), new SimpleBooleanProperty())
                    .applyTo(scene);
            scene.snapshot(null);
            theme.set(Theme.DARK);
            scene.snapshot(null);
            scene.snapshot(null);
            assertFalse(table.getColumns().stream().mapToDouble(TableColumn::getWidth).sum() > 400);
        });
    }

    @Test
    void textsThatMustStayWholeAreScrolledToAndNotCut() {
        Toolkit.run(() -> {
            String address = "vault-0, contacted at https://127.0.0.1:8200";
            TableModel<Stone> model = Stones.table(FakeServices.preferences());
            model.columns().order(List.of("kind", "name"));
            RowTable<Stone> table = Stones.view(model, new Selection());
            model.data().show(List.of(new Stone(address, "mill", 1)));
            Scene scene = Pictures.scene(table, Theme.LIGHT, 280, 200);
            scene.snapshot(null);
            scene.snapshot(null);
            assertEquals("name", TableColumns.id(table.getVisibleLeafColumns().getLast()));
            assertTrue(last(table) > 200, "room for two lines: " + last(table));
            assertTrue(scrolls(table));
        });
    }
}
