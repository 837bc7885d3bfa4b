package dev.reseat.ui.table.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.Sorted;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.Stones;
import dev.reseat.ui.table.Stones.Stone;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.TableRow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Texts of the visible rows after the data was replaced.
@Headless
class RowTableTest {
    private static final int MANY = 500;

    private final TableModel<Stone> model = Stones.table(FakeServices.preferences());
    private final TableData<Stone> listing = model.data();
    private final Selection selection = new Selection();

    @SuppressWarnings("NullAway.Init")
    private RowTable<Stone> table;

    @BeforeEach
    void open() {
        table = Stones.view(model, selection);
    }

    private static List<Stone> stones(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Stone("stone-%03d".formatted(i), i % 2 == 0 ? "even" : "odd", i))
                .toList();
    }

    private Scene shown() {
        listing.show(stones(MANY));
        Scene scene = Pictures.scene(table, Theme.LIGHT, 400, 300);
        laidOut(scene);
        return scene;
    }

    private static void laidOut(Scene scene) {
        scene.snapshot(null);
    }

    private static List<TableRow<?>> rows(Scene scene) {
        List<TableRow<?>> rows = new ArrayList<>();
        for (Node node : scene.getRoot().lookupAll(".table-row-cell")) {
            if (node instanceof TableRow<?> row && row.isVisible()) {
                rows.add(row);
            }
        }
        rows.sort((a, b) -> Integer.compare(a.getIndex(), b.getIndex()));
        return rows;
    }

    /// Returns the visible text of a row.
    private static String said(TableRow<?> row) {
        StringBuilder all = new StringBuilder();
        for (Node node : row.lookupAll(".table-cell")) {
            Labeled cell = (Labeled) node;
            all.append(cell.getText() == null ? "" : cell.getText());
            if (cell.getGraphic() instanceof Labeled badge) {
                all.append(" ").append(badge.getText());
            }
            if (cell.getStyleClass().contains("tone-attention")) {
                all.append("!");
            }
        }
        return all.toString();
    }

    private static String meant(Stone s) {
        return s.name()
                + s.tone().map(_ -> "!").orElse("")
                + s.badge().map(m -> " " + m.word()).orElse("");
    }

    private void assertRowsSayWhatTheyAre(Scene scene) {
        laidOut(scene);
        List<TableRow<?>> rows = rows(scene);
        assertTrue(rows.size() > 5, "the table is filled to its end");
        for (TableRow<?> row : rows) {
            boolean there = row.getIndex() < listing.rows().size();
            String meant = there ? meant(listing.rows().get(row.getIndex())) : "";
            assertEquals(meant, said(row));
            assertEquals(
                    !there,
                    row.getPseudoClassStates().contains(PseudoClass.getPseudoClass("empty")));
        }
    }

    @Test
    void theySayWhatTheyAreWhicheverRowsCome() {
        Toolkit.run(() -> {
            Scene scene = shown();
            assertRowsSayWhatTheyAre(scene);
            for (String typed : List.of("stone-1", "stone-12", "odd", "even", "stone-499", "")) {
                listing.filterProperty().set(typed);
                assertRowsSayWhatTheyAre(scene);
            }
            Sorted.by(listing, "name");
            Sorted.by(listing, "name");
            assertRowsSayWhatTheyAre(scene);
            listing.show(stones(3));
            assertRowsSayWhatTheyAre(scene);
            listing.show(
                    stones(3).stream()
                            .map(s -> new Stone(s.name(), "odd", s.weight() + 1))
                            .toList());
            assertRowsSayWhatTheyAre(scene);
            listing.show(stones(MANY));
            assertRowsSayWhatTheyAre(scene);
        });
    }

    @Test
    @Tag("layout")
    void aRefreshKeepsTheScrolledPlaceAndTheSelectedRow() {
        Toolkit.run(() -> {
            Scene scene = shown();
            table.scrollTo(200);
            laidOut(scene);
            int top = rows(scene).getFirst().getIndex();
            assertTrue(top > 100, () -> "scrolled to " + top);
            table.getSelectionModel().clearAndSelect(205);
            listing.show(stones(MANY));
            laidOut(scene);
            assertEquals(top, rows(scene).getFirst().getIndex());
            listing.show(stones(MANY + 3).subList(1, MANY + 3));
            laidOut(scene);
            assertEquals(top, rows(scene).getFirst().getIndex());
            assertEquals(List.of(204), table.getSelectionModel().getSelectedIndices());
            assertRowsSayWhatTheyAre(scene);
        });
    }

    @Test
    void whatIsSelectedIsCopiedEvenIfOtherRowsAreChecked() {
        listing.show(stones(3));
        selection.set(List.of(MountPath.secret("stone-000")));
        assertEquals(List.of("stone-000"), copied());
        table.getSelectionModel().select(2);
        assertEquals(List.of("stone-002"), copied());
    }

    @Test
    @Tag("layout")
    void aShortenedTextIsWholeInItsTooltip() {
        Toolkit.run(() -> {
            String path = "payments/".repeat(40);
            listing.show(List.of(new Stone(path, "", 1), new Stone("short", "", 1)));
            Scene scene = Pictures.scene(table, Theme.LIGHT, 400, 300);
            laidOut(scene);
            laidOut(scene);
            assertEquals(List.of(path, ""), rows(scene).stream().limit(2).map(this::hint).toList());
        });
    }

    private String hint(TableRow<?> row) {
        Labeled cell = (Labeled) row.lookup(".cell-code");
        Events.mouse(cell, MouseEvent.MOUSE_MOVED, 5, 5, MouseButton.NONE, false, false);
        return cell.getTooltip() == null ? "" : cell.getTooltip().getText();
    }

    /// A right click opens the menu.
    @Test
    void onlyTheFirstMouseButtonChecksARow() {
        Toolkit.run(() -> {
            Scene scene = shown();
            Node tick = rows(scene).getFirst().lookup(".cell-tick");
            press(tick, MouseButton.SECONDARY);
            assertEquals(Set.of(), selection.mounts());
            press(tick, MouseButton.PRIMARY);
            assertEquals(Set.of(MountPath.secret("stone-000")), selection.mounts());
        });
    }

    private static void press(Node node, MouseButton button) {
        Events.mouse(node, MouseEvent.MOUSE_PRESSED, 5, 5, button, false, false);
    }

    @Test
    void fromADisappearedRowTheKeysGoOnWhereItWasLast() {
        Toolkit.run(() -> {
            shown();
            table.getSelectionModel().clearAndSelect(9);
            listing.show(stones(MANY).subList(5, MANY));
            assertEquals(List.of(4), table.getSelectionModel().getSelectedIndices());
            listing.show(stones(MANY).subList(10, MANY));
            Events.press(table, KeyCode.DOWN);
            assertEquals(List.of(4), table.getSelectionModel().getSelectedIndices());
        });
    }

    @Test
    void theSortingSurvivesEveryStart() {
        Toolkit.run(() -> {
            var stored = FakeServices.preferences();
            Sorting sorting = Sorting.AS_GIVEN.only("weight").only("weight").also("name");
            Stones.table(stored).data().sortingProperty().set(sorting);

            TableModel<Stone> next = Stones.table(stored);
            RowTable<Stone> view = Stones.view(next, selection);
            laidOut(Pictures.scene(view, Theme.LIGHT, 400, 300));
            next.columns().move("name", 1);

            assertEquals("Mühlstein", view.getItems().getFirst().name());
            assertEquals(2, view.getSortOrder().size());
            assertEquals(sorting, Stones.table(stored).data().sortingProperty().get());

            view.getSortOrder().clear();
            assertEquals(Sorting.AS_GIVEN, Stones.table(stored).data().sortingProperty().get());
        });
    }

    /// The keyboard doesn't reach the headers.
    @Test
    void theColumnsMenuSortsByEachColumnThatIsOffered() {
        model.columns().offer("kind", false);
        Menu sort = (Menu) new ColumnMenus(model, (_, _) -> {}).byColumn(table).getFirst();
        assertEquals(2, sort.getItems().size());
        sort.getItems().getLast().fire();
        assertEquals(Sorting.AS_GIVEN.only("weight"), listing.sortingProperty().get());
    }

    private List<String> copied() {
        return table.rowsToCopy().stream().map(Stone::name).toList();
    }
}
