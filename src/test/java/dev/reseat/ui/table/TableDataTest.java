package dev.reseat.ui.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.Sorted;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.table.Stones.Stone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import org.junit.jupiter.api.Test;

class TableDataTest {
    private static Stone fruit(String name, int weight) {
        return new Stone(name, "", weight);
    }

    private static final List<Stone> FRUITS =
            List.of(
                    fruit("Pear", 9),
                    fruit("Red apple", 120),
                    fruit("Apple", 80),
                    fruit("Fig", 30));

    private static TableData<Stone> listing(Threads threads) {
        return new TableData<>(
                List.of(
                        Column.words("name", "plugins.name", 9, Stone::name),
                        Column.words("weight", "plugins.mounts", 9, (Stone f) -> f.weight() + "")
                                .ordered(Stone::weight, Comparator.<Integer>naturalOrder())
                                .filtered()),
                List.of(
                        new Facet<>("all", "All", _ -> true),
                        new Facet<>("heavy", "Heavy", f -> f.weight() > 50)),
                threads);
    }

    private static TableData<Stone> filled() {
        TableData<Stone> listing = listing(Stones.HERE);
        listing.show(FRUITS);
        return listing;
    }

    private static List<String> names(TableData<Stone> listing) {
        return listing.rows().stream().map(Stone::name).toList();
    }

    @Test
    void everyWordOfTheFilterMustOccurInWhateverCase() {
        TableData<Stone> listing = filled();
        listing.filterProperty().set(" APPLE  re ");
        assertEquals(List.of("Red apple"), names(listing));
    }

    @Test
    void facetAndFilterHoldTogetherAndCountsIgnoreTheFilter() {
        TableData<Stone> listing = filled();
        listing.facetProperty().set(1);
        listing.filterProperty().set("red");
        assertEquals(List.of("Red apple"), names(listing));
        assertEquals(List.of(4, 2), listing.countsProperty().get());
    }

    @Test
    void sortingGoesUpThenDownThenBackToTheGivenOrder() {
        TableData<Stone> listing = filled();
        assertEquals(List.of("Pear", "Red apple", "Apple", "Fig"), names(listing));
        Sorted.by(listing, "weight");
        assertEquals(List.of("Pear", "Fig", "Apple", "Red apple"), names(listing));
        Sorted.by(listing, "weight");
        assertEquals(List.of("Red apple", "Apple", "Fig", "Pear"), names(listing));
        Sorted.by(listing, "weight");
        assertEquals(List.of("Pear", "Red apple", "Apple", "Fig"), names(listing));
    }

    @Test
    void nothingIsSortedOrFilteredOnTheWindowsThread() {
        QueuedTasks fx = new QueuedTasks();
        QueuedTasks background = new QueuedTasks();
        AtomicInteger compared = new AtomicInteger();
        Comparator<String> counting =
                (a, b) -> {
                    compared.incrementAndGet();
                    return a.compareTo(b);
                };
        TableData<Stone> listing =
                new TableData<>(
                        List.of(
                                Column.words("name", "plugins.name", 9, Stone::name)
                                        .ordered(Stone::name, counting)),
                        List.of(new Facet<>("all", "All", _ -> true)),
                        new Threads(fx, background));
        int many = 100_000;
        listing.show(
                IntStream.range(0, many).mapToObj(i -> fruit("f" + (many - i) % 977, i)).toList());
        Sorted.by(listing, "name");
        listing.filterProperty().set("f9");
        assertEquals(0, compared.get(), "asking must not work");
        background.runAll();
        int worked = compared.get();
        fx.runAll();
        assertTrue(worked > 0);
        assertEquals(worked, compared.get(), "showing must not work");
        // one sort of the filtered rows takes n log n comparisons; outdated requests take none
        assertTrue(
                worked < listing.rows().size() * 20,
                () -> worked + " comparisons for " + listing.rows().size());
    }

    @Test
    void anOvertakenQuestionIsNeverShown() {
        QueuedTasks fx = new QueuedTasks();
        QueuedTasks background = new QueuedTasks();
        TableData<Stone> listing = listing(new Threads(fx, background));
        listing.show(FRUITS);
        background.runAll();
        listing.filterProperty().set("pear");
        background.runAll();
        listing.filterProperty().set("fig");
        background.runAll();
        List<List<String>> shown = new ArrayList<>();
        listing.rows().addListener((ListChangeListener<Stone>) _ -> shown.add(names(listing)));
        fx.runAll();
        assertEquals(List.of(List.of("Fig")), shown);
    }

    @Test
    void aSwapIsOneChangeThatNamesWhatWasThere() {
        TableData<Stone> listing = filled();
        List<String> changes = new ArrayList<>();
        listing.rows()
                .addListener(
                        (ListChangeListener<Stone>)
                                c -> {
                                    while (c.next()) {
                                        changes.add(c.getRemovedSize() + " -> " + c.getAddedSize());
                                    }
                                });
        listing.filterProperty().set("apple");
        assertEquals(List.of("4 -> 2"), changes);
    }

    @Test
    void contentThatSaysTheSameLeavesTheRowsAlone() {
        TableData<Stone> listing = filled();
        List<String> changes = new ArrayList<>();
        listing.rows().addListener((ListChangeListener<Stone>) _ -> changes.add("changed"));
        listing.show(FRUITS.stream().map(f -> fruit(f.name(), f.weight())).toList());
        assertEquals(List.of(), changes);
        listing.show(FRUITS.subList(0, 3));
        assertEquals(List.of("changed"), changes);
    }

    @Test
    void eachAnswerIsToldOnceItsRowsAreThereEvenIfThereAreNoneAgain() {
        TableData<Stone> listing = filled();
        List<String> reported = new ArrayList<>();
        listing.answers()
                .addListener(_ -> reported.add(listing.filterProperty().get() + names(listing)));
        listing.filterProperty().set("fig");
        listing.filterProperty().set("figs");
        listing.filterProperty().set("figs?");
        assertEquals(List.of("fig[Fig]", "figs[]", "figs?[]"), reported);
    }

    @Test
    void aSecondColumnDecidesWhereTheFirstFindsNoDifference() {
        TableData<Stone> listing = listing(Stones.HERE);
        listing.show(
                List.of(fruit("Pear", 2), fruit("Fig", 1), fruit("Apple", 2), fruit("Plum", 1)));
        Sorted.by(listing, "weight");
        Sorted.by(listing, "weight");
        listing.sortingProperty().set(listing.sortingProperty().get().also("name"));
        assertEquals(List.of("Apple", "Pear", "Fig", "Plum"), names(listing));
        listing.sortingProperty().set(listing.sortingProperty().get().also("name"));
        assertEquals(List.of("Pear", "Apple", "Plum", "Fig"), names(listing));
    }

    @Test
    void rowsThatAreEqualInTheOrderStayAsGivenBothWays() {
        TableData<Stone> listing = listing(Stones.HERE);
        listing.show(List.of(fruit("B", 1), fruit("C", 0), fruit("A", 1)));
        Sorted.by(listing, "weight");
        assertEquals(List.of("C", "B", "A"), names(listing));
        Sorted.by(listing, "weight");
        assertEquals(List.of("B", "A", "C"), names(listing));
    }

    @Test
    void onlyTickedWordsAreShownAndFiltersOfSeveralColumnsHoldTogether() {
        TableData<Stone> listing = filled();
        listing.columnFiltersProperty().set(ColumnFilters.NONE.with("weight", Set.of("9", "120")));
        assertEquals(List.of("Pear", "Red apple"), names(listing));
        listing.filterProperty().set("apple");
        assertEquals(List.of("Red apple"), names(listing));
        listing.clearFilters();
        assertEquals(4, names(listing).size());
        assertFalse(listing.filtered());
    }

    @Test
    void anOpenFilterCountsWhatEachWordWouldShowWithTheOtherFiltersAsTheyAre() {
        TableData<Stone> listing = filled();
        listing.filterProperty().set("apple");
        listing.columnFiltersProperty().set(ColumnFilters.NONE.with("weight", Set.of("80", "x")));
        listing.askedProperty().set("weight");
        assertEquals(
                List.of(
                        new FilterOption("120", 1, false),
                        new FilterOption("30", 0, false),
                        new FilterOption("80", 1, true),
                        new FilterOption("9", 0, false),
                        new FilterOption("x", 0, true)),
                listing.offeredProperty().get());
        assertEquals(List.of("Apple"), names(listing));
        listing.askedProperty().set("");
        assertEquals(List.of(), listing.offeredProperty().get());
    }

    @Test
    void aColumnsNameWithAColonLooksIntoThatColumnAlone() {
        Map<String, List<String>> cases = new LinkedHashMap<>();
        cases.put("weight:0", List.of("Red apple", "Apple", "Fig"));
        cases.put("Mounts:0 name:apple", List.of("Red apple", "Apple"));
        cases.put("-weight:0", List.of("Pear"));
        cases.put("name:\"red a\"", List.of("Red apple"));
        cases.put("\"d ap\"", List.of("Red apple"));
        cases.put("weight:", List.of("Pear", "Red apple", "Apple", "Fig"));
        cases.put("\"", List.of("Pear", "Red apple", "Apple", "Fig"));
        cases.put("nothing:0", List.of());
        cases.put("-apple", List.of());
        TableData<Stone> listing = filled();
        cases.forEach((typed, expected) -> {
            listing.filterProperty().set(typed);
            assertEquals(expected, names(listing), typed);
        });
    }

    @Test
    void whatAPersonWantsAndWhatComesFromElsewhereNeverPutEachOtherBack() {
        QueuedTasks fx = new QueuedTasks();
        QueuedTasks background = new QueuedTasks();
        TableData<Stone> listing = listing(new Threads(fx, background));
        listing.show(FRUITS);
        listing.filterProperty().set("apple");
        listing.show(List.of(fruit("Apple tart", 400), fruit("Pear", 9)));
        Sorted.by(listing, "weight");
        List.of(background, fx).forEach(QueuedTasks::runAll);
        assertEquals(List.of("Apple tart"), names(listing));
    }
}
