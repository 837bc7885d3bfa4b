package dev.reseat.ui.kit.card;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import javafx.scene.Group;
import org.junit.jupiter.api.Test;

class ReusedNodesTest {
    private final ReusedNodes<String, Group> drawn = new ReusedNodes<>();

    private List<Group> show(String... parts) {
        return drawn.show(List.of(parts), _ -> new Group());
    }

    @Test
    void aPartThatSaysTheSameKeepsItsNode() {
        Group b = show("a", "b").get(1);
        assertSame(b, show("c", "b").get(1));
    }

    @Test
    void equalPartsAreAllShown() {
        assertEquals(2, show("a", "a").stream().distinct().count());
        assertEquals(2, show("a", "a").stream().distinct().count());
    }
}
