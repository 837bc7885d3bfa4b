package dev.reseat.vault.answer;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.address.Tunnel;
import java.time.Duration;
import java.util.Optional;

/// The reason why a request to a server got no useful answer. [#what()] and [#advice()]
/// describe each case to the user; the server's own text is kept if there is any. A `clause`
/// says what happened, without a period, and a `cure` what to do, as a sentence.
public sealed interface VaultFailure {
    /// A server's answer to every request in a namespace that doesn't exist.
    String NO_NAMESPACE = "namespace not found";

    /// The usual clause of [RateLimited].
    String RATE_LIMITED = "the server’s rate limit was reached";

    FailedRequest tried();

    /// No server answers: connection refused, unknown host, no route, or a broken connection.
    record Unreachable(FailedRequest tried, String words) implements VaultFailure {}

    /// No answer within the time limit for reads.
    record TimedOut(FailedRequest tried, Duration limit) implements VaultFailure {}

    /// The server's certificate is not trusted.
    ///
    /// @param flaw what is wrong with it, such as `has expired`
    /// @param shown the certificate; the user can trust it for this connection
    record Untrusted(
            FailedRequest tried,
            String flaw,
            String cure,
            ServerCertificate shown,
            String words,
            TlsCause cause)
            implements VaultFailure {}

    /// There is no TLS connection, for a reason other than a certificate that the user could trust.
    record TlsFailed(FailedRequest tried, String clause, String cure, String words, TlsCause cause)
            implements VaultFailure {
        public TlsFailed(FailedRequest tried, String clause, String cure, String words) {
            this(tried, clause, cure, words, TlsCause.OTHER);
        }
    }

    /// The token is missing, unknown, expired or used up. The server answers a bare `permission denied` (recorded as
    /// "mounts-no-token"); a refusal by policy comes framed.
    ///
    /// @param cause what the server's answer tells about the token, as a sentence; empty if nothing
    record TokenRefused(FailedRequest tried, String cause) implements VaultFailure {
        public TokenRefused(FailedRequest tried) {
            this(tried, "");
        }
    }

    /// A policy doesn't allow it.
    record Denied(FailedRequest tried, RequiredRight right) implements VaultFailure {}

    /// A control group holds the read until somebody approves it. Reseat keeps nothing that could complete it.
    ///
    /// @param right the right that the control group guards
    record Held(FailedRequest tried, RequiredRight right) implements VaultFailure {}

    /// The server is sealed or was never initialized. Both answer 503 `Vault is sealed`.
    record Sealed(FailedRequest tried, SealStatus seal) implements VaultFailure {}

    /// A standby that redirects its clients, or a cluster that is electing a leader.
    ///
    /// @param hint the address that it redirects to; empty if it names none
    record Standby(FailedRequest tried, String hint) implements VaultFailure {}

    /// The server is at another address: a proxy leads there, or this port speaks another protocol.
    record Elsewhere(FailedRequest tried, String clause, NodeAddress to) implements VaultFailure {}

    /// Something before the server refuses requests that don't satisfy it too, such as an identity-aware proxy.
    ///
    /// @param page the host of the page where it wants people to sign in; empty if it names none
    /// @param words the beginning of its answer
    record ProxyRefused(FailedRequest tried, int status, String page, String words)
            implements VaultFailure {}

    /// The path exists on other servers but not on this one (404 `unsupported path`, `enterprise-only feature`).
    record NotOffered(FailedRequest tried, String words) implements VaultFailure {}

    record NotFound(FailedRequest tried, String words) implements VaultFailure {}

    /// A limit of the server (recorded as "quota-health") or of a gateway has refused the request, and Reseat waits no longer.
    record RateLimited(FailedRequest tried, String clause, String words) implements VaultFailure {}

    /// A lease count quota is full (429). Waiting doesn't help until leases end.
    record QuotaFull(FailedRequest tried, String words) implements VaultFailure {}

    /// The server refused a valid request for another reason.
    record Rejected(FailedRequest tried, int status, String words) implements VaultFailure {}

    /// The answer is not from Vault or OpenBao, but from a proxy, a web server or another program.
    ///
    /// @param words the beginning of the answer, so that the user can recognize it
    record NotVault(FailedRequest tried, int status, String words) implements VaultFailure {
        /// Returns true for the statuses of a gateway that has no working node.
        public boolean mayLackNode() {
            return status >= 502 && status <= 504;
        }
    }

    /// This server doesn't support namespaces. It would ignore the header and act on its root, so Reseat sends nothing.
    record NamespaceIgnored(FailedRequest tried, Namespace namespace, String server)
            implements VaultFailure {}

    /// The token was not sent: only the cluster names this node's address, and the user hasn't accepted it yet.
    record NotAccepted(FailedRequest tried) implements VaultFailure {}

    /// The token was not sent: neither the user nor the cluster's list named this address, or it has no TLS although the
    /// connection does.
    record TokenWithheld(FailedRequest tried, String words) implements VaultFailure {}

    /// The node wasn't asked, because the cluster names one address for several nodes.
    record AddressShared(FailedRequest tried) implements VaultFailure {}

    /// Another cluster answers than the one that was expected.
    ///
    /// @param id its `cluster_id`; empty if it tells none
    /// @param name its own name; may be empty
    record OtherCluster(FailedRequest tried, String id, String name) implements VaultFailure {}

    /// A tunnel can't be opened, or an address leads to another node than it should.
    record RouteFailed(FailedRequest tried, String clause, String cure, String words)
            implements VaultFailure {}

    /// The answer exceeds a limit.
    ///
    /// @param limit with its unit, such as `4 MiB`
    record TooLarge(FailedRequest tried, String limit) implements VaultFailure {}

    /// An auth method issued no token.
    record NoToken(FailedRequest tried, String clause, String cure, String words)
            implements VaultFailure {}

    /// Describes the failure as a clause without a period.
    default String brief() {
        return switch (this) {
            // The words tell whether the server or the way to it has failed.
            case Unreachable f ->
                    Tunnel.Kubernetes.podAt(f.tried().address())
                            .map(pod -> "the pod %s isn’t reachable (%s)".formatted(pod, f.words()))
                            .orElse("no server answers at " + f.tried().address());
            case TimedOut f ->
                    "no answer from %s within %s s"
                            .formatted(f.tried().address(), f.limit().toSeconds());
            case Untrusted f -> "the certificate of " + f.tried().address() + " " + f.flaw();
            case TlsFailed f -> f.clause();
            case TokenRefused _ -> "the server doesn’t accept this token";
            case Denied f -> "the token lacks " + f.right().lacking();
            case Held f -> "a control group has held " + f.right().needed() + " for approval";
            case Sealed f when f.seal() == SealStatus.NOT_INITIALISED ->
                    "the server at " + f.tried().address() + " is not initialized";
            case Sealed f when f.seal() == SealStatus.REMOVED ->
                    "the server at " + f.tried().address() + " was removed from its cluster";
            case Sealed f -> "the server at " + f.tried().address() + " is sealed";
            case Standby f when f.hint().isEmpty() -> "the cluster has no active node right now";
            case Standby f ->
                    "the node at %s is a standby and redirects to %s"
                            .formatted(f.tried().address(), f.hint());
            case Elsewhere f -> f.clause();
            case ProxyRefused f when f.page().isEmpty() ->
                    "a proxy before the server at %s refused the request with status %s"
                            .formatted(f.tried().address(), f.status());
            case ProxyRefused f ->
                    "a proxy before the server at %s wants you to sign in at %s first"
                            .formatted(f.tried().address(), f.page());
            case NotOffered _ -> "this server doesn’t support that";
            case NotFound f when f.words().equals(NO_NAMESPACE) ->
                    "the server doesn’t have this namespace";
            case NotFound _ -> "the server has nothing by that name";
            case RateLimited f -> f.clause();
            case QuotaFull f -> "the server answered “" + f.words() + "”";
            case Rejected f when f.status() >= 500 && !f.words().isEmpty() ->
                    "the server refused with status %s: “%s”"
                            .formatted(f.status(), f.words().replaceAll("\\s+", " "));
            case Rejected f -> "the server refused with status " + f.status();
            case NotVault f when f.mayLackNode() ->
                    "%s answers with status %s, possibly from a gateway that reaches no node"
                            .formatted(f.tried().address(), f.status());
            case NotVault f ->
                    "something at %s responds, but not like Vault or OpenBao"
                            .formatted(f.tried().address());
            case NamespaceIgnored f ->
                    f.server() + " doesn’t support namespaces and would act on root";
            case NotAccepted f -> "you haven’t accepted the address " + f.tried().address();
            case TokenWithheld f -> "the token was not sent to " + f.tried().address();
            case AddressShared f ->
                    "several nodes share the address %s, so any of them may respond"
                            .formatted(f.tried().address());
            case OtherCluster f -> "another cluster answers at " + f.tried().address();
            case TooLarge f -> "the answer has more than " + f.limit();
            case NoToken f -> f.clause();
            case RouteFailed f -> f.clause();
        };
    }

    default String what() {
        String b = brief();
        // Programs and addresses keep their spelling.
        boolean name = b.matches("(?s)(?:ssh|kubectl|https?:)\\W.*");
        return (name ? b : Character.toUpperCase(b.charAt(0)) + b.substring(1)) + ".";
    }

    /// Returns [#what()] for a place that shows the server's [#words()] separately.
    default String headline() {
        return this instanceof Rejected f ? new Rejected(f.tried(), f.status(), "").what() : what();
    }

    /// Tells the user how to solve it, as a sentence.
    default String advice() {
        return switch (this) {
            case Unreachable f when Tunnel.Kubernetes.podAt(f.tried().address()).isPresent() ->
                    "Check the pod with kubectl.";
            case Unreachable _ ->
                    "Check the address and port, and whether a VPN or proxy is needed.";
            case TimedOut _ ->
                    "Check that the server is up and that no proxy or firewall drops the connection, then try again.";
            case Untrusted f -> f.cure();
            case TlsFailed f -> f.cure();
            case TokenRefused f when !f.cause().isEmpty() -> f.cause();
            case TokenRefused _ ->
                    "Sign in with a valid token; this one is missing, wrong, expired or used up.";
            case Denied f -> "Ask for a policy with " + f.right().needed() + ".";
            case Held _ ->
                    "Ask for a policy whose control group holds only changes (controlled_capabilities), then sign in again.";
            case Sealed f when f.seal() == SealStatus.NOT_INITIALISED ->
                    "Initialize it first (operator init).";
            case Sealed f when f.seal() == SealStatus.REMOVED ->
                    "Connect to another node. This one must join again with empty storage.";
            case Sealed _ -> "Unseal it, or connect to another node of the cluster.";
            case Standby f when f.hint().isEmpty() ->
                    "Wait a few seconds for the next leader, then try again.";
            case Standby _ -> "Connect to the active node’s own address.";
            case Elsewhere f -> "Use " + f.to() + " instead.";
            case ProxyRefused _ ->
                    "If it accepts a header instead, set that in VAULT_HEADERS and restart Reseat."
                            + " Otherwise, enter an address that leads past it.";
            case NotOffered _ -> "This version or edition doesn’t include it.";
            case NotFound _ -> "Check the name and the namespace.";
            case RateLimited _ -> "Wait a moment, then try again.";
            case QuotaFull _ -> "Revoke unused leases, or raise the quota.";
            case Rejected _ -> "See the server’s message and its log.";
            case NotVault f when f.mayLackNode() ->
                    "Read sys/health at each node’s own address. If one is active, see the gateway’s health check, limits and log.";
            case NotVault _ ->
                    "Check the address. It may belong to a proxy or another program, or need https instead of http.";
            case NamespaceIgnored f ->
                    "Connect without the namespace " + f.namespace().label() + ".";
            case NotAccepted _ ->
                    "Accept it if it belongs to your cluster, so that Reseat can send your token there.";
            case TokenWithheld _ -> "Connect to that node by its own address.";
            case AddressShared _ ->
                    "To see each node, give it its own address, or connect through Kubernetes or SSH.";
            case OtherCluster _ -> "Check where this address leads, then sign in again.";
            case TooLarge _ -> "Select a namespace with fewer mounts.";
            case NoToken f -> f.cure();
            case RouteFailed f -> f.cure();
        };
    }

    /// Returns true if the failure says nothing about the requested item (network, token or server trouble), so earlier
    /// data may still be right.
    default boolean leavesOpen() {
        return switch (this) {
            case Unreachable _,
                    TimedOut _,
                    Untrusted _,
                    TlsFailed _,
                    TokenRefused _,
                    Sealed _,
                    Standby _,
                    Elsewhere _,
                    OtherCluster _,
                    ProxyRefused _,
                    RateLimited _,
                    QuotaFull _,
                    RouteFailed _,
                    NotVault _ ->
                    true;
            case Rejected f -> f.status() >= 500;
            case Denied _,
                    Held _,
                    NotOffered _,
                    NotFound _,
                    NamespaceIgnored _,
                    NotAccepted _,
                    TokenWithheld _,
                    AddressShared _,
                    TooLarge _,
                    NoToken _ ->
                    false;
        };
    }

    /// Returns true if a server has answered as it does below a wrong path of its address. False for an outage, because a shorter path
    /// of the same gateway may lead to another cluster.
    default boolean mayBeThePath() {
        return switch (this) {
            case NotVault f -> f.status() < 429;
            case Rejected f -> f.status() < 429;
            case NotFound _,
                    NotOffered _,
                    TokenRefused _,
                    Denied _,
                    ProxyRefused _,
                    Standby _,
                    Sealed _ ->
                    true;
            default -> false;
        };
    }

    /// Returns true if a server has answered with a certificate that Reseat doesn't accept. That says nothing about its health.
    default boolean certificateRejected() {
        return this instanceof Untrusted
                || lacksAuthority()
                || (this instanceof TlsFailed f && f.cause() == TlsCause.SELF_SIGNED);
    }

    /// Returns true if the certificate of the CA that signed the server's would solve it.
    default boolean lacksAuthority() {
        return (this instanceof Untrusted u && u.cause() == TlsCause.UNKNOWN_AUTHORITY)
                || (this instanceof TlsFailed f && f.cause() == TlsCause.UNKNOWN_AUTHORITY);
    }

    /// Returns true if the token's policies keep it from the answer, so that asking again won't help.
    default boolean byPolicy() {
        return this instanceof Denied || this instanceof Held;
    }

    /// The address to use instead of the tried one. Empty if none is known.
    default Optional<NodeAddress> instead() {
        return this instanceof Elsewhere f ? Optional.of(f.to()) : Optional.empty();
    }

    /// The original text of the server or the operating system. Empty if there is none.
    default String words() {
        return "";
    }
}
