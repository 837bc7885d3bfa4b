package dev.reseat.truth;

import java.time.Duration;
import java.util.SplittableRandom;

/// The round trip between Reseat and the nodes. Clients, other administrators and [Truth] are always near.
enum Distance {
    NEAR(Duration.ZERO),
    FAR(Duration.ofMillis(80));

    private final Duration roundTrip;

    Distance(Duration roundTrip) {
        this.roundTrip = roundTrip;
    }

    /// Draws one far seed of 1 and 2, one of 3 and 4, and so on. A remainder would follow the rules that choose the faults.
    static Distance of(long seed) {
        boolean evenIsFar = new SplittableRandom(Math.ceilDiv(seed, 2)).nextBoolean();
        return evenIsFar == (seed % 2 == 0) ? FAR : NEAR;
    }

    Duration roundTrip() {
        return roundTrip;
    }

    String label() {
        return this == NEAR ? "no delay" : "delay of " + roundTrip.toMillis() + " ms";
    }
}
