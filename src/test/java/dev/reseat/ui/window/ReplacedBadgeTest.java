package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The header's badge for replaced files takes no room from the cluster's name or the namespace.
@Tag("layout")
@Headless
class ReplacedBadgeTest {
    private static final String BADGE = "#window-replaced";

    private static Node header(boolean replaced, int width) {
        LivingCluster cluster =
                new LivingCluster(Example.BAO_2_7, 2, new FakeClock()).listingEachNode();
        if (replaced) {
            cluster.putFile(Plans.NEW);
        }
        Scene scene =
                SampleWindow.connected(
                                cluster.snapshot(), Environment.PRODUCTION, SampleWindow.past())
                        .shown(width, 640);
        // The first pass decides what to hide.
        Pictures.pulse(scene);
        Pictures.pulse(scene);
        return scene.lookup(".header");
    }

    /// Returns name and namespace as drawn, which may be truncated.
    private static List<String> nameAndNamespace(Node header) {
        return Stream.of(".strong", "#window-namespace")
                .map(part -> ((Text) header.lookup(part).lookup(".text")).getText())
                .toList();
    }

    private static List<String> words(Node header) {
        return Gallery.visible(header)
                .filter(Text.class::isInstance)
                .map(text -> ((Text) text).getText())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 1100, 1130, 1160})
    void itGivesWayBeforeNameOrNamespaceIsCut(int width) {
        Toolkit.run(() ->
                assertEquals(
                        nameAndNamespace(header(false, width)),
                        nameAndNamespace(header(true, width))));
    }

    @Test
    void onceItHasGivenWayEverythingElseIsBackAndTheTooltipSaysIt() {
        Toolkit.run(() -> {
            Node header = header(true, 1100);

            assertEquals(words(header(false, 1100)), words(header));
            String tooltip = ((Label) header.lookup(".strong")).getTooltip().getText();
            assertTrue(tooltip.contains("File of 2 mounts replaced?"), tooltip);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1050, 1320})
    void itStaysWhereItCutsNothing(int width) {
        Toolkit.run(() -> {
            Node header = header(true, width);

            assertTrue(header.lookup(BADGE).isVisible());
            assertEquals(nameAndNamespace(header(false, 1920)), nameAndNamespace(header));
        });
    }
}
