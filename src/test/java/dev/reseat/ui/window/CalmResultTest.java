package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.RunEnds.EC2;
import static dev.reseat.ui.window.fixtures.RunEnds.HELM;
import static dev.reseat.ui.window.fixtures.RunEnds.MOUNTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Trials;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.TabWalk;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Progress and result are one page, on which the nodes keep their place.
@Headless
class CalmResultTest {
    /// Without a domain that could be dropped.
    private static final String LONG = "payments-production-openbao-europe-west-%d";

    private static SampleWindow window(String names, int width, int height) {
        SampleWindow window = SampleWindow.staging(RunEnds.cluster(Example.BAO_2_7, names, 5));
        window.shown(width, height);
        window.laidOut();
        window.laidOut();
        return window;
    }

    /// Panes add their content in the first layouts, and a scroll bar comes after them.
    private static Node find(SampleWindow window, String selector) {
        for (int i = 0; i < 3; i++) {
            window.arrange();
        }
        return window.laidOut().lookup(selector);
    }

    private static Bounds place(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static Stream<Node> seen(SampleWindow window) {
        return Gallery.visible(find(window, "#reload-panel"));
    }

    private static List<String> texts(SampleWindow window) {
        return seen(window)
                .flatMap(n -> n instanceof Text t ? Stream.of(t.getText()) : Stream.empty())
                .toList();
    }

    static Stream<Named<Consumer<FakeRuns>>> ends() {
        return Stream.of(
                Named.of("verified", RunEnds::verified),
                Named.of("down", RunEnds::down),
                Named.of("lost", RunEnds::lost));
    }

    @ParameterizedTest
    @MethodSource("ends")
    @Tag("layout")
    void theNodesStayInSightAndInPlaceInASmallWindow(Consumer<FakeRuns> end) {
        for (String names : List.of(HELM, EC2, LONG)) {
            Toolkit.run(() -> {
                SampleWindow window = window(names, 960, 500);
                FakeRuns runs = RunEnds.begin(window, MOUNTS);
                List<Bounds> during = bars(window);
                end.accept(runs);
                assertEquals(during, bars(window), names);
                assertEquals(1, during.stream().map(Bounds::getMinX).distinct().count());
                assertTrue(
                        place(find(window, "#run-page"))
                                .contains(place(find(window, "#reload-nodes"))));
                assertTrue(
                        texts(window).contains(names.formatted(3).split("\\.", 2)[0]),
                        "an uncut name");
            });
        }
    }

    static Stream<Named<Consumer<FakeRuns>>> failures() {
        return Stream.of(Named.of("down", RunEnds::down), Named.of("lost", RunEnds::lost));
    }

    @ParameterizedTest
    @MethodSource("failures")
    @Tag("layout")
    void theBlueButtonIsInSightBelowTheNodesInASmallWindow(Consumer<FakeRuns> end) {
        for (String names : List.of(HELM, EC2, LONG)) {
            Toolkit.run(() -> {
                SampleWindow window = window(names, 960, 500);
                end.accept(RunEnds.begin(window, MOUNTS));
                Bounds blue = place(find(window, "#run-page .primary"));
                assertTrue(place(find(window, "#run-page")).contains(blue), names);
                assertTrue(place(find(window, "#reload-nodes")).getMaxY() < blue.getMinY(), names);
            });
        }
    }

    @Test
    @Tag("layout")
    void theBlueButtonReturnsToItsPlaceWhenTheUserScrollsThere() {
        Toolkit.run(() -> {
            SampleWindow window = window(LONG, 960, 500);
            RunEnds.down(RunEnds.begin(window, MOUNTS));
            Node line = find(window, "#run-page .primary").getParent().getParent();
            assertTrue(line.getTranslateY() < 0);
            ((ScrollPane) find(window, "#run-page")).setVvalue(0.6);
            find(window, "#run-page");
            assertEquals(0, line.getTranslateY(), 0);
        });
    }

    @Test
    void theTitleNamesThePluginAndStaysWhenTheRunEnds() {
        Toolkit.run(() -> {
            SampleWindow window = window(HELM, 1280, 800);
            FakeRuns runs = RunEnds.begin(window, MOUNTS);
            assertTrue(texts(window).contains("Reload of corp-sso"));
            RunEnds.verified(runs);
            assertTrue(texts(window).contains("Reload of corp-sso"));
        });
    }

    @Test
    @Tag("layout")
    void aLongPathBreaksAfterASeparator() {
        Toolkit.run(() -> {
            SampleWindow window = window(HELM, 1280, 800);
            RunEnds.lost(RunEnds.begin(window, MOUNTS));
            String warning =
                    texts(window).stream()
                            .filter(t -> t.contains("but don’t run it"))
                            .findFirst()
                            .orElseThrow();
            assertTrue(warning.matches("(?s).*auth/payments/\\S*[/-]\\n.*"), warning);
        });
    }

    @Test
    void whatAStepOffersToCopyIsAButton() {
        Toolkit.run(() -> {
            SampleWindow window = window("bao-%d", 1280, 800);
            RunEnds.down(RunEnds.begin(window, MOUNTS), Trials.MISSING);
            assertTrue(find(window, "#run-copy-sum") instanceof Button);
            assertEquals(0, seen(window).filter(Hyperlink.class::isInstance).count());
        });
    }

    @Test
    void aPastRehearsalListsItsNodesAndQuotesTheFailure() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected(new FakePast().whole(PastRun.rehearsal()));
            window.shown(1280, 800);
            window.laidOut();
            window.go(Screen.RESULTS).parts.past().open(PastRun.rehearsal().plan().id());
            String said = String.join("|", texts(window)).replace("\n", "");
            for (String words :
                    List.of(
                            "bao-0|starts",
                            "bao-4|doesn’t start",
                            Trials.MISSING.strip(),
                            "Namespace|")) {
                assertTrue(said.contains(words), said);
            }
        });
    }

    private static List<Bounds> bars(SampleWindow window) {
        List<Bounds> bars =
                seen(window)
                        .filter(n -> n.getStyleClass().contains("reload-bar"))
                        .map(CalmResultTest::place)
                        .toList();
        assertEquals(5, bars.size());
        return bars;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("layout")
    void theUsualResultNeedsNoScrolling(boolean everyMountChanges) {
        Toolkit.run(() -> {
            SampleWindow window = window(HELM, 1280, 800);
            RunEnds.verified(
                    RunEnds.begin(window, everyMountChanges ? MOUNTS : SampleWindow.THREE));
            ScrollPane page = (ScrollPane) find(window, "#run-page");
            assertTrue(place(page).contains(place(find(window, "#run-evidence"))));
            assertTrue(page.getContent().getLayoutBounds().getHeight() <= page.getHeight());
        });
    }

    @Test
    @Tag("layout")
    void theCauseIsQuotedOnceAboveTheBlueButtonAndBothAreInSight() {
        Toolkit.run(() -> {
            SampleWindow window = window(HELM, 1280, 800);
            RunEnds.down(RunEnds.begin(window, MOUNTS));
            assertEquals(1, texts(window).stream().filter(t -> t.contains(RunEnds.CAUSE)).count());
            assertTrue(texts(window).stream().noneMatch(t -> t.startsWith("Look for the cause")));
            Bounds blue = place(find(window, "#run-page .primary"));
            assertTrue(place(find(window, "#run-page .card-quote")).getMaxY() < blue.getMinY());
            assertTrue(place(find(window, "#run-page")).contains(blue));
        });
    }

    static Stream<Named<Consumer<FakeRuns>>> situations() {
        return Stream.concat(
                ends(),
                Stream.of(
                        Named.of("running", RunEnds::halfway),
                        Named.of("down in other namespaces", ReloadPicturesTest::fiveDown)));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void fewLinksShowAndEveryControlAndBarHasAName(Consumer<FakeRuns> events) {
        Toolkit.run(() -> {
            SampleWindow window = window("bao-%d", 1280, 800);
            events.accept(RunEnds.begin(window, SampleWindow.THREE));
            assertTrue(seen(window).filter(Hyperlink.class::isInstance).count() <= 2);
            window.press("#run-evidence");
            assertEquals(List.of(), seen(window).filter(CalmResultTest::nameless).toList());
        });
    }

    private static boolean nameless(Node node) {
        boolean needs = node.isFocusTraversable() || node.getStyleClass().contains("reload-bar");
        String name =
                node.getAccessibleText() == null && node instanceof Labeled labeled
                        ? labeled.getText()
                        : node.getAccessibleText();
        return needs && (name == null || name.isBlank());
    }

    @Test
    void theKeyboardAloneOpensWhatANodeReportsAndTheRequestIds() {
        KeyboardWindow window = KeyboardWindow.at(Screen.BOARD, Environment.STAGING, 1280);
        window.act(() -> window.model.selection().set(SampleWindow.THREE))
                .act(() -> window.parts.reload().review())
                .act(() -> window.parts.reload().send(""))
                .act(() -> RunEnds.verified(window.runs))
                .act(() -> window.parts.window().workspace().focusReload());
        List<TabWalk.Stop> stops = new TabWalk(window.scene).forwards();
        String names = TabWalk.names(stops);
        assertTrue(names.contains("#reload-verdict #reload-node-0"), names);
        assertTrue(names.contains("#run-mounts #reload-next-go-back #run-evidence"), names);
        window.act(() -> window.node("#reload-node-2").requestFocus()).type(KeyCode.SPACE);
        Labeled title = (Labeled) window.node("#run-reports-title");
        assertTrue(title.getText().startsWith("REPORTED BY bao-2"), title.getText());
    }
}
