package dev.reseat.vault.address;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The TLS settings with which a connection checks the server's identity and proves its own.
///
/// @param caCertificate a PEM file or folder that replaces the computer's trusted authorities; null to use those
/// @param own the client certificate; null for none
/// @param serverName the name that certificates must be for, also sent as SNI; empty for that of the address
/// @param pinned SHA-256 fingerprint of the only trusted certificate; empty to check as usual
public record TlsSettings(
        @Nullable Path caCertificate,
        @Nullable ClientCertificate own,
        String serverName,
        String pinned) {
    public TlsSettings(@Nullable Path caCertificate, @Nullable ClientCertificate own) {
        this(caCertificate, own, "", "");
    }

    public Optional<Path> ca() {
        return Optional.ofNullable(caCertificate);
    }
}
