package dev.reseat.profile;

import dev.reseat.vault.address.ContextName;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Names a new connection for which the user has typed no name.
public final class ConnectionName {
    private ConnectionName() {}

    /// Returns the host. In Kubernetes, returns the context's telling part, with namespace or StatefulSet if another cluster has that
    /// name.
    ///
    /// @param contexts those of the user's kubeconfig, as far as they are known
    public static String suggested(
            NodeAddress address,
            SavedRoute route,
            List<SavedConnection> saved,
            Collection<String> contexts) {
        if (!(route.tunnel().orElse(null) instanceof Tunnel.Kubernetes to)) {
            return address.shownHost();
        }
        Stream<String> used = saved.stream().map(s -> s.route().context());
        String context =
                ContextName.telling(to.context(), Stream.concat(contexts.stream(), used).toList());
        List<SavedConnection> others =
                saved.stream()
                        .filter(s ->
                                !s.route().place().equals(route.place())
                                        || !to.includes(s.route().pod()))
                        .toList();
        boolean sharesNamespace =
                others.stream().anyMatch(s -> s.route().place().equals(route.place()));
        return others.stream().noneMatch(s -> s.name().equals(context))
                ? context
                : context + "/" + (sharesNamespace ? to.cluster() : to.namespace());
    }
}
