package dev.reseat.ui.table;

import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.LineBreaks;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// Creates table cells.
public final class TableCells {
    private static final PseudoClass ON = PseudoClass.getPseudoClass("on");
    private static final PseudoClass OFF_LIMITS = PseudoClass.getPseudoClass("off-limits");

    private TableCells() {}

    /// Creates a column that can be neither sorted nor moved. Each cell gets the whole row.
    public static <R> TableColumn<R, R> column(
            String title, double width, Supplier<TableCell<R, R>> cells) {
        TableColumn<R, R> column = new TableColumn<>(title);
        column.setCellValueFactory(f -> new ReadOnlyObjectWrapper<>(f.getValue()));
        column.setCellFactory(_ -> cells.get());
        column.setSortable(false);
        column.setReorderable(false);
        column.setPrefWidth(width);
        return column;
    }

    /// Lets the columns grow with the rows, whose height follows the text size. What no longer fits is scrolled to.
    public static void growWithText(TableView<?> table) {
        List<? extends TableColumn<?, ?>> columns = List.copyOf(table.getColumns());
        List<Double> widths = columns.stream().map(TableColumn::getPrefWidth).toList();
        var usual = table.getColumnResizePolicy();
        table.fixedCellSizeProperty()
                .addListener((_, _, height) -> {
                    double scale = height.doubleValue() / TableColumns.rowHeight(table);
                    // a theme change clears the height for a moment, which would spoil the widths
                    if (scale < 0
                            || columns.getFirst().getPrefWidth() == widths.getFirst() * scale) {
                        return;
                    }
                    table.setColumnResizePolicy(
                            scale > 1.05 ? TableView.UNCONSTRAINED_RESIZE_POLICY : usual);
                    for (int c = 0; c < widths.size(); c++) {
                        columns.get(c).setPrefWidth(widths.get(c) * scale);
                    }
                });
    }

    /// Gives each row room for two lines.
    public static void makeTall(TableView<?> table) {
        table.pseudoClassStateChanged(TableColumns.TALL, true);
    }

    /// Breaks a path into two lines, after a separator if possible. Leaves out the middle of one that needs more.
    ///
    /// @param letters that fit into a line
    public static String twoLines(String path, int letters) {
        List<String> lines = LineBreaks.of(path, _ -> letters);
        if (lines.size() <= 2) {
            return String.join("\n", lines);
        }
        String cut = DistinctLetters.cut(path, 2 * letters);
        int end = Math.min(letters, cut.length());
        return cut.substring(0, end) + "\n" + cut.substring(end);
    }

    /// Text in the regular font.
    public static <R> Supplier<TableCell<R, R>> words(Function<R, String> text) {
        return () -> new TextCell<>(text, _ -> Optional.empty(), "cell-words");
    }

    /// Like [#words(Function)], with the whole text in the tooltip.
    public static <R> Supplier<TableCell<R, R>> shortened(
            Function<R, String> text, Function<R, String> whole) {
        return () -> {
            TableCell<R, R> cell = words(text).get();
            PanelWidgets.wholeInTooltip(
                    cell, () -> cell.getItem() == null ? "" : whole.apply(cell.getItem()));
            return cell;
        };
    }

    /// Like [#words(Function)], colored if there is a tone.
    public static <R> Supplier<TableCell<R, R>> words(
            Function<R, String> text, Function<R, Optional<Tone>> tone) {
        return () -> new TextCell<>(text, tone, "cell-words");
    }

    /// Paths, versions and hashes in the monospaced font.
    public static <R> Supplier<TableCell<R, R>> code(Function<R, String> text) {
        return () -> new TextCell<>(text, _ -> Optional.empty(), "cell-code");
    }

    /// Like [#code(Function)], colored if there is a tone.
    public static <R> Supplier<TableCell<R, R>> code(
            Function<R, String> text, Function<R, Optional<Tone>> tone) {
        return () -> new TextCell<>(text, tone, "cell-code");
    }

    /// Like [#code(Function)], but in a subtle color.
    public static <R> Supplier<TableCell<R, R>> quiet(Function<R, String> text) {
        return () -> new TextCell<>(text, _ -> Optional.empty(), "cell-quiet");
    }

    public static <R> Supplier<TableCell<R, R>> badge(Function<R, Optional<BadgeText>> badgeOf) {
        return () -> new BadgeCell<>(badgeOf);
    }

    public static <R extends Row> Supplier<TableCell<R, R>> tick(RowCheckboxes<R> checkboxes) {
        return () -> new TickCell<>(checkboxes);
    }

    public static Node checkBox(boolean on) {
        Region sign = new Region();
        sign.getStyleClass().add("sign");
        StackPane box = new StackPane(sign);
        box.getStyleClass().add("tick");
        box.pseudoClassStateChanged(ON, on);
        return box;
    }

    private static final class TextCell<R> extends TableCell<R, R> {
        /// Width of a letter of the monospaced font, in multiples of its size.
        private static final double LETTER = 0.6;

        private final Function<R, String> text;
        private final Function<R, Optional<Tone>> tone;
        private @Nullable String toneClass;

        TextCell(Function<R, String> text, Function<R, Optional<Tone>> tone, String styleClass) {
            this.text = text;
            this.tone = tone;
            getStyleClass().add(styleClass);
            // the start and the end of a long path say the most
            setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
            PanelWidgets.wholeInTooltip(this, () -> getItem() == null ? "" : text.apply(getItem()));
        }

        @Override
        protected void updateItem(@Nullable R row, boolean empty) {
            super.updateItem(row, empty);
            if (empty || row == null) {
                setText(null);
                color(null);
            } else {
                // only then, because wrapping takes longer
                setWrapText(getTableView().getPseudoClassStates().contains(TableColumns.TALL));
                setText(text.apply(row));
                color(tone.apply(row).map(Tone::styleClass).orElse(null));
            }
        }

        /// Cuts a text that doesn't fit into two lines. The toolkit would cut only the second one, which has what differs.
        @Override
        protected void layoutChildren() {
            R row = getItem();
            if (isWrapText() && row != null) {
                double line = getWidth() - snappedLeftInset() - snappedRightInset();
                int letters = 2 * (int) (line / (getFont().getSize() * LETTER)) - 1;
                setText(DistinctLetters.cut(text.apply(row), letters));
            }
            super.layoutChildren();
        }

        /// Changes the style class only if it differs, because each change makes the toolkit look up all styles of the cell.
        private void color(@Nullable String given) {
            if (!Objects.equals(given, toneClass)) {
                getStyleClass().remove(toneClass);
                if (given != null) {
                    getStyleClass().add(given);
                }
                toneClass = given;
            }
        }
    }

    private static final class BadgeCell<R> extends TableCell<R, R> {
        private final Function<R, Optional<BadgeText>> badgeOf;
        private final Badge badge = new Badge();
        private Optional<BadgeText> current = Optional.empty();

        BadgeCell(Function<R, Optional<BadgeText>> badgeOf) {
            this.badgeOf = badgeOf;
        }

        @Override
        protected void updateItem(@Nullable R row, boolean empty) {
            super.updateItem(row, empty);
            Optional<BadgeText> shown =
                    empty || row == null ? Optional.empty() : badgeOf.apply(row);
            if (shown.equals(current)) {
                return;
            }
            current = shown;
            setGraphic(shown.isPresent() ? badge : null);
            PanelWidgets.explain(
                    this, shown.map(m -> m.why().isEmpty() ? m.word() : m.why()).orElse(""));
            setAccessibleText(shown.map(m -> m.word() + ". " + m.why()).orElse(null));
            shown.ifPresent(m -> badge.show(m.word(), m.tone()));
        }
    }

    private static final class TickCell<R extends Row> extends TableCell<R, R> {
        private final RowCheckboxes<R> checkboxes;
        private final Node box = checkBox(false);

        TickCell(RowCheckboxes<R> checkboxes) {
            this.checkboxes = checkboxes;
            getStyleClass().add("cell-tick");
            setAccessibleRole(AccessibleRole.CHECK_BOX);
            setOnMousePressed(e -> {
                R row = getItem();
                if (row != null && !isEmpty() && e.getButton() == MouseButton.PRIMARY) {
                    checkboxes.toggle(List.of(row));
                    getTableView().requestFocus();
                    getTableView().getSelectionModel().clearAndSelect(getIndex());
                    e.consume();
                }
            });
            // the row would show its details
            setOnMouseClicked(e -> {
                if (e.getClickCount() == 1) {
                    e.consume();
                }
            });
            checkboxes.changes().addListener(_ -> showTick());
        }

        @Override
        protected void updateItem(@Nullable R row, boolean empty) {
            super.updateItem(row, empty);
            showTick();
        }

        private void showTick() {
            R row = getItem();
            if (isEmpty() || row == null) {
                setGraphic(null);
                setTooltip(null);
                return;
            }
            String why = checkboxes.refusal(row);
            boolean on = checkboxes.checked(row);
            setGraphic(box);
            box.pseudoClassStateChanged(ON, on);
            box.pseudoClassStateChanged(OFF_LIMITS, !why.isEmpty());
            PanelWidgets.explain(this, why);
            setAccessibleText(
                    why.isEmpty() ? Messages.text(on ? "table.chosen" : "table.notChosen") : why);
        }
    }
}
