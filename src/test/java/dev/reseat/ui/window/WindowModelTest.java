package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WindowModelTest {
    private final FakeCluster cluster = new FakeCluster(SampleCluster.half(), SampleCluster.full());
    private final FakePractice practice = new FakePractice();

    private WindowModel model(Threads threads) {
        return new WindowModel(
                FakeServices.of(threads, Pictures.CLOCK),
                FakeSignIn.to(cluster),
                Pictures.OFFER,
                practice);
    }

    private WindowModel connected() {
        WindowModel model = model(Pictures.HERE);
        model.connect().signIn();
        return model;
    }

    @Test
    void signingInReadsTheClusterAndShowsIt() {
        WindowModel model = connected();
        assertEquals(1, cluster.readings());
        assertEquals(
                "Updated 14:02:11 · 26 mounts · 5 nodes",
                model.texts().statusProperty().get().snapshot());
        assertEquals("3 mounts need a reload", model.texts().statusProperty().get().trouble());
    }

    @Test
    void itIsSaidOnlyIfTheClusterIsReadThroughAnotherNode() {
        WindowModel model = connected();
        model.refresh();
        assertEquals("", model.services().notifications().textProperty().get());
        cluster.enter(new NodeAddress("https://bao-3:8200"));
        model.refresh();
        assertEquals(
                "The node you connected to doesn’t respond. Reading the cluster through"
                        + " https://bao-3:8200.",
                model.services().notifications().textProperty().get());
    }

    @Test
    void theHeaderSaysWhereOneIsAndWhatIsLeftOfTheToken() {
        HeaderFacts header = connected().texts().headerProperty().get().orElseThrow();
        assertEquals("bao.eu.example.com", header.name());
        assertEquals("team-payments", header.namespace());
        assertEquals("OpenBao 2.7.2", header.product().word());
        assertEquals("5 nodes · 1 unhealthy", header.nodes());
        assertEquals("▲ 1", header.nodesShort());
        assertEquals("token 47 min left", header.token().map(BadgeText::word).orElseThrow());
        assertEquals(Tone.ATTENTION, header.lamps().getLast().tone());
        assertEquals("bao-4, standby: unreachable", header.lamps().getLast().why());
    }

    @Test
    void refreshingDuringAReadReadsOnceMoreAfterIt() {
        QueuedTasks waiting = new QueuedTasks();
        WindowModel model = model(new Threads(Runnable::run, waiting));
        model.connect().signIn();
        waiting.runAll();
        model.refresh();
        model.refresh();
        model.refresh();
        assertTrue(model.readingProperty().get());
        waiting.runAll();
        assertEquals(3, cluster.readings());
        assertFalse(model.readingProperty().get());
    }

    @Test
    void disconnectingEndsTheConnectionAndForgetsWhatWasSeenAndChosen() {
        WindowModel model = connected();
        model.selection().set(List.of(MountPath.auth("corp")));
        model.disconnect();
        assertTrue(cluster.closed());
        assertTrue(model.connectionProperty().get().isEmpty());
        assertTrue(model.snapshots().shownProperty().get().isEmpty());
        assertEquals(Set.of(), model.selection().mounts());
    }

    @Test
    void aReadingThatEndsAfterTheConnectionShowsNothing() {
        QueuedTasks waiting = new QueuedTasks();
        WindowModel model = model(new Threads(Runnable::run, waiting));
        waiting.runAll();
        model.connect().signIn();
        waiting.runNext();
        model.disconnect();

        waiting.runAll();
        assertTrue(model.snapshots().shownProperty().get().isEmpty());
        assertFalse(model.readingProperty().get());
    }

    @Test
    void aSignInThatEndsAfterItsWindowHasBeenClosedConnectsNothing() {
        QueuedTasks window = new QueuedTasks();
        WindowModel model = model(new Threads(window, Runnable::run));
        model.connect().signIn();
        model.close();
        window.runAll();
        assertTrue(cluster.closed(), "its sockets");
        assertTrue(model.connectionProperty().get().isEmpty());
    }

    @Test
    void whoeverIsAskedBeforeLeavingCanForbidIt() {
        WindowModel model = connected();
        model.askBeforeLeaving(_ -> false);
        model.disconnect();
        assertFalse(cluster.closed());
        assertTrue(model.connectionProperty().get().isPresent());
    }

    @Test
    void leavingThePracticeClusterEndsIt() {
        WindowModel model = model(Pictures.HERE);
        model.connect().startPractice("openbao-2.7.2", "none");
        assertTrue(practice.running());
        model.disconnect();
        assertFalse(practice.running());
    }

    @Test
    void chosenMountsThatAreGoneAreDroppedButNotWhileTheyAreOnlyAwaited() {
        WindowModel model = connected();
        model.selection()
                .set(
                        List.of(
                                MountPath.auth("corp"),
                                MountPath.secret("kv"),
                                MountPath.secret("gone")));
        model.snapshots().publish(SampleCluster.half());
        model.snapshots().publish(SampleCluster.full());
        assertEquals(
                Set.of(MountPath.auth("corp"), MountPath.secret("kv")), model.selection().mounts());
        model.snapshots()
                .publish(
                        SampleCluster.full()
                                .withSecrets(new Part.Known<>(List.of(), SampleCluster.READ)));
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());
    }

    @Test
    void textGrowsAndShrinksWithinBounds() {
        WindowModel model = model(Pictures.HERE);
        model.resizeText(500);
        assertEquals(200, model.textPercentProperty().get());
        model.resizeText(-500);
        assertEquals(80, model.textPercentProperty().get());
    }

    private static SavedConnection saved(String host, AuthMethod method) {
        return SavedConnection.of(
                Map.of(
                        "name",
                        host,
                        "address",
                        "https://" + host + ":8200",
                        "method",
                        method.id()));
    }

    private static String connection(WindowModel model) {
        return model.connectionProperty().get().map(Connection::name).orElse("");
    }

    @Test
    void anotherConnectionBeginsAtOnceIfNothingMustBeEntered() {
        FakeSignIn signIn = FakeSignIn.to(cluster);
        WindowModel model =
                new WindowModel(
                        FakeServices.of(Pictures.HERE, Pictures.CLOCK),
                        signIn,
                        Pictures.OFFER,
                        practice);
        model.connect().signIn();
        assertEquals("bao.eu.example.com", connection(model));
        model.disconnect();
        model.connectTo(saved("us", AuthMethod.TOKEN));
        assertEquals("", connection(model));
        assertEquals("https://us:8200", model.connect().form().address().get());
        assertEquals(1, signIn.tokens().size());
        model.connectTo(model.services().connections().all().getFirst());
        assertEquals("bao.eu.example.com", connection(model));
    }

    @Test
    void oneKeyConnectsAsSavedWhateverWasTypedSince() {
        WindowModel model = connected();
        model.disconnect();
        model.connect().environmentProperty().set(Environment.STAGING);
        model.connectTo(saved("us", AuthMethod.TOKEN));
        model.connectTo(model.services().connections().all().getFirst());
        assertEquals(
                Environment.PRODUCTION,
                model.connectionProperty().get().orElseThrow().environment());
    }

    @Test
    void theNumberOfTheOwnConnectionChangesNothing() {
        WindowModel model = connected();
        model.selection().set(List.of(MountPath.auth("corp")));
        model.connectTo(model.services().connections().all().getFirst());
        assertFalse(cluster.closed());
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());
    }

    @Test
    void noSessionEndsForAnotherConnection() {
        WindowModel model = connected();
        model.connectTo(saved("us", AuthMethod.TOKEN));
        assertEquals("bao.eu.example.com", connection(model));
    }

    @Test
    void whoSignsInAgainFindsScreenAndSelectionAsBefore() {
        WindowModel model = connected();
        model.go(Screen.MOUNTS);
        model.selection().set(List.of(MountPath.auth("corp")));
        model.signInAgain().run();
        assertEquals("", connection(model), "the token in the environment may be another person's");
        String advice = model.connect().problemProperty().get().orElseThrow().advice();
        assertTrue(advice.contains("the token from ~/.vault-token"), advice);
        model.connect().signIn();
        assertEquals("bao.eu.example.com", connection(model));
        assertEquals(Screen.MOUNTS, model.screenProperty().get());
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());

        model.disconnect();
        model.connect().signIn();
        assertEquals(Screen.BOARD, model.screenProperty().get());
        assertEquals(Set.of(), model.selection().mounts());
    }

    @Test
    void signingInAgainAfterPractisingReachesNoOtherServer() {
        WindowModel model = model(Pictures.HERE);
        model.connect().startPractice("openbao-2.7.2", "all-well");
        assertEquals(
                Environment.PRACTICE, model.connectionProperty().get().orElseThrow().environment());
        model.signInAgain().run();
        assertEquals("", connection(model));
    }
}
