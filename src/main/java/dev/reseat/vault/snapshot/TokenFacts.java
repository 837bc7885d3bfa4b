package dev.reseat.vault.snapshot;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Properties of the token, from `auth/token/lookup-self`.
///
/// @param displayName the server's name for the token's owner
/// @param expires by this computer's clock, which also runs while the computer sleeps; null if it never expires (root)
/// @param usesLeft remaining requests; 0 means unlimited. Every read uses one, so Reseat warns about limited tokens
public record TokenFacts(
        String displayName, List<String> policies, @Nullable Instant expires, int usesLeft) {
    public TokenFacts {
        policies = List.copyOf(policies);
    }

    public Optional<Instant> expiry() {
        return Optional.ofNullable(expires);
    }
}
