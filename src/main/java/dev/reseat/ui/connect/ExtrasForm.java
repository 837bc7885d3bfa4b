package dev.reseat.ui.connect;

import dev.reseat.profile.ConnectionExtras;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.ExtraHeaders;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.Route;
import dev.reseat.vault.ServerAddress;
import dev.reseat.vault.signin.ProxyAddress;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;

/// The values typed for a connection that most people leave empty, as [ConnectionExtras] explains them.
record ExtrasForm(
        StringProperty addresses,
        StringProperty proxy,
        StringProperty note,
        StringProperty signInNamespace,
        HeadersForm headers) {
    /// Returns an error message for an invalid address, proxy or header.
    Optional<String> mistake(SavedConnection typed) {
        NodeAddress first = new NodeAddress(typed.address());
        return Stream.of(addresses.get().split("[\\s,;]+"))
                .filter(other -> !other.isEmpty())
                .flatMap(other -> mistake(first, other).stream())
                .findFirst()
                .or(() -> ProxyAddress.problemWith(proxy.get()))
                .or(headers::mistake)
                .or(() ->
                        first.unencrypted() && !typed.extras().headers().isEmpty()
                                ? Optional.of(Messages.text("connect.headers.unencrypted"))
                                : Optional.empty());
    }

    /// A secret meant for an encrypted connection must not reach the next address in the clear.
    private static Optional<String> mistake(NodeAddress first, String typed) {
        NodeAddress other = NodeAddress.typed(typed);
        return ServerAddress.problemWith(typed)
                .map(why -> Messages.text("connect.others.mistake", other, why))
                .or(() ->
                        other.unencrypted() && !first.unencrypted()
                                ? Optional.of(Messages.text("connect.others.unencrypted", other))
                                : Optional.empty());
    }

    /// @param offered headers from the environment
    Route route(ConnectionExtras typed, ExtraHeaders offered) {
        return new Route(typed.others(), ProxyAddress.of(typed.proxy()), headers.with(offered));
    }
}
