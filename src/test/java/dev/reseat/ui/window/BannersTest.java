package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.DetachedRun;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.state.BackgroundRuns;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Headless
class BannersTest {
    private static final NodeAddress NODE = new NodeAddress("https://bao-7.eu.example.com:8200");

    /// A window whose token may read little, and whose cluster names another node.
    private static SampleWindow limited() {
        SampleWindow window = SampleWindow.staging(SampleCluster.denied());
        new Scene(window.parts.window(), 900, 640);
        window.cluster.name(NODE);
        window.model.refresh();
        return window;
    }

    private static List<String> titles(SampleWindow window) {
        return new Banners(window.model, new ExternalRequest(window.model), _ -> {})
                .cardsProperty().get().stream().map(Card::title).toList();
    }

    private static List<String> shown(SampleWindow window) {

        return window.laidOut().lookupAll(".banners .banner").stream()
                .map(Node::getAccessibleText)
                .toList();
    }

    @Test
    void oneMessageIsShownAndALinkLeadsToTheOthers() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            int all = titles(window).size();
            assertTrue(all > 2);
            assertEquals(1, shown(window).size());
            assertTrue(shown(window).getFirst().startsWith("The catalog can’t be read"));

            window.press("#banner-next");
            assertEquals(1, shown(window).size());
            assertTrue(shown(window).getFirst().startsWith("Auth mounts can’t be read"));

            for (int i = 1; i < all; i++) {
                window.press("#banner-next");
            }
            assertTrue(shown(window).getFirst().startsWith("The catalog can’t be read"));
        });
    }

    @Test
    @Tag("layout")
    void aMessageStandsBesideAFloatingPanelAndDoesNotLiftItsButtons() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            window.shown(900, 640);
            window.open(new DetailsTarget.OfMount(MountPath.auth("corp")));
            Bounds before = place(window, "#details-footer");

            window.cluster.name(NODE);
            window.model.refresh();

            assertEquals(before, place(window, "#details-footer"));
            assertTrue(place(window, ".banners .banner").getMaxX() <= before.getMinX());
        });
    }

    private static Bounds place(SampleWindow window, String selector) {
        Node node = LedgerSample.settled(window).lookup(selector);
        return node.localToScene(node.getLayoutBounds());
    }

    @Test
    void aClosedMessageStaysAwayUntilItComesAgain() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            window.press("#notice-close");
            assertTrue(shown(window).getFirst().startsWith("Auth mounts can’t be read"));
            window.model.refresh();
            assertTrue(shown(window).getFirst().startsWith("Auth mounts can’t be read"));

            window.show(SampleCluster.reachable());
            window.show(SampleCluster.denied());
            assertTrue(shown(window).getFirst().startsWith("The catalog can’t be read"));
        });
    }

    /// Otherwise a click could hit another button than the one that the user saw.
    @Test
    void aMessageThatIsNoGraverDoesNotReplaceTheShownOne() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            window.press("#notice-close");
            String read = shown(window).getFirst();
            window.show(SampleCluster.reachable());
            assertTrue(shown(window).getFirst().startsWith("Send your token"));
            window.show(SampleCluster.denied());
            assertTrue(shown(window).getFirst().startsWith("The catalog can’t be read"));

            window.press("#banner-next");
            assertEquals(List.of(read), shown(window));
            window.cluster.name(new NodeAddress("http://10.0.0.5:8200"));
            window.model.refresh();
            assertEquals(List.of(read), shown(window));
        });
    }

    private static void point(Node at, double x) {
        at.fireEvent(
                new MouseEvent(
                        MouseEvent.MOUSE_MOVED,
                        x,
                        10,
                        x,
                        10,
                        MouseButton.NONE,
                        0,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        null));
    }

    @Test
    void aDangerousButtonThatReplacesAnotherTakesNoClickUntilThePointerHasMoved() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.staging(SampleCluster.reachable());
            new Scene(window.parts.window(), 900, 640);
            window.cluster.name(NODE);
            window.model.refresh();
            Node bar = window.laidOut().lookup(".banners");
            assertFalse(bar.lookup("#window-addresses-use").isMouseTransparent());
            point(bar, 800);

            window.cluster.name(NODE, new NodeAddress("https://bao-8.eu.example.com:8200"));
            window.model.refresh();
            Node send = window.laidOut().lookup("#window-addresses-use");
            assertTrue(send.isMouseTransparent(), "another question");
            point(bar, 803);
            assertTrue(send.isMouseTransparent());
            point(bar, 830);
            assertFalse(send.isMouseTransparent());
        });
    }

    @Test
    void theQuestionComesBeforeTreatAsLocalWhichTakesNoSecondClick() {
        Toolkit.run(() -> {
            SampleWindow window = PicturesTest.tunnel();
            new Scene(window.parts.window(), 900, 640);
            assertTrue(shown(window).getFirst().startsWith("Send your token"));
            point(window.laidOut().lookup(".banners"), 800);

            window.press("#window-addresses-use");

            assertTrue(window.laidOut().lookup("#window-elsewhere-local").isMouseTransparent());
        });
    }

    /// The token explains everything that can't be read.
    @Test
    void anExpiredTokenIsTheOnlyMessage() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            VaultFailure refused =
                    new VaultFailure.TokenRefused(
                            new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts"));
            window.cluster.become(
                    SampleCluster.awaited()
                            .withNodes(new Part.Unreadable<>(refused))
                            .withToken(new Part.Unreadable<>(refused)));
            window.pass(60);
            assertEquals(
                    List.of("Your token has expired or was revoked. Your selection is kept."),
                    shown(window));

            window.press("#window-sign-in-again");
            assertEquals(List.of(), shown(window), "the Connect screen says it");
        });
    }

    @Test
    void aRequestFromOutsideIsAnsweredBeforeAnythingElse() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            ExternalRequest asked = new ExternalRequest(window.model);
            Banners banners = new Banners(window.model, asked, _ -> {});
            asked.link("reseat:garbage");
            assertEquals("window-asked", banners.cardsProperty().get().getFirst().id());
        });
    }

    @Test
    void aReloadWithAnUnreadableRecordIsToldUntilTheUserClosesIt() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            new Scene(window.parts.window(), 900, 640);
            BackgroundRuns background = window.model.services().windows().background();
            background.showUnreadable("The record of a reload can’t be read.");
            ExternalRequest asked = new ExternalRequest(window.model);
            Banners banners = new Banners(window.model, asked, _ -> {});
            asked.link("reseat:garbage");
            assertEquals(2, banners.cardsProperty().get().size());
            window.model.disconnect();
            window.press("#run-unreadable-close");
            assertEquals(List.of(), shown(window));
        });
    }

    private static void end(SampleWindow window, ReloadRun run) {
        show(window, run, true);
    }

    private static void show(SampleWindow window, ReloadRun run, boolean over) {
        BackgroundRuns background = window.model.services().windows().background();
        background.show(new DetachedRun(run, over, () -> {}));
    }

    @Test
    void theEndThatNobodySawIsToldBeforeSigningInAndLeadsToItsPage() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            new Scene(window.parts.window(), 1280, 800);
            window.model.disconnect();
            end(window, PastRun.partial().run());
            String text = shown(window).getFirst();
            assertTrue(text.contains("“Reload of corp-sso” on prod-eu ("), text);
            assertTrue(text.contains("ended: partial."), text);
            assertTrue(text.contains("auth/corp-partners/ is down on bao-4"), text);
            String rest = PastRun.partial().run().verdict().orElseThrow().beside();
            assertTrue(!rest.isEmpty() && text.contains(rest), text);
            assertTrue(text.contains("Connect to " + SampleCluster.ADDRESS.value()), text);

            window.model.connect().signIn();
            assertFalse(shown(window).getFirst().contains("Connect to"));
            window.press("#run-left-open");
            assertNotNull(window.laidOut().lookup("#reload-verdict"));
            assertEquals(List.of(), shown(window));
        });
    }

    @Test
    void aCutOffRunTakesThreeSentences() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            new Scene(window.parts.window(), 1280, 800);
            String cut = "“Reload of corp-sso” on bao.eu.example.com (14:02) was cut off ";
            Map<Consumer<FakeRuns>, String> ends =
                    Map.of(
                            _ -> {}, "before its first request.",
                            runs -> runs.sent(0).done(0).down(0, 3),
                                    "after 1 of 3 mounts. auth/corp-partners/ is down on bao-3.",
                            runs ->
                                            runs.sent(0)
                                                    .answered(
                                                            0,
                                                            new Answer.Failed(
                                                                    500, "no license", List.of())),
                                    "after 1 of 3 mounts. Not everything works.",
                            runs -> runs.verified(0).sent(1),
                                    "after 2 of 2 requests, and an answer is missing.");
            ends.forEach((events, said) -> {
                RarePages.cutOff(window, events);
                String text = ((Label) window.laidOut().lookup("#run-left-title")).getText();
                assertEquals(cut + said + " Nothing will be sent again.", text);
                window.press("#run-left-close");
            });
        });
    }

    @Test
    void aStepDownInTheBackgroundCountsNoMounts() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            new Scene(window.parts.window(), 900, 640);
            window.laidOut();
            show(window, ReloadRun.of(Plans.stepDown(SampleCluster.reachable())), false);
            String text = shown(window).getFirst();
            assertTrue(text.contains("in the background: Step-down of bao-0."), text);
        });
    }

    @Test
    void aBadEndIsNeverBehindAnotherMessage() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            show(window, SampleWindow.connected().begin(SampleWindow.THREE).runs.run(), false);
            end(window, PastRun.partial().run());
            assertTrue(shown(window).getFirst().contains("ended: partial."));
            window.press("#run-left-close");
            assertTrue(shown(window).getFirst().contains("continues in the background"));
        });
    }

    @Test
    void aDoubleClickClosesOneMessage() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            end(window, PastRun.partial().run());
            end(window, SampleWindow.connected().begin(SampleWindow.THREE).runs.run());
            int ended = titles(window).size();
            Events.click(window.laidOut().lookup("#run-left-close"), 1);
            Events.click(window.laidOut().lookup("#run-left-close"), 2);
            assertEquals(ended - 1, titles(window).size());
        });
    }

    /// A screen reader reads a message only where the keyboard is.
    @Test
    void aBadEndHasTheKeyboardBeforeSigningInUnlessTheUserTypes() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            Scene scene = new Scene(window.parts.window(), 1280, 800);
            window.model.disconnect();
            TextField secret = (TextField) window.laidOut().lookup("#connect-secret");
            secret.requestFocus();
            secret.setText("s.");
            end(window, PastRun.partial().run());
            assertEquals(secret, scene.getFocusOwner());
            window.press("#run-left-close");

            secret.clear();
            end(window, PastRun.partial().run());
            assertEquals("run-left", scene.getFocusOwner().getId());
            window.press("#run-left-close");
            assertEquals(secret, scene.getFocusOwner());
        });
    }

    @Test
    void anEndWithoutAVerdictIsToldUntilItIsRead() {
        Toolkit.run(() -> {
            SampleWindow window = limited();
            // The journal can't be written.
            end(window, new Journal.Stored(PastRun.partial().plan(), List.of()).run());
            assertTrue(shown(window).getFirst().contains("ended: no verdict."));
            window.press("#run-left-close");
            assertTrue(shown(window).getFirst().startsWith("The catalog can’t be read"));
        });
    }
}
