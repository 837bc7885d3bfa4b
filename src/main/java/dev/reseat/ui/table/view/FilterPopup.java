package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.FilterOption;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.text.Messages;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The filter popup of a column: a search field and a list of values with check boxes. Changes apply at once. Down moves from the
/// search to the list, Space and Enter check a value, Escape closes.
final class FilterPopup {
    private final String screen;
    private final TableData<?> data;
    private final PopupCard card;
    private final Label title = PanelWidgets.section("");
    private final TextField search = SteadyCaret.in(new TextField());
    private final ListView<FilterOption> list = new ListView<>();

    /// @param left runs after closing
    FilterPopup(String screen, TableData<?> data, Runnable left) {
        this.screen = screen;
        this.data = data;
        search.setId(screen + "-filter-search");
        search.setPromptText(Messages.text("table.filter.search"));
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::pressedInSearch);
        list.setId(screen + "-filter-lines");
        list.getStyleClass().add("filter-lines");
        list.setAccessibleText(Messages.text("table.filter.lines"));
        list.setPlaceholder(new Label(Messages.text("table.noMatch")));
        list.setCellFactory(_ -> {
            LineCell<FilterOption> cell =
                    new LineCell<>(FilterPopup::line, FilterPopup::accessibleText, this::toggle);
            cell.setAccessibleRole(AccessibleRole.CHECK_BOX);
            return cell;
        });
        list.addEventFilter(KeyEvent.KEY_PRESSED, this::pressedInList);
        search.textProperty().addListener((_, _, _) -> fill());
        data.offeredProperty().addListener((_, _, _) -> fill());
        HBox buttons =
                PanelWidgets.row(
                        "filter-buttons",
                        button("all", Messages.text("table.filter.all"), this::checkFound),
                        button("none", Messages.text("table.filter.none"), () -> check(Set.of())),
                        button("close", Messages.text("table.filter.close"), this::close));
        card =
                new PopupCard(
                        PanelWidgets.column("filter-popup", title, search, list, buttons),
                        () -> {
                            data.askedProperty().set("");
                            left.run();
                        });
    }

    private Button button(String id, String text, Runnable action) {
        return PanelWidgets.button(screen + "-filter-" + id, text, action);
    }

    void open(String column, Node at) {
        title.setText(Messages.text("table.filter.by", data.column(column).title()));
        search.clear();
        data.askedProperty().set(column);
        card.show(at);
        search.requestFocus();
    }

    private void close() {
        card.hide();
    }

    private void fill() {
        int place = list.getSelectionModel().getSelectedIndex();
        String wanted = search.getText().strip().toLowerCase(Locale.ROOT);
        list.getItems()
                .setAll(
                        data.offeredProperty().get().stream()
                                .filter(o -> o.word().toLowerCase(Locale.ROOT).contains(wanted))
                                .toList());
        list.getSelectionModel().select(Math.min(place, list.getItems().size() - 1));
    }

    private void pressedInSearch(KeyEvent e) {
        if (e.getCode() == KeyCode.DOWN) {
            list.requestFocus();
            list.getSelectionModel().selectFirst();
            e.consume();
        } else if (e.getCode() == KeyCode.ENTER) {
            checkFound();
            e.consume();
        }
    }

    private void pressedInList(KeyEvent e) {
        FilterOption line = list.getSelectionModel().getSelectedItem();
        if ((e.getCode() == KeyCode.SPACE || e.getCode() == KeyCode.ENTER) && line != null) {
            toggle(line);
            e.consume();
        } else if (e.getCode() == KeyCode.UP && list.getSelectionModel().getSelectedIndex() <= 0) {
            search.requestFocus();
            e.consume();
        }
    }

    private Set<String> checked() {
        return new TreeSet<>(data.columnFiltersProperty().get().of(data.askedProperty().get()));
    }

    private void check(Set<String> words) {
        data.filter(data.askedProperty().get(), words);
    }

    private void toggle(FilterOption line) {
        Set<String> words = checked();
        if (!words.remove(line.word())) {
            words.add(line.word());
        }
        check(words);
    }

    /// Also checks all values that match the search.
    private void checkFound() {
        Set<String> words = checked();
        list.getItems().forEach(o -> words.add(o.word()));
        check(words);
    }

    private static Node line(FilterOption offered) {
        Label word = new Label(ColumnFilters.said(offered.word()));
        if (offered.count() == 0 && !offered.checked()) {
            word.getStyleClass().add("subtle");
        }
        Label count =
                PanelWidgets.label(Messages.text("table.filter.count", offered.count()), "subtle");
        count.setMinWidth(Region.USE_PREF_SIZE);
        Node box = TableCells.checkBox(offered.checked());
        return PanelWidgets.row("filter-line", box, word, PanelWidgets.space(), count);
    }

    private static String accessibleText(FilterOption offered) {
        return Messages.text(
                offered.checked() ? "table.filter.line.on" : "table.filter.line.off",
                ColumnFilters.said(offered.word()),
                offered.count());
    }
}
