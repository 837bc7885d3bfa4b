package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.WrappingPane;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// Fields side by side that share the width. Those that don't fit begin a new line, so that a large text size cuts none.
final class FieldRow extends WrappingPane {
    static final double GAP = 14;

    FieldRow(Node... fields) {
        getChildren().setAll(fields);
    }

    /// Creates a field with its label above.
    static VBox field(String name, Node input) {
        return PanelWidgets.column("field", label(name, input), input);
    }

    static Label label(String name, Node input) {
        Label label = PanelWidgets.words(name, "muted");
        label.setLabelFor(input);
        return label;
    }

    /// Creates an input for a text. Enter signs in.
    static TextField input(ConnectModel model, String id, StringProperty value) {
        return bound(new TextField(), model, id, value);
    }

    /// Creates an input for an address, a path or a name that the server knows.
    static TextField code(ConnectModel model, String id, StringProperty value) {
        TextField input = input(model, id, value);
        input.getStyleClass().add("code");
        return input;
    }

    static PasswordField secret(ConnectModel model, String id, StringProperty value) {
        return bound(new PasswordField(), model, id, value);
    }

    private static <T extends TextField> T bound(
            T input, ConnectModel model, String id, StringProperty value) {
        input.setId(id);
        input.textProperty().bindBidirectional(value);
        input.setOnAction(_ -> model.signIn());
        return SteadyCaret.in(input);
    }

    private List<List<Node>> lines(double width) {
        List<List<Node>> lines = new ArrayList<>();
        double used = 0;
        for (Node field : getManagedChildren()) {
            double least = field.minWidth(-1);
            if (lines.isEmpty() || (width >= 0 && used + GAP + least > width)) {
                lines.add(new ArrayList<>());
                used = -GAP;
            }
            lines.getLast().add(field);
            used += GAP + least;
        }
        return lines;
    }

    /// Shares a line in proportion to the least widths.
    private static double width(Node field, List<Node> line, double width) {
        double least = line.stream().mapToDouble(f -> f.minWidth(-1)).sum();
        return (width - GAP * (line.size() - 1)) * field.minWidth(-1) / least;
    }

    private static double height(List<Node> line, double width) {
        return line.stream()
                .mapToDouble(f -> f.prefHeight(width < 0 ? -1 : width(f, line, width)))
                .max()
                .orElse(0);
    }

    @Override
    protected double computePrefHeight(double width) {
        List<List<Node>> lines = lines(width);
        double fields = lines.stream().mapToDouble(line -> height(line, width)).sum();
        return snapSizeY(fields + GAP * Math.max(0, lines.size() - 1));
    }

    @Override
    protected void layoutChildren() {
        double y = 0;
        for (List<Node> line : lines(getWidth())) {
            double x = 0;
            double height = height(line, getWidth());
            for (Node field : line) {
                double width = width(field, line, getWidth());
                field.resizeRelocate(snapPositionX(x), snapPositionY(y), snapSizeX(width), height);
                x += width + GAP;
            }
            y += height + GAP;
        }
    }
}
