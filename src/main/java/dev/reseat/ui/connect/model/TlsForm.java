package dev.reseat.ui.connect.model;

import dev.reseat.profile.SavedTls;
import java.nio.file.Path;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The texts typed for TLS, as [SavedTls] explains them.
///
/// @param replaced the trusted certificate that the selected CA has replaced; empty if there is none
/// @param passphrase opens the client certificate; never saved
public record TlsForm(
        StringProperty ca,
        StringProperty certificate,
        StringProperty key,
        StringProperty serverName,
        StringProperty pinned,
        StringProperty replaced,
        StringProperty passphrase) {
    /// Lets a newly selected CA replace the trusted certificate, which would overrule it. That returns if the user removes the CA.
    void followAuthority() {
        ca.addListener((_, _, _) -> {
            if (!ca.get().isBlank() && !pinned.get().isEmpty()) {
                String before = pinned.get();
                pinned.set("");
                replaced.set(before);
            } else if (ca.get().isBlank() && !replaced.get().isEmpty()) {
                pinned.set(replaced.get());
            }
        });
        pinned.addListener((_, _, _) -> replaced.set(""));
    }

    /// Fills a field with a file that the user has selected. The same CA again counts too, and replaces a trusted certificate.
    public static void select(StringProperty field, Path file) {
        field.set("");
        field.set(file.toString());
    }

    /// True if the client certificate is in a PKCS#12 file, which has a passphrase.
    public ObservableValue<Boolean> locked() {
        return certificate.map(SavedTls::needsPassphrase);
    }
}
