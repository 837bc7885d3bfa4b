package dev.reseat.vault.answer;

import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.TemporaryName;
import java.util.ArrayList;
import java.util.List;

/// A request exactly as it is sent, but without secrets. The preview, every *Copy as*, the journal and the POST itself use
/// this value.
///
/// @param path with `/v1/`
/// @param headers all headers that Reseat sets, in order, without the token
/// @param body JSON text, sent byte for byte as UTF-8
public record PlannedRequest(String method, String path, List<Header> headers, String body) {
    public record Header(String name, String value) {
        /// Makes a standby handle a request as it does by default. Every request has it, also every read.
        ///
        /// With `consistency_missing_header_forward`, standbys of OpenBao from 2.7 forward all others, even `sys/health`. The
        /// value is the default of all servers that know the header, and only matters beside `X-Vault-Index`.
        public static final Header OWN_STATE = new Header("X-Vault-Inconsistent", "fail");

        /// Makes a standby answer with a redirect where it would pass the request on to the active node.
        public static final Header NO_FORWARDING =
                new Header("X-Vault-No-Request-Forwarding", "true");
    }

    public PlannedRequest {
        headers = List.copyOf(headers);
    }

    /// Returns a copy that no other node may carry out.
    public PlannedRequest unforwarded() {
        List<Header> all = new ArrayList<>(headers);
        all.add(Header.NO_FORWARDING);
        return new PlannedRequest(method, path, all, body);
    }

    /// Returns true for the check of a file, whose program ends at once. A cut connection costs only its result.
    public boolean onlyChecksFile() {
        return path.contains(TemporaryName.PREFIX)
                && PluginProgram.ENDS_AT_ONCE.stream().allMatch(body::contains);
    }

    public boolean forbidsForwarding() {
        return headers.contains(Header.NO_FORWARDING);
    }
}
