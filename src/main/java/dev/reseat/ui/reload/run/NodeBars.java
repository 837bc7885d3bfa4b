package dev.reseat.ui.reload.run;

import dev.reseat.ui.kit.NodeBar;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.WrappingPane;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.ToDoubleFunction;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;

/// The nodes of a run in three columns: name, bar and word. If a name leaves the bars no room, each name gets its own line.
final class NodeBars extends WrappingPane {
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final double GAP = 10;

    /// The least widths of bars and words, in times of the font size. The usual words fit, so they don't move the bars.
    private static final double BAR = 5.5;

    private static final double WORD = 6.3;

    private final List<Row> lines = new ArrayList<>();
    private final IntConsumer onSelect;

    /// @param ground lies behind the others, and takes clicks and the focus
    private record Row(Button ground, Label name, NodeBar bar, Label word) {}

    /// @param onSelect receives the number of the node that the user selects
    NodeBars(IntConsumer onSelect) {
        this.onSelect = onSelect;
        setId("reload-nodes");
    }

    /// @param selected the number of the selected node; negative for none
    void show(List<NodeFact> facts, int selected, NodeNames names) {
        if (lines.size() != facts.size()) {
            lines.clear();
            getChildren().clear();
            facts.forEach(_ -> lines.add(line()));
        }
        for (int i = 0; i < facts.size(); i++) {
            NodeFact fact = facts.get(i);
            Row line = lines.get(i);
            line.ground.setId("reload-node-" + fact.number());
            line.ground.setOnAction(_ -> onSelect.accept(fact.number()));
            line.ground.pseudoClassStateChanged(SELECTED, fact.number() == selected);
            line.ground.setAccessibleText(
                    Messages.text("reload.node.accessible", fact.name(), fact.word()));
            line.name.setText(names.shorten(fact.name()));
            PanelWidgets.explain(line.ground, names.wholeIn(fact.name()));
            line.word.setText(fact.word());
            line.word.getStyleClass().setAll("label", "reload-node-word", fact.tone().styleClass());
            line.bar.show(fact);
        }
    }

    private Row line() {
        Row line = new Row(new Button(), PanelWidgets.words(""), new NodeBar(), new Label());
        line.ground.getStyleClass().setAll("reload-node");
        List.of(line.name, line.bar, line.word).forEach(n -> n.setMouseTransparent(true));
        getChildren().addAll(line.ground, line.name, line.bar, line.word);
        return line;
    }

    @Override
    protected double computePrefHeight(double width) {
        return arrange(width < 0 ? Double.MAX_VALUE : width, false);
    }

    @Override
    protected void layoutChildren() {
        arrange(getWidth(), true);
    }

    /// Returns the height of all lines.
    private double arrange(double width, boolean place) {
        double em = widest(l -> l.name.getFont().getSize());
        double names = widest(l -> l.name.prefWidth(-1)) + GAP;
        double words = Math.max(snapSizeX(WORD * em), widest(l -> l.word.prefWidth(-1)));
        boolean beside = names + (BAR + WORD) * em + GAP <= width;
        double pad = snapSizeY(em / 4);
        double y = 0;
        for (Row line : lines) {
            double name = line.name.prefHeight(beside ? -1 : width);
            double row = line.word.prefHeight(-1);
            double height = beside ? name + 2 * pad : name + row + pad;
            if (place) {
                double x = beside ? names : 0;
                double top = beside ? y + pad : y + name + pad - 1;
                double bar = snapSizeY(em * 0.45);
                line.ground.resizeRelocate(0, y, width, height);
                line.name.resizeRelocate(0, y + pad, beside ? names : width, name);
                line.bar.resizeRelocate(
                        x, snapPositionY(top + (row - bar) / 2), width - words - GAP - x, bar);
                line.word.resizeRelocate(width - words, top, words, row);
            }
            y += height;
        }
        return y;
    }

    private double widest(ToDoubleFunction<Row> size) {
        return snapSizeX(lines.stream().mapToDouble(size).max().orElse(0));
    }
}
