package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/// The addresses that the token may be sent to: those that the user entered or accepted, and listed nodes on the same
/// host. Neither a redirect nor `sys/leader` alone adds an address. Thread-safe.
public final class TrustedAddresses {
    private static final String NOT_ACCEPTED = "you haven’t accepted that address yet";

    private final NodeAddress typed;
    private final List<NodeAddress> others;
    private volatile Set<NodeAddress> listed = Set.of();
    private final Set<NodeAddress> mentioned = ConcurrentHashMap.newKeySet();
    private final Set<NodeAddress> accepted = ConcurrentHashMap.newKeySet();
    private volatile NodeAddress entry;
    private volatile boolean agent;
    private volatile @Nullable Leader leader;
    private volatile @Nullable NodeAddress relay;
    private final Map<String, NodeAddress> given = new ConcurrentHashMap<>();
    private final AtomicReference<String> clusterId = new AtomicReference<>("");
    private final Map<NodeAddress, VaultFailure> foreign = new ConcurrentHashMap<>();

    /// @param published the address that standbys redirect to
    /// @param own the address that leads there from here
    private record Leader(NodeAddress published, NodeAddress own) {}

    public TrustedAddresses(NodeAddress typed) {
        this(typed, List.of());
    }

    /// @param typed the entered address that answered
    /// @param others all other addresses that the user entered for the same cluster
    public TrustedAddresses(NodeAddress typed, List<NodeAddress> others) {
        this.typed = typed;
        this.others = List.copyOf(others);
        this.entry = typed;
        accept(others);
    }

    /// The address that the cluster is read through: the one that the user entered, or another node's while that is gone.
    public NodeAddress entry() {
        return entry;
    }

    public void enter(NodeAddress address) {
        entry = address;
    }

    /// The address that the user entered, and through which the sign-in went.
    public NodeAddress typed() {
        return typed;
    }

    /// Remembers the route to the active node, where that isn't the address that it publishes.
    public void lead(NodeAddress published, NodeAddress own) {
        leader = new Leader(published, own);
    }

    /// The route to the node that was active last, if that isn't the address that it publishes.
    public Optional<NodeAddress> leader() {
        return Optional.ofNullable(leader).map(Leader::own);
    }

    /// Remembers the address at which standbys pass requests on to the active node, which has no route of its own.
    ///
    /// @param at null for none
    public void relayAt(@Nullable NodeAddress at) {
        relay = at;
    }

    boolean relays(NodeAddress at) {
        return at.equals(relay);
    }

    /// Sets the address that the user has given a node.
    ///
    /// @param address null to remove it
    public void give(String node, @Nullable NodeAddress address) {
        if (address == null) {
            given.remove(node);
        } else if (usable(address)) {
            given.put(node, address);
        }
    }

    /// The address that the user has given a node by hand.
    public Optional<NodeAddress> given(String node) {
        return Optional.ofNullable(given.get(node));
    }

    /// Returns true if the user has named more than one address.
    public boolean several() {
        return !others.isEmpty() || !given.isEmpty();
    }

    /// Compares the cluster that answers at an address with the first one that answered. An address of another cluster gets no token
    /// until this one answers there again. A sealed node tells no ID.
    Optional<VaultFailure> misrouted(FailedRequest tried, String id, String name) {
        if (!id.isEmpty()) {
            String own = clusterId.updateAndGet(first -> first.isEmpty() ? id : first);
            if (own.equals(id)) {
                foreign.remove(tried.address());
                return Optional.empty();
            }
            VaultFailure why = new VaultFailure.OtherCluster(tried, id, name);
            foreign.put(tried.address(), why);
            return Optional.of(why);
        }
        return Optional.empty();
    }

    public List<NodeAddress> entered() {
        return Stream.concat(Stream.of(typed), others.stream()).toList();
    }

    public List<NodeAddress> others() {
        return others;
    }

    /// Allows requests only to entered addresses from now on, because only there an agent adds the token.
    public void useAgent() {
        agent = true;
    }

    /// Adds the nodes of the cluster's list, all at once, because one node's address can decide about another's. Ignores one with
    /// a `?` or `#`, because appended paths would not be part of the path.
    synchronized void list(NodeAddress... nodes) {
        Set<NodeAddress> all = new HashSet<>(listed);
        for (NodeAddress node : nodes) {
            if (usable(node)) {
                all.add(node);
            }
        }
        listed = all;
    }

    /// Adds an address that only shows where the cluster is. It never gets the token.
    public void mention(NodeAddress address) {
        if (usable(address)) {
            mentioned.add(address);
        }
    }

    public void accept(Collection<NodeAddress> addresses) {
        addresses.stream().filter(TrustedAddresses::usable).forEach(accepted::add);
    }

    /// Returns true if the last answer at an address came from another cluster.
    public boolean isForeign(NodeAddress address) {
        return foreign.containsKey(address);
    }

    /// Everything that the cluster has named for itself and its nodes.
    public Set<NodeAddress> named() {
        return Stream.concat(listed.stream(), mentioned.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Listed nodes that get the token once the user accepts them.
    public Set<NodeAddress> unaccepted() {
        return listed.stream()
                .filter(a -> objection(a).filter(NOT_ACCEPTED::equals).isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean usable(NodeAddress address) {
        HttpUrl url = HttpUrl.parse(address.value());
        return url != null && url.query() == null && url.fragment() == null;
    }

    /// Returns why the token must not be sent there, as a clause. Empty if it may be.
    public Optional<String> objection(NodeAddress address) {
        VaultFailure other = foreign.get(address);
        if (other != null) {
            return Optional.of(other.brief());
        }
        if (address.equals(typed)) {
            return Optional.empty();
        }
        if (given.containsValue(address)) {
            return address.unencrypted() && scheme(typed).equals("https")
                    ? Optional.of("that address has no TLS, and the connection does")
                    : Optional.empty();
        }
        if (agent && !others.contains(address)) {
            return Optional.of("only the agent has the token, and it adds that at its own address");
        }
        if (!listed.contains(address) && !accepted.contains(address)) {
            return Optional.of("neither you nor the cluster’s list of nodes named that address");
        }
        if (scheme(typed).equals("https") && !scheme(address).equals("https")) {
            return Optional.of("the cluster names that node without TLS");
        }
        if (address.local() && !typed.local()) {
            return Optional.of("the cluster names that node by an address of your own computer");
        }
        return accepted.contains(address) || sameHost(address)
                ? Optional.empty()
                : Optional.of(NOT_ACCEPTED);
    }

    /// Behind a tunnel, `localhost` is another computer for the cluster than for the user. It is the same if the entered port is one
    /// of its nodes.
    private boolean sameHost(NodeAddress address) {
        return typed.local()
                ? address.local()
                        && listed.stream().anyMatch(a -> a.local() && port(a) == port(typed))
                : address.host().equals(typed.host());
    }

    public static int port(NodeAddress address) {
        HttpUrl url = HttpUrl.parse(address.value());
        return url == null ? 0 : url.port();
    }

    /// Returns the failure of a request that must not carry the token. Empty if it may.
    public Optional<VaultFailure> withheld(FailedRequest tried) {
        VaultFailure other = foreign.get(tried.address());
        if (other != null) {
            return Optional.of(other);
        }
        return objection(tried.address())
                .map(why ->
                        why.equals(NOT_ACCEPTED)
                                ? new VaultFailure.NotAccepted(tried)
                                : new VaultFailure.TokenWithheld(tried, why));
    }

    /// Finds the known address that a redirect points to. Empty if there is none, or if the token must not be sent there.
    Optional<NodeAddress> target(HttpUrl location) {
        Leader active = leader;
        if (active != null
                && leadsTo(active.published(), location)
                && objection(active.own()).isEmpty()) {
            return Optional.of(active.own());
        }
        return Stream.of(Set.of(typed), listed, accepted)
                .flatMap(Set::stream)
                .filter(a -> leadsTo(a, location) && objection(a).isEmpty())
                .findFirst();
    }

    /// Returns true if a URL is on this server, whatever its path.
    public static boolean leadsTo(NodeAddress address, HttpUrl location) {
        HttpUrl base = HttpUrl.parse(address.value());
        return base != null
                && base.scheme().equals(location.scheme())
                && base.host().equals(location.host())
                && base.port() == location.port();
    }

    private static String scheme(NodeAddress address) {
        HttpUrl url = HttpUrl.parse(address.value());
        return url == null ? "" : url.scheme();
    }
}
