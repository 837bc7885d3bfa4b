package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.vault.answer.VaultFailure;
import org.junit.jupiter.api.Test;

class SignInAdviceTest {
    @Test
    void aFailureWithoutAdviceLeavesNoGap() {
        VaultFailure why =
                new VaultFailure.RouteFailed(
                        Example.refused().tried(), "ssh has ended", "", "Connection refused");

        assertEquals("ssh has ended. Message: Connection refused", SignInAdvice.of(why, true));
    }
}
