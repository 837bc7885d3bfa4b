package dev.reseat.ui.connect;

import dev.reseat.profile.SavedTls;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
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
    /// Names a field without which the client certificate is of no use.
    Optional<String> missing() {
        return locked().getValue() && passphrase.get().isEmpty()
                ? Optional.of(Messages.text("connect.passphrase"))
                : Optional.empty();
    }

    /// True if the client certificate is in a PKCS#12 file, which has a passphrase.
    ObservableValue<Boolean> locked() {
        return certificate.map(SavedTls::needsPassphrase);
    }
}
