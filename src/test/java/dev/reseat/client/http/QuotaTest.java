package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import okhttp3.Headers;
import okio.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays a rate limit quota as the servers have it: a number of requests in each interval, and perhaps a block after one more.
class QuotaTest {
    private static final NodeAddress NODE = new NodeAddress("http://node");
    private static final ByteString LIMIT =
            ByteString.encodeUtf8("{\"errors\":[\"rate limit quota exceeded\"]}");

    private final PassingTime time = new PassingTime();
    private final RequestPace pace = new RequestPace(time);
    private final List<Duration> sent = new ArrayList<>();
    private int rate = Integer.MAX_VALUE;
    private Duration interval = Duration.ofSeconds(1);
    private Duration block = Duration.ZERO;
    private Duration blockedUntil = Duration.ZERO;
    private long window;
    private int used;
    private int overruns;

    private boolean admits() {
        Duration now = time.elapsed();
        sent.add(now);
        if (now.compareTo(blockedUntil) < 0) {
            return false;
        }
        if (now.dividedBy(interval) != window) {
            window = now.dividedBy(interval);
            used = 0;
        }
        if (++used <= rate) {
            return true;
        }
        overruns++;
        blockedUntil = now.plus(block);
        return false;
    }

    private int read(String path) throws RequestFailedException {
        ReadRequest question = ReadRequest.get(NODE, path);
        RequestPace.Attempt attempt =
                () ->
                        new ReadResponse(
                                question,
                                admits() ? 200 : 429,
                                Headers.of(),
                                LIMIT,
                                null,
                                new TokenRedactor(null));
        return pace.send(question, RequestPace.Kind.READING, attempt, () -> {}).status();
    }

    private void read(int readings) throws RequestFailedException {
        for (int i = 0; i < readings; i++) {
            assertEquals(200, read("sys/mounts/m" + i));
        }
    }

    private boolean change() {
        pace.beforeChange(NODE);
        return admits();
    }

    private Duration lastGap() {
        return sent.getLast().minus(sent.get(sent.size() - 2));
    }

    private void blockOnce() throws RequestFailedException {
        blockedUntil = time.elapsed().plusSeconds(10);
        read(1);
    }

    @Test
    void untilARefusalNothingWaits() throws Exception {
        read(100);
        assertTrue(change());
        read(100);

        assertEquals(Duration.ZERO, time.elapsed());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 10, 30})
    void afterTheFirstRefusalNoChangeIsRefused(int perSecond) throws Exception {
        rate = perSecond;
        // The worst start: the first second spans two full intervals.
        time.pause(Duration.ofMillis(900));
        read(rate);
        time.pause(Duration.ofMillis(200));
        read(rate + 1);

        for (int checks = 1; checks < 40; checks++) {
            read(checks);
            assertTrue(change());
        }
    }

    @Test
    void readingsAreSpreadAtHalfTheRateThatPassedUntilSomeQuietMinutes() throws Exception {
        rate = 10;
        read(30);
        assertEquals(Duration.ofMillis(200), lastGap());
        assertEquals(1, overruns);

        time.pause(NodePace.QUIET);
        read(5);

        assertEquals(Duration.ZERO, lastGap());
    }

    @Test
    void aRunKeepsTheRoomForItsChangesWhenThePaceRecovers() throws Exception {
        rate = 10;
        try (var _ = pace.beginRun()) {
            read(11);
            time.pause(NodePace.QUIET);
            read(10);

            assertTrue(change());
        }
    }

    @Test
    void aRefusedChangeLowersThePace() throws Exception {
        pace.noteRefusal(NODE);
        read(2);

        assertTrue(lastGap().isPositive());
    }

    @Test
    void aQuotaThatBlocksIsOverrunOnce() throws Exception {
        rate = 20;
        interval = Duration.ofSeconds(3);
        block = Duration.ofSeconds(10);

        read(200);

        assertEquals(1, overruns);
    }

    @Test
    void afterTheSecondBlockNothingIsReadForSomeMinutes() throws Exception {
        blockOnce();
        assertTrue(pace.blocked().isEmpty());
        assertThrows(RequestFailedException.class, this::blockOnce);
        int before = sent.size();

        RequestFailedException unsent = assertThrows(RequestFailedException.class, () -> read(1));

        assertTrue(unsent.why().brief().contains("quota"));
        assertEquals(before, sent.size());
        time.pause(Duration.ofSeconds(10));
        assertEquals(200, read("auth/token/lookup-self"));
        time.pause(NodePace.QUIET);
        read(1);
    }

    @Test
    void aRunReadsOnAfterTheSecondBlock() throws Exception {
        try (var _ = pace.beginRun()) {
            blockOnce();
            blockOnce();
            blockOnce();

            assertTrue(pace.blocked().isPresent());
        }
    }

    @Test
    void aLimitWithoutAnEndIsWaitedForOnceAndNotByEachReading() throws Exception {
        rate = 0;

        for (int i = 0; i < 50; i++) {
            assertEquals(429, read("sys/mounts/m" + i));
        }

        assertEquals(NodePace.PATIENCE, time.elapsed());
    }
}
