package dev.reseat.ui.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.Sorted;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.table.Stones.Stone;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableModelTest {
    private final Preferences remembered = FakeServices.preferences();
    private final TableModel<Stone> table = Stones.table(remembered);

    private static List<String> columns(TableModel<?> of) {
        return of.columns().columnsProperty().get().stream()
                .map(c -> c.id() + " " + Math.round(c.width()) + (c.shown() ? "" : " hidden"))
                .toList();
    }

    private static List<String> names(TableModel<Stone> of) {
        return of.data().rows().stream().map(Stone::name).toList();
    }

    @Test
    void columnsAndOrderAreAsBeforeInTheNextSession() {
        table.columns().resize("kind", 222);
        table.columns().move("kind", -1);
        table.columns().show("weight", true);
        table.columns().show("name", false);
        Sorted.by(table.data(), "weight");
        Sorted.by(table.data(), "weight");
        TableModel<Stone> next = Stones.table(remembered);
        assertEquals(List.of("kind 222", "name 100 hidden", "weight 60"), columns(next));
        assertEquals(List.of("Mühlstein", "Kiesel", "=1+1"), names(next));
    }

    @Test
    void filtersAreNotRememberedSoThatNothingIsHiddenByYesterday() {
        table.data().filterProperty().set("river");
        table.data().columnFiltersProperty().set(ColumnFilters.NONE.with("kind", Set.of("river")));
        Sorted.by(table.data(), "name");
        assertEquals(3, names(Stones.table(remembered)).size());
    }

    @Test
    void resetPutsColumnsAndOrderBackForTheNextSessionToo() {
        table.columns().resize("kind", 222);
        Sorted.by(table.data(), "name");
        table.reset();
        assertEquals(List.of("name 100", "kind 80", "weight 60 hidden"), columns(table));
        assertEquals(names(Stones.table(remembered)), names(table));
        assertEquals(columns(Stones.table(remembered)), columns(table));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "garbage",
                "views 3\n     name,10,shown",
                "views 1\n     name,NaN,shown;kind,1,shown",
                "views 1\n     name,10",
                "views 1\nshort",
                "views 1\n    name,up %zz",
                "views 1\n     name,-5,shown"
            })
    void aLookOfAnotherVersionOrGarbageIsAsGoodAsNone(String look) {
        remembered.keep("stones table", look);
        remembered.keep("stones views", look);
        TableModel<Stone> next = Stones.table(remembered);
        assertEquals(List.of("name 100", "kind 80", "weight 60 hidden"), columns(next));
        assertEquals(List.of(), next.views().savedProperty().get());
    }

    @Test
    void aColumnThatIsNoLongerThereIsPassedOverAndANewOneComesLast() {
        remembered.keep(
                "stones table", "views 1\n    gone,up;name,down gone,50,shown;kind,70,shown");
        TableModel<Stone> next = Stones.table(remembered);
        assertEquals(List.of("kind 70", "name 100", "weight 60 hidden"), columns(next));
        assertEquals(
                List.of(new Sorting.By("name", true)), next.data().sortingProperty().get().by());
    }

    @Test
    void theLastColumnThatIsShownCannotBeHidden() {
        table.columns().show("name", false);
        table.columns().show("kind", false);
        assertEquals(List.of("name 100 hidden", "kind 80", "weight 60 hidden"), columns(table));
    }

    @Test
    void aColumnMovesAmongThoseThatAreShown() {
        table.columns().order(List.of("name", "weight", "kind"));
        table.columns().move("name", 1);
        assertEquals(List.of("kind 80", "name 100", "weight 60 hidden"), columns(table));
        table.columns().move("name", 1);
        assertEquals(List.of("kind 80", "name 100", "weight 60 hidden"), columns(table));
    }

    @Test
    void aViewBringsBackFiltersColumnsAndOrderAlsoInTheNextSession() {
        table.data().filterProperty().set(" \"ü; ,=\" ");
        table.data()
                .columnFiltersProperty()
                .set(ColumnFilters.NONE.with("kind", Set.of("mill", "", "a b,c;d")));
        table.data().facetProperty().set(1);
        Sorted.by(table.data(), "weight");
        table.columns().resize("kind", 222);
        table.save(" Heavy ones ");
        table.data().clearFilters();
        table.data().facetProperty().set(0);
        table.reset();

        TableModel<Stone> next = Stones.table(remembered);
        View view = next.views().savedProperty().get().getFirst();
        assertEquals("Heavy ones", view.name());
        assertFalse(next.matches(view));
        next.choose(view);
        assertTrue(next.matches(view));
        assertEquals("\"ü; ,=\"", next.data().filterProperty().get());
        assertEquals(
                Set.of("mill", "", "a b,c;d"),
                next.data().columnFiltersProperty().get().of("kind"));
        assertEquals(1, next.data().facetProperty().get());
        assertEquals(List.of("name 100", "kind 222", "weight 60 hidden"), columns(next));
    }

    @Test
    void aViewThatComesWithTheProgramFiltersAndLeavesColumnsAndOrder() {
        Sorted.by(table.data(), "name");
        table.columns().resize("kind", 222);
        table.data().filterProperty().set("river");
        View milled = table.views().builtIn().getFirst();
        table.choose(milled);
        assertEquals(List.of("Mühlstein"), names(table));
        assertEquals(List.of("name 100", "kind 222", "weight 60 hidden"), columns(table));
        assertEquals("name", table.data().sortingProperty().get().by().getFirst().column());
        assertTrue(table.matches(milled));
        table.data().filterProperty().set("x");
        assertFalse(table.matches(milled));
    }

    @Test
    void namesOfViewsAreUniqueWhateverTheirCapitals() {
        table.save("One");
        table.save("Two");
        table.data().filterProperty().set("kiesel");
        table.save("ONE");
        List<View> saved = table.views().savedProperty().get();
        assertEquals(List.of("ONE", "Two"), saved.stream().map(View::name).toList());
        assertEquals("kiesel", saved.getFirst().typed());
        table.views().rename(saved.get(1), "one");
        table.views().rename(saved.get(1), "  ");
        assertEquals(saved, table.views().savedProperty().get());
        table.views().rename(saved.get(1), "two ");
        table.views().delete(saved.getFirst());
        assertEquals(
                List.of("two"),
                table.views().savedProperty().get().stream().map(View::name).toList());
        table.save("  ");
        assertEquals(1, table.views().savedProperty().get().size());
    }

    @Test
    void aViewWithAFilterOfAColumnThatIsGoneStillOpens() {
        table.choose(View.of("Old", "gone", ColumnFilters.NONE.with("gone", Set.of("x"))));
        assertEquals(3, names(table).size());
        assertEquals(0, table.data().facetProperty().get());
    }
}
