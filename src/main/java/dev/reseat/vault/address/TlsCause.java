package dev.reseat.vault.address;

/// The reason for a failed TLS connection, as far as it decides which setting fixes it.
public enum TlsCause {
    /// The server's certificate is signed by an authority that the connection doesn't trust.
    UNKNOWN_AUTHORITY,
    /// The server's certificate is signed by itself, and the connection doesn't trust it.
    SELF_SIGNED,
    /// The server's certificate doesn't cover its address.
    OTHER_NAME,
    /// The server's certificate has expired, or is unusable for another reason.
    NEEDS_RENEWAL,
    /// The user's CA certificates can't be read.
    CA_FILE,
    /// The user's own certificate is missing, unreadable or refused.
    CLIENT_CERTIFICATE,
    OTHER
}
