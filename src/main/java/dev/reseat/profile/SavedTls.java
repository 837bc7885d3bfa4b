package dev.reseat.profile;

import dev.reseat.text.TextFile;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// The TLS settings that the user has entered; each may be empty.
///
/// @param ca the trusted authorities; empty for the system's
/// @param certificate the client certificate
/// @param key its private key; empty if it is in the same file
/// @param serverName the name that the server's certificate must be for; empty for that of the address
/// @param pinned SHA-256 fingerprint of the only trusted certificate
public record SavedTls(
        String ca, String certificate, String key, String serverName, String pinned) {
    public SavedTls {
        ca = absolute(ca);
        certificate = absolute(certificate);
        key = absolute(key);
    }

    /// Returns true for a client certificate in a PKCS#12 file, which has a passphrase.
    public static boolean needsPassphrase(String certificate) {
        return TextFile.bare(certificate).matches("(?i).*[.](p12|pfx)");
    }

    /// Completes a path, because the next start can be in another folder. Leaves those of other systems as they are.
    private static String absolute(String copied) {
        String typed = TextFile.bare(copied);
        if (typed.isEmpty() || typed.matches("[/\\\\].*|[A-Za-z]:.*")) {
            return typed;
        }
        try {
            return typed.matches("~([/\\\\].*)?")
                    ? Path.of(System.getProperty("user.home", "."), typed.substring(1)).toString()
                    : Path.of(typed).toAbsolutePath().normalize().toString();
        } catch (InvalidPathException _) {
            return typed;
        }
    }
}
