package dev.reseat.ui.kit;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextFieldSkin;
import javafx.scene.layout.Region;
import javafx.scene.shape.Path;

/// A text field skin with a caret that doesn't blink. A blinking caret makes the toolkit draw sixty times a second while the
/// field has the focus. Without a graphics card, that is most of an idle window's CPU load. The field's border shows the focus,
/// too.
public final class SteadyCaret extends TextFieldSkin {
    private final Region end;

    private SteadyCaret(TextField field, Region end) {
        super(field);
        this.end = end;
        BooleanBinding shown =
                field.focusedProperty()
                        .and(field.editableProperty())
                        .and(field.disabledProperty().not())
                        .and(field.anchorProperty().isEqualTo(field.caretPositionProperty()));
        Node caret = caret();
        caret.opacityProperty().unbind();
        caret.opacityProperty().bind(Bindings.when(shown).then(1.0).otherwise(0.0));
        // Otherwise its place would count as the field's least width.
        end.setManaged(false);
        getChildren().add(end);
    }

    /// Installs the skin.
    public static <F extends TextField> F in(F field) {
        return in(field, new Region());
    }

    /// @param end shown at the right end of the field
    static <F extends TextField> F in(F field, Region end) {
        field.setSkin(new SteadyCaret(field, end));
        return field;
    }

    /// Also called by the skin itself on each caret move.
    @Override
    public void setCaretAnimating(boolean animating) {
        super.setCaretAnimating(false);
    }

    @Override
    protected void layoutChildren(double x, double y, double width, double height) {
        double endWidth = end.prefWidth(-1);
        super.layoutChildren(x, y, width - endWidth, height);
        layoutInArea(end, x + width - endWidth, y, endWidth, height, 0, HPos.CENTER, VPos.CENTER);
    }

    /// Finds the caret, which the skin keeps in its own group beside the text.
    private Node caret() {
        return getChildren().stream()
                .filter(Parent.class::isInstance)
                .flatMap(p -> ((Parent) p).getChildrenUnmodifiable().stream())
                .filter(Group.class::isInstance)
                .flatMap(g -> ((Group) g).getChildren().stream())
                .filter(Path.class::isInstance)
                .findFirst()
                .orElseThrow();
    }
}
