package dev.reseat.ui.refresh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveModelTest {
    private static final FailedRequest TRIED =
            new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts");

    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final List<RefreshScope> asked = new ArrayList<>();
    private boolean lineHeld;
    private final LiveModel model = new LiveModel(clock, asked::add, () -> lineHeld);

    private LiveModel readOnce(ClusterSnapshot seen) {
        model.begin();
        ended(RefreshScope.EVERYTHING, seen);
        return model;
    }

    private void ended(RefreshScope depth, ClusterSnapshot seen) {
        model.began();
        Instant now = clock.instant();
        model.ended(
                RefreshResult.of(
                        depth,
                        now.minusMillis(38),
                        now,
                        seen,
                        SampleCluster.GONE.tried().address()),
                seen);
    }

    private void pass(long seconds) {
        clock.pass(Duration.ofSeconds(seconds));
        model.tick();
    }

    private static ClusterSnapshot failing(VaultFailure why) {
        return SampleCluster.awaited()
                .withNodes(new Part.Unreadable<>(why))
                .withToken(new Part.Unreadable<>(why))
                .withRights(new Part.Unreadable<>(why));
    }

    private static ClusterSnapshot withoutSecrets() {
        VaultFailure slow = new VaultFailure.TimedOut(TRIED, Duration.ofSeconds(15));
        return SampleCluster.full().withSecrets(new Part.Unreadable<>(slow));
    }

    private LiveText words() {
        return LiveText.of(
                model.stateProperty().get(), Optional.of(SampleCluster.READ), clock.instant());
    }

    @Test
    void itAsksWhenSomethingIsDueAndNotBefore() {
        readOnce(SampleCluster.full());
        pass(9);
        assertEquals(List.of(), asked);
        pass(1);
        assertEquals(List.of(RefreshScope.NODES), asked);
        assertEquals("live", words().pill().word());
    }

    @Test
    void nothingIsAskedWithoutAConnectionOrWhileSomethingIsBeingRead() {
        pass(600);
        readOnce(SampleCluster.full());
        model.began();
        pass(600);
        model.end();
        pass(600);
        assertEquals(List.of(), asked);
    }

    @Test
    void aPauseHoldsUntilItIsEndedAndThenWhatIsDueIsReadAtOnce() {
        readOnce(SampleCluster.full());
        model.togglePause();
        pass(600);
        assertEquals(List.of(), asked);
        assertEquals("paused · 10 min old", words().pill().word());
        model.togglePause();
        assertEquals(List.of(RefreshScope.EVERYTHING), asked);
    }

    /// Reading the token renews it. The one here ends after 47 minutes.
    @Test
    void aPauseDoesNotLetTheTokenEnd() {
        readOnce(SampleCluster.full());
        model.togglePause();
        pass(23 * 60);
        assertEquals(List.of(), asked);
        pass(60);
        assertEquals(List.of(RefreshScope.NODES), asked);
    }

    @Test
    void eachConnectionBeginsLive() {
        readOnce(SampleCluster.full());
        model.togglePause();
        model.end();
        model.begin();
        assertInstanceOf(LiveState.Live.class, model.stateProperty().get());
    }

    @Test
    void onlyNodesAreReadWhileAReloadIsUnderWayOrItsLineIsHeld() {
        readOnce(SampleCluster.full());
        model.hold(true);
        pass(600);
        assertEquals(List.of(RefreshScope.NODES), asked, "the active one may be gone");
        ended(RefreshScope.NODES, SampleCluster.full());
        asked.clear();
        assertInstanceOf(LiveState.Held.class, model.stateProperty().get());
        lineHeld = true;
        model.hold(false);
        pass(1);
        assertEquals(List.of(), asked, "a silent line may still be at work");
        assertInstanceOf(LiveState.Held.class, model.stateProperty().get());
        lineHeld = false;
        pass(1);
        assertEquals(List.of(RefreshScope.EVERYTHING), asked);
    }

    @Test
    void listsThatWaitedBehindAReloadAreNoFailure() {
        readOnce(SampleCluster.full());
        model.began();
        model.hold(true);
        ended(RefreshScope.EVERYTHING, withoutSecrets());
        model.hold(false);
        assertInstanceOf(LiveState.Live.class, model.stateProperty().get());
    }

    @Test
    void aTokenOfFewUsesIsNotUsedUpByLooking() {
        readOnce(
                SampleCluster.full()
                        .withToken(
                                new Part.Known<>(
                                        new TokenFacts(
                                                "alex",
                                                List.of(),
                                                null,
                                                7,
                                                Namespace.ROOT,
                                                "",
                                                false),
                                        SampleCluster.READ)));
        pass(600);
        assertEquals(List.of(), asked);
        assertEquals("not live · limited-use token", words().pill().word());
        assertTrue(words().pill().why().contains("7 requests"), words().pill().why());
    }

    @Test
    void aServerThatIsGoneIsSaidWithTheAgeOfThePictureAndTriedAgain() {
        readOnce(SampleCluster.full());
        pass(10);
        ended(RefreshScope.NODES, failing(new VaultFailure.Unreachable(TRIED, "refused")));
        clock.pass(Duration.ofSeconds(5));
        LiveText words = words();
        assertEquals("no answer · 15 s old", words.pill().word());
        assertEquals(Tone.DANGER, words.pill().tone());
        assertEquals(
                "No server answers at https://bao.eu.example.com:8200. Retrying in 15 s.",
                words.line());
        asked.clear();
        pass(15);
        assertEquals(List.of(RefreshScope.NODES), asked);
        ended(RefreshScope.NODES, SampleCluster.full());
        assertInstanceOf(LiveState.Live.class, model.stateProperty().get());
        pass(1);
        assertEquals(List.of(RefreshScope.NODES, RefreshScope.EVERYTHING), asked);
    }

    @Test
    void aTokenThatHasRunOutIsCalledThat() {
        readOnce(SampleCluster.full());
        pass(600);
        ended(RefreshScope.NODES, failing(new VaultFailure.TokenRefused(TRIED)));
        assertEquals("token refused · 10 min old", words().pill().word());
        pass(50 * 60);
        ended(RefreshScope.NODES, failing(new VaultFailure.TokenRefused(TRIED)));
        assertEquals("token expired · 60 min old", words().pill().word());
        assertTrue(words().pill().why().startsWith("The token has expired."));
    }

    /// The banner offers to sign in again, and nothing else helps.
    @Test
    void aRefusedTokenIsNotTriedAgainAndTheStatusLineLeavesItToTheBanner() {
        readOnce(SampleCluster.full());
        ended(RefreshScope.NODES, failing(new VaultFailure.TokenRefused(TRIED)));
        asked.clear();
        pass(600);
        assertEquals(List.of(), asked);
        assertEquals("", words().line());
        assertFalse(words().pill().why().contains("Retrying"), words().pill().why());
    }

    @Test
    void oldDataIsNotCalledLive() {
        readOnce(SampleCluster.full());
        clock.pass(Duration.ofSeconds(119));
        assertEquals(Tone.SUCCESS, words().pill().tone());
        clock.pass(Duration.ofSeconds(61));
        assertEquals("3 min old", words().pill().word());
        assertEquals("3 min old", words().little());
        assertEquals(Tone.ATTENTION, words().pill().tone());
    }

    @Test
    void listsThatFailAloneAreSaidAsThat() {
        readOnce(SampleCluster.full());
        pass(30);
        ended(RefreshScope.EVERYTHING, withoutSecrets());
        assertEquals("lists not updated · 30 s old", words().pill().word());
        assertEquals(Tone.ATTENTION, words().pill().tone());
        ended(RefreshScope.NODES, SampleCluster.full());
        assertFalse(words().line().isEmpty(), "nodes that answer do not make the lists fresh");
    }

    @Test
    void whatMayNotBeReadIsNoFailureOfTheLine() {
        readOnce(SampleCluster.denied());
        assertInstanceOf(LiveState.Live.class, model.stateProperty().get());
    }

    @Test
    void lookingAwayMakesTheIntervalLongerAndTheTooltipSaysSo() {
        readOnce(SampleCluster.full());
        model.setVisibility(WindowVisibility.UNFOCUSED);
        assertTrue(words().pill().why().startsWith("Refreshes every 90 s"));
        model.setVisibility(WindowVisibility.MINIMIZED);
        assertTrue(words().pill().why().startsWith("Refreshes every 5 min"));
    }
}
