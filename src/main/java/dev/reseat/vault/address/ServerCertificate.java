package dev.reseat.vault.address;

import java.time.Duration;
import java.time.Instant;

/// A certificate of the chain that a server shows.
///
/// @param subject its common name and the first hosts that it covers, such as `CN=bao, bao.example.com`
/// @param fingerprint SHA-256 of the certificate, written as `openssl x509 -fingerprint -sha256` does
public record ServerCertificate(
        String subject, String issuer, Instant begins, Instant ends, String fingerprint) {
    private static final Duration SOON = Duration.ofDays(30);

    /// Returns true if it should be renewed now.
    public boolean endsSoon(Instant now) {
        return ends.isBefore(now.plus(SOON));
    }

    public long daysLeft(Instant now) {
        return Duration.between(now, ends).toDays();
    }
}
