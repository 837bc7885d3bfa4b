package dev.reseat.ui.connect.model;

import dev.reseat.profile.SavedTls;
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
    /// True if the client certificate is in a PKCS#12 file, which has a passphrase.
    public ObservableValue<Boolean> locked() {
        return certificate.map(SavedTls::needsPassphrase);
    }
}
