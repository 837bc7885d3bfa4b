package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Only raft has voters, also for a token that may not ask for them.
class OtherStorageTest {
    private static VaultFailure whyNoMembers(String storage) {
        try (AuthServer server = new AuthServer()) {
            server.on(
                    "sys/seal-status",
                    """
                    {"initialized":true,"sealed":false,"version":"2.7.2","storage_type":"%s"}\
                    """
                            .formatted(storage));
            server.on("auth/userpass/login/alex", AuthServer.TOKEN);
            server.on(
                    "sys/storage/raft/configuration",
                    _ ->
                            AuthServer.answer(
                                    403,
                                    "{\"errors\":[\"1 error occurred:\\n\\t* permission denied\\n\\n\"]}"));
            Outcome outcome = server.login(_ -> new CompletableFuture<>());
            try (Cluster cluster = assertInstanceOf(Outcome.SignedIn.class, outcome).cluster()) {
                List<ClusterSnapshot> seen = new ArrayList<>();
                cluster.read(seen::add);
                return assertInstanceOf(Part.Unreadable.class, seen.getLast().raft()).why();
            }
        }
    }

    @Test
    void aDenialHidesNoVotersOnPostgreSql() {
        assertInstanceOf(VaultFailure.NotOffered.class, whyNoMembers("postgresql"));
    }

    @Test
    void aDenialMayHideVotersOnRaftAndOnAStorageWithoutAName() {
        assertInstanceOf(VaultFailure.Denied.class, whyNoMembers("raft"));
        assertInstanceOf(VaultFailure.Denied.class, whyNoMembers(""));
    }
}
