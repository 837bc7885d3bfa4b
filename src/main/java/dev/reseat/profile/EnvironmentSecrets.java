package dev.reseat.profile;

import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The token, second factor and headers of the user's environment. They go only to the environment's address.
public final class EnvironmentSecrets {
    private final OfferedSettings offer;

    /// Another address of the environment's server, which the user has accepted.
    private final @Nullable NodeAddress moved;

    public EnvironmentSecrets(OfferedSettings offer) {
        this(offer, null);
    }

    private EnvironmentSecrets(OfferedSettings offer, @Nullable NodeAddress moved) {
        this.offer = offer;
        this.moved = moved;
    }

    /// Returns the secrets of a newer reading of the environment. An accepted address stays accepted.
    public EnvironmentSecrets with(OfferedSettings now) {
        return new EnvironmentSecrets(now, moved);
    }

    /// Lets the secrets follow to another address of their server, which the user has accepted. They follow only on the same
    /// host, and not if they would lose their encryption.
    public EnvironmentSecrets moved(NodeAddress from, NodeAddress to) {
        boolean same =
                from.shorter().contains(to) || (to.host().equals(from.host()) && !to.unencrypted());
        return new EnvironmentSecrets(offer, same && belongTo(from) ? to : null);
    }

    /// Returns the token with its source, if it may go to this address.
    public Optional<Sourced<Token>> token(NodeAddress address) {
        return only(address, offer.token());
    }

    /// Returns a token that belongs to no server: that of a variable, while no address is set. A token file may belong to any.
    public Optional<Token> tokenWithoutAddress() {
        return Optional.ofNullable(offer.token())
                .filter(_ -> offer.address() == null)
                .filter(token -> List.of("VAULT_TOKEN", "BAO_TOKEN").contains(token.from()))
                .map(Sourced::value);
    }

    String factor(NodeAddress address) {
        return only(address, offer.factor()).map(Sourced::value).orElse("");
    }

    ExtraHeaders headers(NodeAddress address) {
        return only(address, offer.headers()).map(Sourced::value).orElse(ExtraHeaders.NONE);
    }

    private <T> Optional<Sourced<T>> only(NodeAddress address, @Nullable Sourced<T> secret) {
        return belongTo(address) ? Optional.ofNullable(secret) : Optional.empty();
    }

    private boolean belongTo(NodeAddress address) {
        Sourced<String> own = offer.address();
        return own != null
                && (address.equals(NodeAddress.typed(own.value())) || address.equals(moved));
    }
}
