package dev.reseat.ui.window;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.css.PseudoClass;
import javafx.scene.Node;

/// Finds controls that look the same with the keyboard as without. Each kind of control is looked at once.
final class FocusRings {
    /// The least contrast of a focus ring for people with low vision (WCAG 2.2, 1.4.11 and 2.4.13).
    private static final double CONTRAST = 3;

    private static final PseudoClass FOCUSED = PseudoClass.getPseudoClass("focused");
    private static final PseudoClass VISIBLE = PseudoClass.getPseudoClass("focus-visible");
    private static final PseudoClass WITHIN = PseudoClass.getPseudoClass("focus-within");

    /// The board draws its own ring, and the verdict's frame gets thicker instead of another colour.
    private static final Set<String> DRAWN =
            Set.of("board-surface", "connect-use-environment", "reload-verdict");

    private final Set<List<String>> known = new HashSet<>();

    /// Those of a kind that was not asked for before.
    List<Node> fresh(List<Node> controls) {
        return controls.stream().filter(c -> known.add(kind(c))).toList();
    }

    /// Those that do not stand out, by name. For the window's thread.
    static List<String> missing(List<Node> controls) {
        return controls.stream()
                .filter(c -> !DRAWN.contains(String.valueOf(c.getId())) && !marked(c))
                .map(TabWalk::name)
                .toList();
    }

    /// Controls of the same classes on the same ground look the same.
    private static List<String> kind(Node control) {
        Node ground = control.getParent();
        return List.of(
                control.getStyleClass().toString(),
                ground == null ? "" : ground.getStyleClass().toString());
    }

    private static boolean marked(Node control) {
        Paints with = paints(control, true);
        Paints without = paints(control, false);
        return with.standsOutFrom(without, CONTRAST);
    }

    private static Paints paints(Node control, boolean keyboard) {
        give(control, keyboard);
        control.applyCss();
        return Paints.of(control);
    }

    private static void give(Node control, boolean keyboard) {
        control.pseudoClassStateChanged(FOCUSED, keyboard);
        control.pseudoClassStateChanged(VISIBLE, keyboard);
        for (Node n = control; n != null; n = n.getParent()) {
            n.pseudoClassStateChanged(WITHIN, keyboard);
        }
    }
}
