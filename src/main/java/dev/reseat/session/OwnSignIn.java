package dev.reseat.session;

import dev.reseat.reload.state.Damage;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds out whether giving the token up would lock the user out, because the auth mount that has issued it is down. Pure.
public final class OwnSignIn {

    private OwnSignIn() {}

    /// Finds that mount. Empty for a token that the user has brought, because that outlasts the connection.
    ///
    /// @param token as it was last read
    /// @param damage of a run that the snapshot may not show yet
    public static Optional<MountLocation> down(
            Connection on, Part<TokenFacts> token, Assessment now, Damage damage) {
        TokenFacts facts = token.known().orElse(null);
        if (facts == null || !on.cluster().ownsToken() || on.cluster().readOnly()) {
            return Optional.empty();
        }
        return Stream.of(
                        damage.mounts().stream(),
                        now.mounts().stream()
                                .filter(Assessment.Assessed::down)
                                .map(Assessment.Assessed::location),
                        now.snapshot().external().rows().stream()
                                .filter(row -> !row.down().isEmpty())
                                .map(ExternalMounts.Row::mount))
                .flatMap(mounts -> mounts)
                .filter(facts::cameFrom)
                .findFirst();
    }
}
