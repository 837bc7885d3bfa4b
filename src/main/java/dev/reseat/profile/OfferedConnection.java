package dev.reseat.profile;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The connection that the user's environment names.
public record OfferedConnection(OfferedSettings offer) {
    /// Guesses the environment of a new address. Anything but this computer is production until the user says otherwise.
    public static Environment guess(NodeAddress address) {
        return address.local() ? Environment.LOCAL : Environment.PRODUCTION;
    }

    /// Returns the fields that the environment can name, as it has them. The address comes first.
    public Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("address", text(offer.address()));
        texts.put("namespace", text(offer.namespace()));
        texts.put("ca", text(offer.caCertificate()));
        texts.put("clientCertificate", text(offer.clientCertificate()));
        texts.put("clientKey", text(offer.clientKey()));
        texts.put("serverName", text(offer.serverName()));
        return texts;
    }

    public AuthMethod method() {
        Sourced<String> address = offer.address();
        return address != null && address.from().endsWith("_AGENT_ADDR") && offer.token() == null
                ? AuthMethod.AGENT
                : AuthMethod.TOKEN;
    }

    /// Returns the connection. Its address is empty if the environment names none.
    public SavedConnection connection() {
        Map<String, String> texts = texts();
        texts.put("method", method().id());
        texts.put("environment", guess(NodeAddress.typed(text(offer.address()))).label());
        return SavedConnection.typed(texts);
    }

    private static String text(@Nullable Sourced<String> offered) {
        return offered == null ? "" : offered.value();
    }
}
