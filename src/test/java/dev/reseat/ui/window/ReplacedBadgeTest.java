package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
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

    private static SampleWindow window(boolean replaced) {
        LivingCluster cluster =
                new LivingCluster(Example.BAO_2_7, 2, new FakeClock()).listingEachNode();
        if (replaced) {
            cluster.putFile(Plans.NEW);
        }
        return SampleWindow.connected(
                cluster.snapshot().withToken(SampleCluster.full().token()),
                Environment.PRODUCTION,
                SampleWindow.past());
    }

    private static Node header(boolean replaced, int width) {
        return header(window(replaced), width);
    }

    private static Node header(SampleWindow window, int width) {
        Scene scene = window.shown(width, 640);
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
    @ValueSource(ints = {900, 960})
    void itGivesWayBeforeNameOrNamespaceIsCut(int width) {
        Toolkit.run(() ->
                assertEquals(
                        nameAndNamespace(header(false, width)),
                        nameAndNamespace(header(true, width))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1100, 1160, 1320})
    void theProductGivesWayFirst(int width) {
        Toolkit.run(() -> {
            List<String> words = words(header(true, width));

            assertTrue(words.contains("File of 2 mounts replaced?"), words::toString);
            assertEquals(width == 1320, words.contains(Example.BAO_2_7.label()));
        });
    }

    @Test
    void aTokenThatEndsSoonStays() {
        Toolkit.run(() -> {
            SampleWindow window = window(true);
            window.pass(44 * 60);
            List<String> words = words(header(window, 1100));

            assertTrue(words.contains("token 3 min left"), words::toString);
        });
    }

    @Test
    void onceItHasGivenWayEverythingElseIsBackAndTheTooltipSaysIt() {
        Toolkit.run(() -> {
            Node header = header(true, 900);

            assertEquals(words(header(false, 900)), words(header));
            String tooltip = ((Label) header.lookup(".strong")).getTooltip().getText();
            assertTrue(tooltip.contains("File of 2 mounts replaced?"), tooltip);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1050, 1100, 1130, 1160, 1320})
    void itStaysWhereItCutsNothing(int width) {
        Toolkit.run(() -> {
            Node header = header(true, width);

            assertTrue(header.lookup(BADGE).isVisible());
            assertEquals(nameAndNamespace(header(false, 1920)), nameAndNamespace(header));
        });
    }
}
