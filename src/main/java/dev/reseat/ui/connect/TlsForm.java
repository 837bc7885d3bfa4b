package dev.reseat.ui.connect;

import dev.reseat.profile.SavedTls;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.ClientCertificate;
import dev.reseat.vault.TextFile;
import dev.reseat.vault.TlsSettings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The texts typed for TLS, as [SavedTls] explains them.
///
/// @param passphrase opens the client certificate; never saved
public record TlsForm(
        StringProperty ca,
        StringProperty certificate,
        StringProperty key,
        StringProperty serverName,
        StringProperty pinned,
        StringProperty passphrase) {
    /// Nothing, a host name or an IP address. Container networks have names with underscores.
    private static final String NAME =
            "([\\w-]{1,63}([.][\\w-]{1,63})*)?|[\\da-fA-F.]*:[\\da-fA-F.]*:[\\da-fA-F.:]*";

    /// Returns an error message for a text that is no path or no name. Doesn't access the disk.
    static Optional<String> mistake(SavedTls typed) {
        return Stream.of(typed.ca(), typed.certificate(), typed.key())
                .filter(path -> !isPath(path))
                .findFirst()
                .map(path -> Messages.text("connect.fileMissing", path))
                .or(() ->
                        typed.serverName().matches(NAME)
                                ? Optional.empty()
                                : Optional.of(
                                        Messages.text(
                                                "connect.serverName.invalid", typed.serverName())));
    }

    private static boolean isPath(String typed) {
        try {
            var _ = Path.of(typed);
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /// Names a field without which the client certificate is of no use.
    Optional<String> missing() {
        return locked().getValue() && passphrase.get().isEmpty()
                ? Optional.of(Messages.text("connect.passphrase"))
                : Optional.empty();
    }

    /// Returns the typed settings, without a client certificate whose passphrase is missing. Call it only without
    /// [#mistake(SavedTls)].
    TlsSettings settings(SavedTls typed) {
        return new TlsSettings(
                typed.ca().isEmpty() ? null : Path.of(typed.ca()),
                typed.certificate().isEmpty() || missing().isPresent() ? null : own(typed),
                typed.serverName(),
                typed.pinned());
    }

    private ClientCertificate own(SavedTls typed) {
        Path certificate = Path.of(typed.certificate());
        return locked().getValue()
                ? new ClientCertificate(certificate, certificate, passphrase.get())
                : new ClientCertificate(
                        certificate, typed.key().isEmpty() ? certificate : Path.of(typed.key()));
    }

    /// True if the client certificate is in a PKCS#12 file, which has a passphrase.
    ObservableValue<Boolean> locked() {
        return certificate.map(file -> TextFile.bare(file).matches("(?i).*[.](p12|pfx)"));
    }
}
