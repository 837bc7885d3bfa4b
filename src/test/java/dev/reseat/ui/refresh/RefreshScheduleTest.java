package dev.reseat.ui.refresh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefreshScheduleTest {
    private static final Instant T0 = SampleCluster.READ;

    private static Instant at(long seconds) {
        return T0.plusSeconds(seconds);
    }

    private static RefreshResult good(RefreshScope depth, long endedAt, Duration took) {
        return new RefreshResult(
                depth, at(endedAt), took, Optional.empty(), Optional.empty(), false);
    }

    private static RefreshResult cut(RefreshScope depth, long endedAt) {
        return new RefreshResult(
                depth,
                at(endedAt),
                Duration.ofMillis(5),
                Optional.of(SampleCluster.GONE),
                Optional.of(SampleCluster.GONE),
                false);
    }

    private static RefreshResult listsFailed(long endedAt) {
        return new RefreshResult(
                RefreshScope.EVERYTHING,
                at(endedAt),
                Duration.ofSeconds(1),
                Optional.empty(),
                Optional.of(SampleCluster.GONE),
                false);
    }

    private static RefreshSchedule afterQuickReading() {
        return RefreshSchedule.FRESH.after(good(RefreshScope.EVERYTHING, 0, Duration.ofMillis(38)));
    }

    private static Optional<RefreshScope> due(RefreshSchedule tempo, long seconds) {
        return tempo.due(at(seconds), WindowVisibility.FOCUSED, false);
    }

    @Test
    void whatWasNeverReadIsDueAtOnce() {
        assertEquals(Optional.of(RefreshScope.EVERYTHING), due(RefreshSchedule.FRESH, 0));
    }

    @Test
    void nodesAreReadEveryTenSecondsAndListsEveryThirty() {
        RefreshSchedule tempo = afterQuickReading();
        assertEquals(Optional.empty(), due(tempo, 9));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 10));
        tempo = tempo.after(good(RefreshScope.NODES, 10, Duration.ofMillis(5)));
        assertEquals(Optional.empty(), due(tempo, 19));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 20));
        assertEquals(Optional.of(RefreshScope.EVERYTHING), due(tempo, 30));
    }

    @Test
    void aServerThatNeedsLongIsAskedMoreSeldom() {
        RefreshSchedule tempo =
                RefreshSchedule.FRESH.after(
                        good(RefreshScope.EVERYTHING, 0, Duration.ofSeconds(6)));
        assertEquals(Duration.ofMinutes(2), tempo.allEvery(WindowVisibility.FOCUSED));
        assertEquals(Optional.empty(), due(tempo, 59), "ten times as long as the last one took");
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 60));
        tempo = tempo.after(good(RefreshScope.NODES, 60, Duration.ofMillis(5)));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 70), "nodes alone are cheap");
        assertEquals(Optional.of(RefreshScope.EVERYTHING), due(tempo, 120));
    }

    @Test
    void whoeverLooksLessCloselyIsShownNewsLessOften() {
        RefreshSchedule tempo = afterQuickReading();
        assertEquals(Optional.empty(), tempo.due(at(29), WindowVisibility.UNFOCUSED, false));
        assertEquals(
                Optional.of(RefreshScope.NODES),
                tempo.due(at(30), WindowVisibility.UNFOCUSED, false));
        assertEquals(Optional.empty(), tempo.due(at(99), WindowVisibility.MINIMIZED, false));
        assertEquals(
                Optional.of(RefreshScope.EVERYTHING),
                tempo.due(at(300), WindowVisibility.MINIMIZED, false));
        assertEquals(
                Optional.of(RefreshScope.EVERYTHING),
                tempo.due(at(300), WindowVisibility.FOCUSED, false),
                "coming back shows it at once");
    }

    @Test
    void whileTheLineIsCutOnlyTheCheapIsTriedAndEverMoreSeldom() {
        RefreshSchedule tempo = afterQuickReading().after(cut(RefreshScope.NODES, 10));
        assertEquals(Optional.empty(), due(tempo, 29));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 30));
        tempo = tempo.after(cut(RefreshScope.NODES, 30));
        assertEquals(Optional.empty(), due(tempo, 69));
        assertEquals(
                Optional.of(RefreshScope.NODES), due(tempo, 70), "the lists are due but not tried");
        for (int i = 0; i < 100; i++) {
            tempo = tempo.after(cut(RefreshScope.NODES, 70));
        }
        assertEquals(Duration.ofMinutes(5), tempo.nodesEvery(WindowVisibility.FOCUSED));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 370));
        assertEquals(at(370), tempo.next(at(71), WindowVisibility.FOCUSED));
    }

    /// Returns the schedule after many reads through `bao-1` that have ended so.
    private static RefreshSchedule afterMany(ClusterSnapshot read) {
        RefreshResult result =
                RefreshResult.of(
                        RefreshScope.EVERYTHING, at(0), at(1), read, Example.address("bao-1"));
        RefreshSchedule tempo = afterQuickReading();
        for (int i = 0; i < 10; i++) {
            tempo = tempo.after(result);
        }
        return tempo;
    }

    private static ClusterSnapshot failing(VaultFailure why) {
        return Example.snapshot(Example.VAULT_1_20, List.of(), List.of())
                .withToken(new Part.Unreadable<>(why));
    }

    private static FailedRequest to(String node) {
        return new FailedRequest("GET", Example.address(node), "/v1/auth/token/lookup-self");
    }

    @Test
    void theEndOfAnOutageIsSeenWithinTenSecondsWhileANodeAnswers() {
        List<VaultFailure> outages =
                List.of(
                        new VaultFailure.Standby(to("bao-1"), ""),
                        new VaultFailure.Sealed(to("bao-1"), SealStatus.SEALED),
                        new VaultFailure.NotVault(to("bao-1"), 502, "Bad Gateway"),
                        new VaultFailure.Unreachable(to("former-leader"), "connection refused"));

        for (VaultFailure why : outages) {
            RefreshSchedule tempo = afterMany(failing(why));
            assertEquals(Optional.empty(), due(tempo, 10), why::brief);
            assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 11), why::brief);
        }
    }

    @Test
    void listsThatOnlyLackAnActiveNodeKeepTheirUsualInterval() {
        ClusterSnapshot read =
                Example.snapshot(Example.BAO_2_7, List.of(), List.of())
                        .withSecrets(
                                new Part.Unreadable<>(new VaultFailure.Standby(to("bao-1"), "")));

        assertEquals(Duration.ofSeconds(30), afterMany(read).allEvery(WindowVisibility.FOCUSED));
    }

    @Test
    void aSilentClusterAndARateLimitAreStillAskedEverMoreSeldom() {
        List<VaultFailure> others =
                List.of(
                        new VaultFailure.Unreachable(to("bao-1"), "connection refused"),
                        new VaultFailure.RateLimited(to("bao-0"), "too many requests", ""));

        for (VaultFailure why : others) {
            assertEquals(
                    Duration.ofMinutes(5),
                    afterMany(failing(why)).nodesEvery(WindowVisibility.FOCUSED),
                    why::brief);
        }
    }

    /// A server that is stuck costs minutes of waiting, which are no load on it.
    @Test
    void aLongWaitForNothingDoesNotDelayTheNextTry() {
        RefreshResult stuck =
                new RefreshResult(
                        RefreshScope.EVERYTHING,
                        at(60),
                        Duration.ofSeconds(60),
                        Optional.of(SampleCluster.GONE),
                        Optional.of(SampleCluster.GONE),
                        false);
        RefreshSchedule tempo = afterQuickReading().after(stuck);
        assertEquals(Duration.ofSeconds(20), tempo.nodesEvery(WindowVisibility.FOCUSED));
    }

    @Test
    void evenAMinimizedWindowLooksAgainFiveMinutesAfterAFailure() {
        RefreshSchedule tempo = afterQuickReading().after(cut(RefreshScope.NODES, 10));
        assertEquals(Duration.ofSeconds(200), tempo.nodesEvery(WindowVisibility.MINIMIZED));
        tempo = tempo.after(cut(RefreshScope.NODES, 210));
        assertEquals(Duration.ofMinutes(5), tempo.nodesEvery(WindowVisibility.MINIMIZED));
    }

    @Test
    void aLineThatIsWholeAgainIsFollowedByEverythingAtOnce() {
        RefreshSchedule tempo =
                afterQuickReading()
                        .after(cut(RefreshScope.NODES, 10))
                        .after(good(RefreshScope.NODES, 30, Duration.ofMillis(5)));
        assertEquals(Optional.of(RefreshScope.EVERYTHING), due(tempo, 30));
        tempo = tempo.after(good(RefreshScope.EVERYTHING, 31, Duration.ofMillis(40)));
        assertEquals(Optional.empty(), due(tempo, 31));
    }

    @Test
    void listsThatFailWhileTheLineIsGoodBackOffByThemselves() {
        RefreshSchedule tempo = afterQuickReading().after(listsFailed(30));
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 40));
        tempo = tempo.after(good(RefreshScope.NODES, 40, Duration.ofMillis(5)));
        assertEquals(1, tempo.lists(), "nodes that answer prove nothing about lists");
        assertEquals(
                at(90), tempo.next(at(41), WindowVisibility.FOCUSED), "when lists are tried again");
        assertEquals(Optional.of(RefreshScope.NODES), due(tempo, 89));
        assertEquals(Optional.of(RefreshScope.EVERYTHING), due(tempo, 90));
        tempo = tempo.after(good(RefreshScope.EVERYTHING, 90, Duration.ofMillis(40)));
        assertEquals(0, tempo.lists());
    }

    @Test
    void aClockThatWasSetBackDoesNotStopTheReading() {
        assertTrue(due(afterQuickReading(), -3600).isPresent());
    }
}
