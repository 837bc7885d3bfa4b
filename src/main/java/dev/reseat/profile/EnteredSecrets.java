package dev.reseat.profile;

import java.util.Map;

/// The secrets that the user has entered for a connection. Each may be empty. They are never saved with it.
///
/// @param secret the password, secret ID, JWT or token
/// @param passphrase opens the client certificate
/// @param headers values by name; blank for those that the environment or the keychain has
public record EnteredSecrets(String secret, String passphrase, Map<String, String> headers) {
    /// Leaves out the secrets, so that they can't get into a log.
    @Override
    public String toString() {
        return "secrets";
    }
}
