package dev.reseat.vault.address;

import java.nio.file.Path;

/// Files with which Reseat identifies itself to servers that ask for a certificate.
///
/// @param certificate a PEM file with the certificate and those that signed it, or a PKCS#12 file
/// @param key a PEM file with its private key; can be the same file
/// @param passphrase opens the PKCS#12 file; empty for PEM files
public record ClientCertificate(Path certificate, Path key, String passphrase) {
    public ClientCertificate(Path certificate, Path key) {
        this(certificate, key, "");
    }

    /// Leaves out the passphrase, so that it can't get into a log.
    @Override
    public String toString() {
        return certificate + " " + key;
    }
}
