package dev.reseat.ui.kit.card;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Tone;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class CardTest {
    private final List<String> done = new ArrayList<>();

    private Card down(String node) {
        return Card.framed("down", Tone.DANGER, "2 mounts are down on " + node)
                .with(
                        TextLine.step("Copy the program.", Action.copy("sum", "25e5")),
                        TextLine.step(
                                "",
                                Action.recommended(
                                        "heal", "Reload on " + node, () -> done.add(node))),
                        TextLine.pair("auth/corp/", "reloaded"),
                        TextLine.folded("Server message", "backend is nil"))
                .with(Action.plain("back", "Go back", () -> done.add("back")));
    }

    private static Scene shown(Card card) {
        CardView view = new CardView(card.id());
        view.show(card);
        return new Scene(new VBox(view), 320, 400);
    }

    @Test
    void theCopiedTextAndTheScreenReadersSayWhatIsShown() {
        Card card =
                down("bao-3")
                        .with(
                                List.of(
                                        new Fact("v", "Version", "v1.0.0"),
                                        new Fact("m", "kv/", "")));
        assertEquals(
                """
                2 mounts are down on bao-3
                1. Copy the program.
                2. Reload on bao-3
                auth/corp/: reloaded
                backend is nil
                Version: v1.0.0
                kv/\
                """,
                card.text());
        assertEquals(
                "2 mounts are down on bao-3. 1. Copy the program. 2. Reload on bao-3."
                        + " auth/corp/: reloaded. backend is nil. Version: v1.0.0. kv/.",
                card.accessibleText());
    }

    @Test
    void anUpdateKeepsTheFocusOnTheSameButtonWithItsNewTextAndMeaning() {
        CardStack stack = new CardStack("cards", () -> done.add("left"));
        Scene scene = new Scene(new VBox(stack));
        stack.show(List.of(down("bao-3")));
        scene.lookup("#heal").requestFocus();

        stack.show(List.of(Card.framed("first", Tone.NEUTRAL, "New"), down("bao-4")));

        Button heal = (Button) scene.lookup("#heal");
        assertSame(heal, scene.getFocusOwner());
        assertEquals("Reload on bao-4", heal.getText());
        heal.fire();
        assertEquals(List.of("bao-4"), done);
    }

    /// The mouse may be pressed on it.
    @Test
    void anUpdateThatChangesOtherTextsKeepsTheButtonAndRunsTheNewestAction() {
        CardView view = new CardView("card");
        Scene scene = new Scene(new VBox(view));
        for (String news : List.of("old", "new")) {
            Action go = Action.plain("go", "Go", () -> done.add(news));
            Node before = scene.lookup("#go");
            view.show(Card.framed("card", Tone.NEUTRAL, news).with(TextLine.plain(news)).with(go));
            if (before != null) {
                assertSame(before, scene.lookup("#go"));
            }
        }
        ((Button) scene.lookup("#go")).fire();
        assertEquals(List.of("new"), done);
    }

    @Test
    void aButtonThatVanishesLeavesTheFocusToItsCardAndACardToTheNextOne() {
        CardStack stack = new CardStack("cards", () -> done.add("left"));
        Scene scene = new Scene(new VBox(stack));
        Card other = Card.framed("other", Tone.NEUTRAL, "Other");
        stack.show(List.of(down("bao-3"), other));
        scene.lookup("#back").requestFocus();

        stack.show(List.of(Card.framed("down", Tone.DANGER, "Gone"), other));
        assertSame(scene.lookup("#down"), scene.getFocusOwner());

        stack.show(List.of(other));
        assertSame(scene.lookup("#other"), scene.getFocusOwner());

        stack.show(List.of());
        assertEquals(List.of("left"), done);
        assertFalse(stack.isVisible());
    }

    @Test
    void aQuoteAppearsWhenTheUserAsksAndStaysOpen() {
        CardView view = new CardView("down");
        view.show(down("bao-3"));
        Scene scene = new Scene(new VBox(view));
        assertNull(scene.lookup(".card-quote"));
        ((Hyperlink) scene.lookup("#down-quote")).fire();
        view.show(down("bao-4"));
        assertEquals("backend is nil", ((Label) scene.lookup(".card-quote")).getText());
    }

    @Test
    void aScreenReaderHearsWhatIsFoldedAndWhetherItIsOpen() {
        Fold fold = new Fold("tls", new Label("ca.pem"));
        fold.title("Certificates", "own authority");
        Hyperlink link = (Hyperlink) fold.lookup("#tls");
        assertEquals("Certificates: own authority", link.getAccessibleText());
        String closed = link.getAccessibleHelp();
        link.fire();
        assertNotEquals(closed, link.getAccessibleHelp());
    }

    @Test
    void aLinkThatHasCopiedSaysSoUntilTheFocusLeavesIt() {
        Toolkit.run(() -> {
            Stage stage = new Stage();
            stage.setScene(shown(down("bao-3")));
            stage.show();
            Hyperlink copy = (Hyperlink) stage.getScene().lookup("#sum");
            copy.requestFocus();
            copy.fire();
            assertEquals("Copied", copy.getText());
            stage.getScene().lookup("#heal").requestFocus();
            assertEquals("Copy", copy.getText());
            stage.close();
        });
    }

    @Test
    @Tag("layout")
    void aLinkStaysInItsPlaceWhenItSaysCopied() {
        Toolkit.run(() -> {
            Action copy = Action.copy("path", "/opt").named("Copy the whole path of the file");
            Scene scene =
                    shown(
                            Card.section("card", "")
                                    .with(
                                            TextLine.plain(
                                                    "Check the file on each of the nodes.", copy)));
            Pictures.pulse(scene);
            Hyperlink link = (Hyperlink) scene.lookup("#path");
            Bounds before = link.getBoundsInParent();
            link.fire();
            Pictures.pulse(scene);
            assertEquals("Copied", link.getText());
            assertEquals(before, link.getBoundsInParent());
        });
    }

    @Test
    void eachOfTwoStepsCopiesItsOwnCommands() {
        Toolkit.run(() -> {
            Card card =
                    Card.section("card", "")
                            .with(
                                    TextLine.step(
                                            "First.", Action.commands("copy", "echo 1", List.of())),
                                    TextLine.step(
                                            "Second.",
                                            Action.commands("copy", "echo 2", List.of())));
            List<String> copied = new ArrayList<>();
            for (Node button : shown(card).getRoot().lookupAll("#copy")) {
                ((Button) button).fire();
                copied.add(Clipboard.getSystemClipboard().getString());
            }
            assertEquals(List.of("echo 1", "echo 2"), copied.stream().sorted().toList());
        });
    }

    @Test
    void aLineCanConsistOfALink() {
        Action more = Action.link("more", "1 more", () -> done.add("more"));
        Scene scene = shown(Card.section("down", "DOWN").with(TextLine.plain("", more)));
        ((Hyperlink) scene.lookup("#more")).fire();
        assertEquals(List.of("more"), done);
    }

    @Test
    @Tag("layout")
    void aLongPathBreaksBetweenItsWords() {
        Label path = PanelWidgets.words("auth/department-of-payments/region-europe-west/", "code");
        Scene scene = new Scene(new VBox(path), 200, 200);
        scene.getRoot().applyCss();
        scene.getRoot().layout();
        String drawn = ((Text) path.getChildrenUnmodifiable().getFirst()).getText();
        assertTrue(drawn.lines().count() > 1, drawn);
        assertTrue(drawn.lines().allMatch(line -> line.matches(".*[/-]")), drawn);
        assertEquals(path.getHeight(), drawn.lines().count() * path.prefHeight(-1), 1);
    }

    @Test
    @Tag("layout")
    void textsThatDontFitBesideEachOtherTakeTwoLines() {
        Label path = new Label("auth/corp/");
        Label version = new Label("v0.9.1 → v0.9.2");
        PairPane pair = new PairPane(path, version);
        new Scene(pair);
        double one = pair.prefHeight(1000);
        assertNotSame(0.0, one);
        assertEquals(2 * one, pair.prefHeight(path.prefWidth(-1) + 20), 1);
        assertEquals(one, pair.prefHeight(pair.prefWidth(-1)), 1);
    }

    @Test
    @Tag("layout")
    void theFocusRingOfAButtonHasRoomBeforeTheTextBesideIt() {
        Button details = new Button("Details");
        Label summary = new Label("2 checks passed");
        PairPane pair = new PairPane(details, summary);
        new Scene(pair, 320, 40);
        pair.applyCss();
        pair.layout();
        double ring = 3;
        assertTrue(details.getLayoutX() + details.getWidth() + ring < summary.getLayoutX());
    }

    @Test
    @Tag("layout")
    void aLongValueTakesMoreLinesAndAStateIsNotCopied() {
        String sha = "25e5".repeat(16);
        Action node = Action.link("open-bao-3", "bao-3", () -> done.add("bao-3"));
        Fact state = Fact.state("down", "bao-3", Tone.DANGER, "down", "").with(node);
        Scene scene =
                shown(
                        Card.section("facts", "FACTS")
                                .with(List.of(new Fact("sha", "sha256", sha), state)));
        scene.getRoot().applyCss();
        scene.getRoot().layout();
        Label value = (Label) scene.lookup(".fact-value");
        assertEquals(sha, value.getText());
        assertTrue(value.getHeight() > 1.5 * value.getFont().getSize(), "two lines");
        assertTrue(value.getWidth() <= 320);
        assertEquals(1, scene.getRoot().lookupAll(".copy-button").size());
        Hyperlink link = (Hyperlink) scene.lookup("#open-bao-3");
        assertEquals("bao-3: down", link.getAccessibleText());
        link.fire();
        assertEquals(List.of("bao-3"), done);
    }

    @Test
    void aFactThatMovesKeepsTheFocus() {
        CardView view = new CardView("facts");
        Scene scene = new Scene(new VBox(view));
        Fact version = new Fact("version", "Version", "v1");
        view.show(Card.section("facts", "").with(List.of(version)));
        scene.lookup("#details-copy-version").requestFocus();
        Fact newer = new Fact("version", "Version", "v2");
        view.show(Card.section("facts", "").with(List.of(new Fact("a", "A", "1"), newer)));
        assertSame(scene.lookup("#details-copy-version"), scene.getFocusOwner());
        assertEquals("Version: v2", scene.getFocusOwner().getAccessibleText());
    }
}
