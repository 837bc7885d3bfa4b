package dev.reseat.ui.connect.model;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Cuts a pasted page such as `/ui/vault/secrets` off an address. A gateway's path can look the same, so the server decides:
/// an address is shortened only if no server answers at the whole one, and one does at the shorter. Blocks, and sends no token.
///
/// @param stored the addresses of the selected connection, which only the user changes
record AddressShortener(Function<ServerAddress, Greeting> greeter, List<NodeAddress> stored) {
    /// Returns the server with each new address shortened as far as needed.
    ServerAddress shorten(ServerAddress server) {
        Route route = server.route();
        return new ServerAddress(
                shorten(server, server.address()),
                server.namespace(),
                server.tls(),
                server.readOnly(),
                route.withOthers(
                        route.others().stream().map(other -> shorten(server, other)).toList()));
    }

    private NodeAddress shorten(ServerAddress server, NodeAddress whole) {
        boolean wrong =
                !stored.contains(whole)
                        && !whole.shorter().isEmpty()
                        && greet(server, whole) instanceof Greeting.NotMet not
                        && not.why().mayBeThePath();
        return wrong ? shorter(server, whole).orElse(whole) : whole;
    }

    /// Returns a failure that offers the shorter address, if a stored one is a page of the server. Otherwise the same failure.
    VaultFailure explain(ServerAddress server, VaultFailure why) {
        NodeAddress whole = server.address();
        boolean wrong =
                stored.contains(whole)
                        && !whole.shorter().isEmpty()
                        && why.mayBeThePath()
                        && greet(server, whole) instanceof Greeting.NotMet;
        return (wrong ? shorter(server, whole) : Optional.<NodeAddress>empty())
                .<VaultFailure>map(to ->
                        new VaultFailure.Elsewhere(
                                why.tried(), "a server responds only at " + to, to))
                .orElse(why);
    }

    private Optional<NodeAddress> shorter(ServerAddress server, NodeAddress whole) {
        return whole.shorter().stream()
                .filter(at -> greet(server, at) instanceof Greeting.Met)
                .findFirst();
    }

    private Greeting greet(ServerAddress server, NodeAddress only) {
        Route direct = server.route().withOthers(List.of());
        return greeter.apply(
                new ServerAddress(
                        only, server.namespace(), server.tls(), server.readOnly(), direct));
    }
}
