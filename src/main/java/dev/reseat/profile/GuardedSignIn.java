package dev.reseat.profile;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Signs in with a connection, but sends no secret to another cluster than the one that it knows. Blocks.
///
/// @param saved true for a saved connection, whose marks the user has set. A new one, or that of the environment, gets the marks of
///     the saved connections to its cluster
public record GuardedSignIn(
        SignIn signIn, KnownClusters known, SavedConnection connection, boolean saved) {

    public sealed interface Result {}

    /// The server has accepted the login.
    ///
    /// @param connection with the cluster's identity, and the marks that it has got
    /// @param markedLike names the saved connections that gave it a mark
    public record Entered(Cluster cluster, SavedConnection connection, List<String> markedLike)
            implements Result {}

    /// An unexpected cluster answers. No password or token was sent.
    ///
    /// @param name the cluster's own name; may be empty
    /// @param knownAs the saved connections that know it
    /// @param accepted the connection to sign in with if the user accepts this cluster
    public record OtherCluster(
            Code code,
            ClusterIdentity expected,
            String name,
            List<SavedConnection> knownAs,
            SavedConnection accepted)
            implements Result {
        public enum Code {
            OTHER_ID,
            /// The same ID in another context or namespace, so one may be a restored copy.
            OTHER_PLACE,
            /// An unsealed server tells no ID, although it did before.
            NO_ID,
            /// The connection meets its first cluster, which another one marks as production.
            PRODUCTION
        }

        public ClusterIdentity found() {
            return accepted.cluster();
        }
    }

    public record Failed(VaultFailure why) implements Result {}

    /// The user has canceled a question.
    public record Cancelled() implements Result {}

    public GuardedSignIn with(SavedConnection changed) {
        return new GuardedSignIn(signIn, known, changed, saved);
    }

    /// Inspects the server. If a certain cluster is expected, secret headers are sent only where no server answers without them.
    public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
        return hasHeaders(server)
                        && anythingKnown()
                        && signIn.greet(server.with(ExtraHeaders.NONE), begun)
                                instanceof Greeting.Met met
                ? met
                : signIn.greet(server, begun);
    }

    /// Returns empty if the expected cluster has answered, or a sealed node, which tells no ID.
    public Optional<OtherCluster> unexpectedCluster(Greeting.Met met) {
        return met.seal().closed()
                ? Optional.empty()
                : unexpectedCluster(met.clusterId(), met.clusterName());
    }

    private Optional<OtherCluster> unexpectedCluster(String id, String name) {
        ClusterIdentity found = identity(id);
        // Accepting a server without an ID gives a new connection nothing to remember.
        List<ClusterIdentity> expected =
                found.known() || connection.cluster().known() ? expected() : List.of();
        if (!expected.isEmpty() && expected.stream().noneMatch(found::matches)) {
            return Optional.of(
                    other(code(expected.getFirst(), found), expected.getFirst(), found, name));
        }
        boolean unmarked =
                saved
                        && !connection.cluster().equals(found)
                        && connection.environment() != Environment.PRODUCTION
                        && known.knowing(found).stream().anyMatch(known::production);
        return unmarked
                ? Optional.of(
                        other(OtherCluster.Code.PRODUCTION, ClusterIdentity.UNKNOWN, found, name))
                : Optional.empty();
    }

    private static OtherCluster.Code code(ClusterIdentity expected, ClusterIdentity found) {
        if (!found.known()) {
            return OtherCluster.Code.NO_ID;
        }
        return found.id().equals(expected.id())
                ? OtherCluster.Code.OTHER_PLACE
                : OtherCluster.Code.OTHER_ID;
    }

    private OtherCluster other(
            OtherCluster.Code code, ClusterIdentity expected, ClusterIdentity found, String name) {
        return new OtherCluster(
                code, expected, name, known.knowing(found), known.protect(connection, found));
    }

    /// Returns the connection's own cluster. A new one expects those of the saved connections with its address.
    private List<ClusterIdentity> expected() {
        if (connection.cluster().known()) {
            return List.of(connection.cluster());
        }
        return known.saved().stream()
                .filter(s -> !saved && s.cluster().known() && s.sharesEntry(connection))
                .map(SavedConnection::cluster)
                .toList();
    }

    /// Signs in to the connection's server, whose headers are complete.
    public Result signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
        String id = connection.cluster().id();
        boolean settled = connection.cluster().known() && connection.cluster().equals(identity(id));
        // The sign-in sends the headers before it checks the ID.
        // Asking first prevents that, but opens a tunnel twice.
        boolean asksFirst =
                hasHeaders(server) ? anythingKnown() : !settled && !expected().isEmpty();
        if (asksFirst) {
            switch (greet(server, _ -> {})) {
                case Greeting.NotMet not -> {
                    return new Failed(not.why());
                }
                case Greeting.Met met when met.seal().closed() -> {
                    FailedRequest tried = new FailedRequest("GET", met.at(), "/v1/sys/seal-status");
                    return new Failed(new VaultFailure.Sealed(tried, met.seal()));
                }
                case Greeting.Met met -> {
                    Optional<OtherCluster> other = unexpectedCluster(met);
                    if (other.isPresent()) {
                        return other.get();
                    }
                    id = met.clusterId();
                }
            }
        }
        return signIn(server, login, asker, id, id.isEmpty() ? marked() : Set.of());
    }

    /// @param id of the only cluster that may get the login; empty for any
    /// @param avoided IDs of clusters that need a second look
    private Result signIn(
            ServerAddress server,
            Login login,
            SignInQuestion.Asker asker,
            String id,
            Set<String> avoided) {
        ClusterIdentity found = identity(id);
        boolean own = saved || connection.cluster().known();
        SavedConnection used = own ? connection : known.protect(connection, found);
        List<String> markedLike =
                known.leadingTo(connection, found)
                        .filter(other -> !own && known.stricter(other, connection))
                        .map(SavedConnection::name)
                        .toList();
        ServerAddress expecting =
                new ServerAddress(
                        server.address(),
                        server.namespace(),
                        server.tls(),
                        server.readOnly() || used.readOnly(),
                        server.route().to(id, avoided));
        return switch (signIn.signIn(expecting, login, asker)) {
            case Outcome.SignedIn in ->
                    new Entered(in.cluster(), used.knowing(identity(in.clusterId())), markedLike);
            case Outcome.Failed(VaultFailure.OtherCluster other)
                    when avoided.contains(other.id()) ->
                    unexpectedCluster(other.id(), other.name())
                            .<Result>map(stop -> stop)
                            .orElseGet(() -> signIn(server, login, asker, other.id(), Set.of()));
            case Outcome.Failed(VaultFailure.OtherCluster other) -> {
                ClusterIdentity now = identity(other.id());
                yield other(code(found, now), found, now, other.name());
            }
            case Outcome.Failed failed -> new Failed(failed.why());
            case Outcome.Cancelled _ -> new Cancelled();
        };
    }

    /// Returns false if the cluster's ID can't change anything, so that asking for it first would only take time.
    private boolean anythingKnown() {
        return !expected().isEmpty() || !marked().isEmpty();
    }

    /// Returns the IDs of the clusters that have a mark which this connection lacks.
    private Set<String> marked() {
        return known.saved().stream()
                .filter(s -> s.cluster().known() && known.stricter(s, connection))
                .map(s -> s.cluster().id())
                .collect(Collectors.toSet());
    }

    private static boolean hasHeaders(ServerAddress server) {
        return !server.route().headers().values().isEmpty();
    }

    private ClusterIdentity identity(String id) {
        return new ClusterIdentity(id, connection.route().place());
    }
}
