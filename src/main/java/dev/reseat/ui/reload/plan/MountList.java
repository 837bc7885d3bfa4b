package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.collections.FXCollections;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/// A framed list of mounts and database connections, each with its planned change or its state. Paths and versions are never cut: a row takes a second line instead. Creates only the rows
/// that are in sight, so that 14,000 mounts cost no more than ten.
public final class MountList extends ListView<MountList.Item> {
    private static final int MOST_ROWS = 10;

    /// A mount or database connection in the list.
    ///
    /// @param before gray words before `after`, which has the color of the tone
    /// @param movable the connection, if the user can take it in or leave it out
    /// @param opens the mount whose details a click shows
    public record Item(
            String path,
            String before,
            String after,
            Tone tone,
            @Nullable Config movable,
            boolean included,
            @Nullable MountPath opens) {
        /// Pairs a path with a few words in the color of the tone.
        public Item(String path, String words, Tone tone) {
            this(path, "", words, tone);
        }

        public Item(String path, String before, String after, Tone tone) {
            this(path, before, after, tone, null, true, null);
        }

        Item opening(MountPath mount) {
            return new Item(path, before, after, tone, movable, included, mount);
        }
    }

    public MountList(String id) {
        this(id, (_, _) -> {}, _ -> {});
    }

    /// @param include receives a connection that the user takes in or leaves out
    MountList(String id, BiConsumer<Config, Boolean> include, Consumer<MountPath> open) {
        setId(id);
        getStyleClass().add("mount-list");
        setAccessibleText(Messages.text("reload.mounts"));
        setCellFactory(_ -> new Row(include, open));
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                e -> {
                    Item item = getFocusModel().getFocusedItem();
                    if (e.getCode() == KeyCode.SPACE && item != null && item.movable() != null) {
                        include.accept(item.movable(), !item.included());
                        e.consume();
                    } else if (e.getCode() == KeyCode.ENTER
                            && item != null
                            && item.opens() != null) {
                        open.accept(item.opens());
                        e.consume();
                    }
                });
    }

    public void show(List<Item> items) {
        if (items.size() != getItems().size()) {
            setItems(FXCollections.observableArrayList(items));
            return;
        }
        // keeps the focus and the scroll position
        for (int i = 0; i < items.size(); i++) {
            if (!items.get(i).equals(getItems().get(i))) {
                getItems().set(i, items.get(i));
            }
        }
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /// A list knows nothing about the height of its rows, so they are measured.
    @Override
    protected double computePrefHeight(double width) {
        double inner = width - snappedLeftInset() - snappedRightInset();
        double height = snappedTopInset() + snappedBottomInset();
        if (lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            for (int i = 0; i < Math.min(getItems().size(), MOST_ROWS); i++) {
                height += ((Row) flow.getCell(i)).heightAt(inner);
            }
        }
        return height;
    }

    private static final class Row extends ListCell<Item> {
        private static final PseudoClass LAST = PseudoClass.getPseudoClass("last");
        private static final PseudoClass OPENS = PseudoClass.getPseudoClass("opens");

        private final Label path = PanelWidgets.words("", "code");
        private final Text before = new Text();
        private final Text after = new Text();
        private final TextFlow words = new TextFlow(before, after);
        private final PairPane pair = new PairPane(path, words).keepRight();

        private final CheckBox box = new CheckBox();

        Row(BiConsumer<Config, Boolean> include, Consumer<MountPath> open) {
            setOnMouseClicked(e -> {
                Item item = getItem();
                if (e.getButton() == MouseButton.PRIMARY && item != null && item.opens() != null) {
                    open.accept(item.opens());
                }
            });
            box.setFocusTraversable(false);
            box.setOnAction(_ -> {
                Item item = getItem();
                if (item != null && item.movable() != null) {
                    include.accept(item.movable(), box.isSelected());
                }
            });

            words.setTextAlignment(TextAlignment.RIGHT);
            // as wide as the list
            setPrefWidth(0);
            before.getStyleClass().addAll("flow-text", "code", "muted");
        }

        @Override
        protected void updateItem(@Nullable Item item, boolean empty) {
            super.updateItem(item, empty);
            setGraphic(item == null ? null : pair);
            pseudoClassStateChanged(OPENS, item != null && item.opens() != null);
            setAccessibleText(null);
            pseudoClassStateChanged(LAST, getIndex() == getListView().getItems().size() - 1);
            if (item != null) {
                path.setText(item.path());
                path.setGraphic(item.movable() == null ? null : box);
                box.setSelected(item.included());
                box.setAccessibleText(item.path());
                before.setText(item.before());
                after.setText(item.after());
                List<String> look = List.of("flow-text", "code", "muted", item.tone().styleClass());
                if (!after.getStyleClass().equals(look)) {
                    after.getStyleClass().setAll(look);
                }
                setAccessibleText(item.path() + ": " + item.before() + item.after());
            }
        }

        /// Includes the scroll bar, which lies in the row's margin. A bar that narrowed the rows could make them higher, and so
        /// keep itself necessary.
        private double fullWidth() {
            ListView<Item> list = getListView();
            return list.getWidth() - list.snappedLeftInset() - list.snappedRightInset();
        }

        @Override
        protected double computePrefHeight(double width) {
            return heightAt(fullWidth());
        }

        double heightAt(double width) {
            if (path.getSkin() == null) {
                applyCss();
            }
            double inner = width - snappedLeftInset() - snappedRightInset();
            return snappedTopInset() + pair.prefHeight(inner) + snappedBottomInset();
        }

        @Override
        protected void layoutChildren() {
            double x = snappedLeftInset();
            double y = snappedTopInset();
            pair.resizeRelocate(
                    x,
                    y,
                    fullWidth() - x - snappedRightInset(),
                    getHeight() - y - snappedBottomInset());
        }
    }
}
