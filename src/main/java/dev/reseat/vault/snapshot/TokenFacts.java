package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Properties of the token, from `auth/token/lookup-self`.
///
/// @param displayName the server's name for the token's owner
/// @param expires by this computer's clock, which also runs while the computer sleeps; null if it never expires (root)
/// @param usesLeft remaining requests; 0 means unlimited. Every read uses one, so Reseat warns about limited tokens
/// @param namespace the one that has issued it
/// @param path the request that has issued it, such as `auth/userpass/login/ann`; empty if unknown
/// @param batch true for a batch token, which has no cubbyhole
public record TokenFacts(
        String displayName,
        List<String> policies,
        @Nullable Instant expires,
        int usesLeft,
        Namespace namespace,
        String path,
        boolean batch) {
    public TokenFacts {
        policies = List.copyOf(policies);
    }

    /// Returns true if a sign-in at this auth mount has issued it. No mount lies below another, so a prefix decides.
    public boolean cameFrom(MountLocation mount) {
        return mount.path().isAuth()
                && mount.namespace().equals(namespace)
                && path.startsWith(mount.path().value());
    }

    public Optional<Instant> expiry() {
        return Optional.ofNullable(expires);
    }
}
