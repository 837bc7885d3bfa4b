package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.function.Executable;

final class Failures {
    private Failures() {}

    static TunnelFailure assertFails(TunnelFailure.Kind kind, String sentence, Executable call) {
        TunnelFailure failure = assertThrows(TunnelFailure.class, call);
        assertEquals(
                kind + ": " + sentence,
                failure.kind() + ": " + failure.sentence(),
                failure.output());
        return failure;
    }
}
