package dev.reseat.vault.signin;

import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Connection settings of the CLIs in the user's environment, each with its source: `BAO_ADDR` or `VAULT_ADDR` and so on.
/// Null for what is unset.
///
/// @param helper the CLIs' program that keeps tokens; null if none is set
/// @param factor the second factor from `BAO_MFA` or `VAULT_MFA`, as in [Login]; null if unset
public record OfferedSettings(
        @Nullable Sourced<String> address,
        @Nullable Sourced<Token> token,
        @Nullable Sourced<String> namespace,
        @Nullable Sourced<String> caCertificate,
        @Nullable Sourced<String> clientCertificate,
        @Nullable Sourced<String> clientKey,
        @Nullable Sourced<String> serverName,
        @Nullable TokenHelper helper,
        @Nullable Sourced<String> factor,
        @Nullable Sourced<ExtraHeaders> headers) {
    public static final OfferedSettings NOTHING = new OfferedSettings(null, null, null);

    public OfferedSettings(
            @Nullable Sourced<String> address,
            @Nullable Sourced<Token> token,
            @Nullable Sourced<String> namespace) {
        this(address, token, namespace, null, null, null, null, null, null, null);
    }

    /// A value and its source.
    ///
    /// @param from the name of a variable or the path of a file
    public record Sourced<T>(T value, String from) {}

    public Optional<Sourced<Token>> offeredToken() {
        return Optional.ofNullable(token);
    }
}
