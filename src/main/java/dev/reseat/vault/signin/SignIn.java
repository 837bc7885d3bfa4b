package dev.reseat.vault.signin;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Inspects a server before sign-in, then signs in.
public interface SignIn {
    /// Inspects the server without a token, at the first address that answers. Blocks for up to ten seconds for each.
    ///
    /// @param begun receives each step that begins, on any thread
    Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun);

    default Greeting greet(ServerAddress server) {
        return greet(server, _ -> {});
    }

    /// Reads where people can sign in, as far as the server tells everyone. Most servers tell nothing. Empty if it fails.
    default List<AuthMount> authMounts(ServerAddress server) {
        return List.of();
    }

    /// Signs in at the first address that answers, and checks that the server accepts the token. Blocks, with most methods
    /// until the user has answered.
    Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker);

    sealed interface Greeting {
        /// The server is a Vault or an OpenBao.
        ///
        /// @param tls the protocol, such as `TLS 1.3`; empty over plain http
        /// @param certificates the server's own first, then their issuers; empty over plain http
        /// @param latency time between the first request and its answer, without connecting
        /// @param at which of the entered addresses answered
        /// @param clusterId empty if the server tells none, as while it is sealed
        /// @param agent true if an agent or proxy of the server has passed the answer on
        /// @param withoutRaft true if the server names another storage
        record Met(
                ServerTraits traits,
                SealStatus seal,
                NodeRole role,
                String clusterName,
                String tls,
                List<ServerCertificate> certificates,
                Duration latency,
                NodeAddress at,
                String clusterId,
                boolean agent,
                boolean withoutRaft)
                implements Greeting {}

        /// There is no server, or none that can be used.
        ///
        /// @param steps how far the attempt got; empty if nothing was sent
        record NotMet(VaultFailure why, List<ConnectionStep> steps) implements Greeting {}
    }

    sealed interface Outcome {
        /// The server accepted the token.
        ///
        /// @param clusterId empty if the server tells none
        record SignedIn(Cluster cluster, String clusterId) implements Outcome {}

        record Failed(VaultFailure why) implements Outcome {}

        /// The user has cancelled a question.
        record Cancelled() implements Outcome {}
    }
}
