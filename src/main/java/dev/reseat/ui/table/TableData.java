package dev.reseat.ui.table;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.table.TableQuery.Content;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ChangeListener;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// Filters and sorts the rows of a table. Each change is computed in the background and replaces all rows at once. Outdated
/// requests are skipped. Needs no toolkit.
public final class TableData<R extends Row> {
    private final List<Column<R>> columns;
    private final List<Facet<R>> facets;
    private final ObservableList<R> rows = FXCollections.observableArrayList();
    private final StringProperty filter = new SimpleStringProperty("");
    private final IntegerProperty facet = new SimpleIntegerProperty(0);
    private final ObjectProperty<ColumnFilters> columnFilters =
            new SimpleObjectProperty<>(ColumnFilters.NONE);
    private final ObjectProperty<Sorting> sorting = new SimpleObjectProperty<>(Sorting.AS_GIVEN);
    private final StringProperty asked = new SimpleStringProperty("");
    private final FxValue<TableQuery.Answer<R>> answer;
    private final ReadOnlyObjectWrapper<List<Integer>> counts =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<FilterOption>> offered =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Map<String, DistinctLetters>> letters =
            new ReadOnlyObjectWrapper<>(Map.of());
    private List<R> shown = List.of();

    /// Used only in the background, by one request at a time.
    private volatile List<R> last = List.of();

    private final AtomicReference<TableQuery<R>> question;
    private final LatestOnlyWorker<AtomicReference<TableQuery<R>>> latest;

    /// @param facets at least one; the first is selected
    public TableData(List<Column<R>> columns, List<Facet<R>> facets, Threads threads) {
        this.columns = List.copyOf(columns);
        this.facets = List.copyOf(facets);
        this.question = new AtomicReference<>(asked(Content.of(List.of(), columns)));
        this.answer = new FxValue<>(question.get().answer(this.columns, this.facets), threads.fx());
        this.latest =
                new LatestOnlyWorker<>(
                        threads.background(), q -> answer.publish(answered(q.get())));
        show(answer.get());
        // not a ChangeListener, because that would compare all rows on the FX thread
        answer.property().addListener((InvalidationListener) _ -> show(answer.get()));
        ChangeListener<Object> ask = (_, _, _) -> ask(q -> asked(q.content()));
        List.of(filter, facet, columnFilters, sorting, asked).forEach(p -> p.addListener(ask));
    }

    /// Replaces the content. Callable on any thread.
    public void show(List<R> rowsNow) {
        List<R> all = List.copyOf(rowsNow);
        ask(q -> q.all().equals(all) ? q : q.about(Content.of(all, columns)));
    }

    /// Returns the previous list if its rows are equal, so that most refreshes don't touch the table. Compares in the background.
    private TableQuery.Answer<R> answered(TableQuery<R> asked) {
        TableQuery.Answer<R> now = asked.answer(columns, facets);
        if (!now.rows().equals(last)) {
            last = now.rows();
        }
        return new TableQuery.Answer<>(last, now.counts(), now.offered(), now.letters());
    }

    @SuppressWarnings("ReferenceEquality") // see above
    private void show(TableQuery.Answer<R> now) {
        if (shown != now.rows()) {
            shown = now.rows();
            rows.setAll(shown);
        }
        counts.set(now.counts());
        offered.set(now.offered());
        letters.set(now.letters());
    }

    /// Updates the request atomically, because content and filters change on different threads.
    private void ask(UnaryOperator<TableQuery<R>> change) {
        question.updateAndGet(change);
        latest.ask(question);
    }

    private TableQuery<R> asked(Content<R> content) {
        return new TableQuery<>(
                content,
                filter.get(),
                facet.get(),
                columnFilters.get(),
                sorting.get(),
                asked.get());
    }

    /// Sets the checked values of a column's filter. An empty set removes the filter.
    public void filter(String column, Set<String> words) {
        columnFilters.set(columnFilters.get().with(column, words));
    }

    /// Clears the typed text and the column filters. The facet stays.
    public void clearFilters() {
        filter.set("");
        columnFilters.set(ColumnFilters.NONE);
    }

    public boolean filtered() {
        return !filter.get().isBlank() || !columnFilters.get().isEmpty();
    }

    public ObservableList<R> rows() {
        return rows;
    }

    /// Fires after each result, once its rows are in place, even if they are the same.
    public Observable answers() {
        return answer.property();
    }

    /// Returns the number of a facet; 0 if there is no such facet.
    public int count(String facetId) {
        int place = facets.stream().map(Facet::id).toList().indexOf(facetId);
        return place < 0 ? 0 : counts.get().get(place);
    }

    /// Counts rows as the number of the first facet does, which omits those that are only details of another.
    public int counted(List<R> some) {
        return (int) some.stream().filter(facets.getFirst().counts()).count();
    }

    /// Selects a facet, or the first one if there is none with this id.
    public void showFacet(String id) {
        facet.set(Math.max(0, facets.stream().map(Facet::id).toList().indexOf(id)));
    }

    /// Clears all filters and shows the first facet.
    public void showAll() {
        clearFilters();
        facet.set(0);
    }

    /// Returns the place of an item among the shown rows; negative if none is about it.
    public int placeOf(DetailsTarget item) {
        return IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).elsewhere().isEmpty() && rows.get(i).target().equals(item))
                .findFirst()
                .orElse(-1);
    }

    /// Clears the filters if they hide an item.
    public void uncover(DetailsTarget item) {
        if (placeOf(item) < 0) {
            showAll();
        }
    }

    /// All current rows, including filtered ones.
    public List<R> all() {
        return question.get().all();
    }

    public List<Column<R>> columns() {
        return columns;
    }

    public Column<R> column(String id) {
        return columns.stream().filter(c -> c.id().equals(id)).findFirst().orElseThrow();
    }

    public List<Facet<R>> facets() {
        return facets;
    }

    /// The typed filter text; see [FilterQuery].
    public StringProperty filterProperty() {
        return filter;
    }

    public IntegerProperty facetProperty() {
        return facet;
    }

    public ObjectProperty<ColumnFilters> columnFiltersProperty() {
        return columnFilters;
    }

    public ObjectProperty<Sorting> sortingProperty() {
        return sorting;
    }

    /// Id of the column whose filter is open; empty for none.
    public StringProperty askedProperty() {
        return asked;
    }

    public ReadOnlyObjectProperty<List<FilterOption>> offeredProperty() {
        return offered.getReadOnlyProperty();
    }

    /// See [TableQuery].
    public ReadOnlyObjectProperty<Map<String, DistinctLetters>> lettersProperty() {
        return letters.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<Integer>> countsProperty() {
        return counts.getReadOnlyProperty();
    }
}
