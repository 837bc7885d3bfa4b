package dev.reseat.vault.address;

import java.net.Proxy;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The settings for reaching a cluster, apart from its first address.
///
/// @param others more addresses of the same cluster, to try in this order
/// @param proxy null for the environment's choice, [Proxy#NO_PROXY] for none; never used for this computer
/// @param headers what a proxy before the server wants with each request to an entered address
/// @param tunnel null to reach the cluster directly
/// @param clusterId the `cluster_id` without which no sign-in begins; empty for any
/// @param avoided IDs of clusters at which no sign-in begins
public record Route(
        List<NodeAddress> others,
        @Nullable Proxy proxy,
        ExtraHeaders headers,
        @Nullable Tunnel tunnel,
        String clusterId,
        Set<String> avoided) {
    public static final Route USUAL = new Route(List.of(), null, ExtraHeaders.NONE);

    public Route(List<NodeAddress> others, @Nullable Proxy proxy, ExtraHeaders headers) {
        this(others, proxy, headers, null, "", Set.of());
    }

    public Route with(ExtraHeaders other) {
        return new Route(others, proxy, other, tunnel, clusterId, avoided);
    }

    public Route to(String cluster, Set<String> not) {
        return new Route(others, proxy, headers, tunnel, cluster, not);
    }

    public Route withOthers(List<NodeAddress> addresses) {
        return new Route(addresses, proxy, headers, tunnel, clusterId, avoided);
    }

    public Route {
        others = List.copyOf(others);
        avoided = Set.copyOf(avoided);
    }

    /// Returns true if a sign-in may begin at the cluster with this ID.
    public boolean admits(String id) {
        return (clusterId.isEmpty() || clusterId.equals(id)) && !avoided.contains(id);
    }
}
