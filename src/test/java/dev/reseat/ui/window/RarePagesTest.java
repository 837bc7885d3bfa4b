package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.ui.reload.plan.MountList;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rarer results have the form of a failed reload, and each page says which run it shows.
class RarePagesTest {
    @BeforeAll
    static void startToolkit() {
        Toolkit.start();
    }

    private static SampleWindow shown(SampleWindow window, Consumer<SampleWindow> situation) {
        window.shown(1280, 800);
        window.laidOut();
        situation.accept(window);
        window.arrange();
        return window;
    }

    private static SampleWindow shown(Consumer<SampleWindow> situation) {
        return shown(SampleWindow.connected(), situation);
    }

    private static List<String> texts(SampleWindow window, String selector) {
        return Gallery.visible(window.laidOut().lookup(selector))
                .flatMap(node ->
                        node instanceof Labeled l ? Stream.ofNullable(l.getText()) : Stream.empty())
                .toList();
    }

    private static List<String> rows(SampleWindow window) {
        return ((MountList) window.laidOut().lookup("#run-mounts"))
                .getItems().stream().map(row -> row.before() + row.after()).toList();
    }

    /// Expects the server's words in their box and nowhere else, and then the first numbered step.
    private static List<String> afterQuote(SampleWindow window, String words) {
        List<String> page = texts(window, "#run-page");
        String quote = texts(window, "#run-cause .card-quote").getFirst();
        assertEquals(List.of(quote), page.stream().filter(t -> t.contains(words)).toList());
        return page.subList(page.indexOf("1"), page.size());
    }

    @Test
    void aFailedMoveQuotesTheErrorOnceAndNumbersItsCureBeforeRetry() {
        Toolkit.run(() -> {
            SampleWindow window = shown(RarePages::moving);
            assertEquals(List.of("moving", "waiting", "waiting"), rows(window));

            window.runs.answered(0, new Answer.Failed(400, RarePages.NO_START, List.of())).closed();

            List<String> steps = afterQuote(window, "permission denied");
            assertTrue(steps.get(1).contains("chmod 755"), steps::toString);
            assertEquals(List.of("2", "Retry…"), steps.subList(2, 4));
            assertFalse(
                    window.laidOut()
                            .lookup("#run-connections-retry")
                            .getStyleClass()
                            .contains("primary"));
            assertEquals(
                    List.of("keeps v0.11.0 · failed", "not changed", "not changed"), rows(window));
        });
    }

    @Test
    void theCureStaysInSightBesideARecommendedStep() {
        Toolkit.run(() -> {
            SampleWindow window = shown(RarePages::secondMoveFailed);

            assertEquals(
                    List.of("2", "Retry…"), afterQuote(window, "permission denied").subList(2, 4));
            assertEquals(
                    List.of(
                            "keeps v0.11.0 · failed",
                            "oracle-db v0.12.0 · connects",
                            "not changed"),
                    rows(window));
        });
    }

    @Test
    void aReopenedRegistrationHasTheSameForm() {
        Toolkit.run(() -> {
            SampleWindow window =
                    shown(RarePages.after(RarePages::failedRegistration), RarePages::openNewest);

            assertEquals(
                    List.of("corp-sso v0.9.3 wasn’t registered"), texts(window, "#reload-verdict"));
            assertTrue(afterQuote(window, "no such file").get(1).contains("Copy it there"));
        });
    }

    @Test
    void resultsNamesAClosedRunAndDropsItAfterARegistration() {
        Toolkit.run(() -> {
            SampleWindow window = shown(w -> RunEnds.verified(w.begin(SampleWindow.THREE).runs));
            window.press("#reload-done");
            assertEquals(List.of("Reload of corp-sso"), texts(window, "#reload-evidence-title"));
            assertTrue(
                    texts(window, "#reload-evidence-counts").getFirst().startsWith("Today 14:02"));

            RarePages.failedRegistration(window);

            assertNull(window.go(Screen.RESULTS).laidOut().lookup("#reload-evidence-verdict"));
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''     | v0.9.2 | SET    | Pinning of corp-sso to v0.9.2         | pinned corp-sso to v0.9.2
                    v0.9.1 | v0.9.2 | KEEP   | Move of the pin of corp-sso to v0.9.2 | moved the pin of corp-sso from v0.9.1 to v0.9.2
                    v0.9.1 |        | REMOVE | Unpinning of corp-sso                 | removed the pin of corp-sso to v0.9.1
                    """)
    void aResultSaysWhatBecameOfThePin(
            String pinned, @Nullable String version, Pinning pinning, String title, String done) {
        Toolkit.run(() -> {
            SampleWindow window = shown(w -> RarePages.pin(w, pinned, version, pinning));

            assertEquals(List.of(title), texts(window, "#reload-title"));
            List<String> said = texts(window, "#run-cause");
            assertTrue(said.contains("This run " + done + ", in all namespaces."), said::toString);
        });
    }

    @Test
    void aConnectionOfAPastRunWasDown() {
        Toolkit.run(() -> {
            SampleWindow window =
                    shown(RarePages.after(RarePages::connectionDown), RarePages::openNewest);
            String was = "The connection db-ledger/ › billing was down on bao-0";
            assertEquals(List.of(was), texts(window, "#reload-verdict"));
            assertEquals("was down", rows(window).getFirst());

            window.press("#reload-check-again");

            List<String> said = texts(window, "#run-cause");
            assertTrue(
                    said.stream().anyMatch(t -> t.startsWith("When it ended: " + was)),
                    said::toString);
        });
    }

    @Test
    @Tag("layout")
    void copiedCommandsAreShownWithoutMovingTheirButton() {
        Toolkit.run(() -> {
            SampleWindow window = shown(RarePages::sharedFileFailed);
            Node button = window.laidOut().lookup("#run-lasting-copy");
            Bounds before = button.localToScene(button.getLayoutBounds());
            button.requestFocus();

            window.press("#run-lasting-copy");

            TextArea text = (TextArea) window.laidOut().lookup("#copied-commands-text");
            assertTrue(CopyScript.copies(text.getText()));
            assertEquals(text.getText(), Clipboard.getSystemClipboard().getString());
            assertTrue(
                    texts(window, "#copied-commands-how")
                            .getFirst()
                            .startsWith("Fill in PLUGIN_DIRECTORY and"));
            assertEquals(before, button.localToScene(button.getLayoutBounds()));
            assertEquals(text, button.getScene().getFocusOwner());
            Events.press(text, KeyCode.TAB);
            assertEquals("copied-commands-close", button.getScene().getFocusOwner().getId());

            Events.press(text, KeyCode.ESCAPE);

            assertNull(window.laidOut().lookup("#copied-commands"));
            assertEquals(button, button.getScene().getFocusOwner());
        });
    }

    @Test
    void escapeClosesTheCommandsAndLeavesTheConfirmationBelowThem() {
        Toolkit.run(() -> {
            SampleWindow window = shown(w -> RarePages.standbysNeedFile(w).parts.reload().review());

            window.press("#reload-confirm-risks-copy");
            Events.press(window.laidOut().lookup("#copied-commands-text"), KeyCode.ESCAPE);

            assertNull(window.laidOut().lookup("#copied-commands"));
            assertTrue(window.laidOut().lookup("#reload-confirm").isVisible());
        });
    }
}
