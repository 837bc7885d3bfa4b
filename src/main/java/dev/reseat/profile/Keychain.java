package dev.reseat.profile;

import java.io.IOException;

/// The system's keychain. Blocks, so don't call it on the FX thread. An [IOException] has a clause for the user as its message, for
/// example that the keychain is locked or refuses the secret.
public interface Keychain {
    /// Returns the secret of an entry; empty if there is none.
    String read(String entry) throws IOException;

    /// Stores the secret of an entry in place of an older one. An empty secret deletes the entry.
    void store(String entry, String secret) throws IOException;
}
