package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.FakeWindows;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignOutTest {
    private final FakeCluster cluster = new FakeCluster(SampleCluster.full());
    private final FakeWindows windows = new FakeWindows();
    private final WindowModel model =
            Pictures.signedIn(
                    Pictures.model(
                            FakeServices.of(
                                    Pictures.HERE,
                                    Pictures.CLOCK,
                                    new FakePast(),
                                    FakeServices.connections(),
                                    windows),
                            FakeSignIn.to(cluster)),
                    Environment.PRODUCTION);
    private final SignOut signOut = model.signOut();
    private int revoked;

    private Optional<VaultFailure> revoke() {
        revoked++;
        return Optional.empty();
    }

    private boolean connected() {
        return model.connectionProperty().get().isPresent();
    }

    @Test
    void aTokenThatWasEnteredIsNeverRevoked() {
        assertEquals(Optional.empty(), signOut.offer());
        cluster.issued(this::revoke);
        cluster.readOnly(true);
        assertEquals(Optional.empty(), signOut.offer());
    }

    @Test
    void justDisconnectingKeepsTheToken() {
        cluster.issued(this::revoke);
        model.disconnect();
        assertEquals(0, revoked);
    }

    @Test
    void whoAsksForItKnowsTheRiskAndEndsTheToken() {
        cluster.issued(this::revoke);
        assertTrue(signOut.offer().orElseThrow().endsWith("(can restart standbys)"));
        signOut.run();
        assertEquals(1, revoked);
        assertFalse(connected());
    }

    @Test
    void theTokenEndsAfterTheRunThatNeedsIt() {
        cluster.issued(this::revoke);
        cluster.whileRunEnds(() -> assertEquals(0, revoked));
        signOut.run();
        assertEquals(1, revoked);
    }

    @Test
    void aTokenThatLivesOnIsSaidWhereTheUserIsNow() {
        FailedRequest tried = new FailedRequest("POST", SampleCluster.ADDRESS, "/v1/x");
        cluster.issued(() -> Optional.of(new VaultFailure.Unreachable(tried, "refused")));
        signOut.run();
        assertEquals(
                List.of(
                        "Your token for bao.eu.example.com wasn’t revoked, because no server answers"
                                + " at https://bao.eu.example.com:8200."
                                + " It stays valid until it expires."),
                windows.said());
    }
}
