package dev.reseat.vault;

import java.net.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How to reach a cluster, apart from its first address.
///
/// @param others more addresses of the same cluster, to try in this order
/// @param proxy null for the environment's choice, [Proxy#NO_PROXY] for none; never used for this computer
/// @param headers what a proxy before the server wants with each request to an entered address
/// @param tunnel null to reach the cluster directly
/// @param clusterId the `cluster_id` without which no sign-in begins; empty for any
public record Route(
        List<NodeAddress> others,
        @Nullable Proxy proxy,
        ExtraHeaders headers,
        @Nullable Tunnel tunnel,
        String clusterId) {
    public static final Route USUAL = new Route(List.of(), null, ExtraHeaders.NONE);

    public Route(List<NodeAddress> others, @Nullable Proxy proxy, ExtraHeaders headers) {
        this(others, proxy, headers, null, "");
    }

    public Route with(ExtraHeaders other) {
        return new Route(others, proxy, other, tunnel, clusterId);
    }

    public Route through(@Nullable Tunnel other) {
        return new Route(others, proxy, headers, other, clusterId);
    }

    public Route to(String cluster) {
        return new Route(others, proxy, headers, tunnel, cluster);
    }

    public Route withOthers(List<NodeAddress> addresses) {
        return new Route(addresses, proxy, headers, tunnel, clusterId);
    }

    public Route {
        others = List.copyOf(others);
    }
}
