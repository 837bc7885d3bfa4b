package dev.reseat.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeClock;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// A round trip of 80 ms, on a clock that passes only while data is under way.
class DelayedOutputTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);

    private final FakeClock clock = new FakeClock();
    private final List<String> arrived = new CopyOnWriteArrayList<>();

    private final OutputStream receiver =
            new OutputStream() {
                @Override
                public void write(int one) {
                    arrived.add((char) one + " at " + clock.elapsed().toMillis());
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    for (int i = offset; i < offset + length; i++) {
                        write(bytes[i]);
                    }
                }
            };

    private void sendTogether(OutputStream out) throws IOException {
        clock.hold();
        out.write('a');
        out.write('b');
        clock.release();
        out.close();
    }

    @Test
    void aNewConnectionCostsOneRoundTripMore() throws IOException {
        sendTogether(DelayedOutput.of(receiver, ROUND_TRIP, clock));

        assertEquals(List.of("a at 120", "b at 120"), arrived);
    }

    @Test
    void laterDataTakesHalfARoundTrip() throws IOException {
        OutputStream out = DelayedOutput.of(receiver, ROUND_TRIP, clock);
        clock.pass(Duration.ofSeconds(1));

        sendTogether(out);

        assertEquals(List.of("a at 1040", "b at 1040"), arrived);
    }
}
