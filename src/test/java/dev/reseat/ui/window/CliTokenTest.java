package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.signin.OfferedSettings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CliTokenTest {
    private final FakeCluster cluster = new FakeCluster(SampleCluster.full());
    private final WindowModel model = Pictures.connected(cluster, new FakePast());
    private final CliToken cliToken = new CliToken(model);
    private final Helper helper = new Helper();

    /// Keeps what it is given, unless it is broken.
    private static final class Helper implements TokenHelper {
        private String kept = "";
        private boolean broken;

        @Override
        public String command() {
            return "vault-keychain";
        }

        @Override
        public Token get(NodeAddress server) {
            throw new AssertionError("nobody asked for a token");
        }

        @Override
        public void store(NodeAddress server, Token token) throws IOException {
            if (broken) {
                throw new IOException("it ended with code 1");
            }
            kept = server + " " + token.reveal();
        }
    }

    private void configured() {
        model.connect()
                .offer(
                        new OfferedSettings(
                                null, null, null, null, null, null, null, helper, null, null));
    }

    private String said() {
        return model.services().notifications().textProperty().get();
    }

    @Test
    void onlyATokenOfOursIsOfferedAndOnlyToAHelper() {
        configured();
        assertEquals(Optional.empty(), cliToken.offer(), "the token was pasted");
        cluster.issued(Optional::empty);
        assertTrue(cliToken.offer().orElseThrow().contains("vault-keychain"));
        model.connect().offer(OfferedSettings.NOTHING);
        assertEquals(Optional.empty(), cliToken.offer(), "there is no helper");
    }

    @Test
    void onceTheCliUsesItNobodyIsOfferedToRevokeIt() {
        configured();
        cluster.issued(Optional::empty);
        cliToken.run();
        assertEquals(SampleCluster.ADDRESS + " s.issued", helper.kept);
        assertEquals(Optional.empty(), model.signOut().offer());
        assertTrue(said().contains("stored the token"), this::said);
    }

    @Test
    void aTokenThatTheCliUsesIsNotRevokedByAnEarlierRequest() {
        configured();
        cluster.issued(Optional::empty);
        Deque<Runnable> afterTheReload = new ArrayDeque<>();
        model.askBeforeLeaving(revoke -> !afterTheReload.add(revoke));
        model.signOut().run();
        cliToken.run();
        afterTheReload.remove().run();
        assertEquals(Optional.empty(), model.connectionProperty().get());
        assertDoesNotThrow(() -> model.signOut().revocation().join(), "the fake has no such token");
    }

    @Test
    void aHelperThatFailsChangesNothing() {
        configured();
        helper.broken = true;
        cluster.issued(Optional::empty);
        cliToken.run();
        assertTrue(model.signOut().offer().isPresent());
        assertTrue(said().contains("it ended with code 1"), this::said);
    }
}
