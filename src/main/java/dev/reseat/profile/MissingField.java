package dev.reseat.profile;

/// A field without which no server accepts the sign-in.
///
/// @param header the header's name; empty for other kinds
public record MissingField(Kind kind, String header) {
    public enum Kind {
        CLIENT_CERTIFICATE,
        /// The user name or role ID.
        NAME,
        /// The token, password or JWT.
        SECRET,
        HEADER,
        PASSPHRASE
    }

    MissingField(Kind kind) {
        this(kind, "");
    }
}
