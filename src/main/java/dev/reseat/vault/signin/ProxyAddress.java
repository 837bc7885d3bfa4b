package dev.reseat.vault.signin;

import dev.reseat.vault.address.ServerAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A proxy that a user or a variable names: `socks5://HOST:PORT`, `http://HOST:PORT` or `HOST:PORT`, the last two optionally with
/// `USER:PASSWORD@` before the host.
///
/// @param user empty if there is none
/// @param password never shown, logged or stored
public record ProxyAddress(Proxy proxy, String user, String password) {
    private static final Pattern FORM =
            Pattern.compile(
                    "(?i)(?:(socks5h?://)|(?:http://)?(?:([^/:]*):?([^/]*)@)?)"
                            + "([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");
    private static final int LAST_PORT = 65_535;

    /// Parses a proxy. Empty if the text has another form.
    public static Optional<ProxyAddress> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        boolean socks = parts.group(1) != null;
        int port = parts.group(5) != null ? Integer.parseInt(parts.group(5)) : socks ? 1080 : 80;
        if (port == 0 || port > LAST_PORT) {
            return Optional.empty();
        }
        // The host is resolved on use, because it may only become known later.
        InetSocketAddress at = InetSocketAddress.createUnresolved(parts.group(4), port);
        return Optional.of(
                new ProxyAddress(
                        new Proxy(socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, at),
                        decoded(parts.group(2)),
                        decoded(parts.group(3))));
    }

    private static String decoded(@Nullable String part) {
        try {
            // `URLDecoder` would turn a plus into a blank.
            return part == null
                    ? ""
                    : URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return part;
        }
    }

    /// Returns a sentence that says how to correct a proxy that a user typed for one connection. Empty if it is valid.
    public static Optional<String> problemWith(String typed) {
        String text = typed.strip();
        if (!ServerAddress.withoutUser(text).equals(text)) {
            return Optional.of(
                    "Leave out user name and password of the proxy. Set them in HTTPS_PROXY instead, which Reseat reads.");
        }
        return text.isEmpty() || isDirect(text) || (text.contains(":") && parse(text).isPresent())
                ? Optional.empty()
                : Optional.of(
                        "Write the proxy as http://host:port or socks5://host:port, or type none to connect directly.");
    }

    /// Returns the typed proxy. Null if there is none, so that the environment decides.
    public static @Nullable Proxy of(String typed) {
        return isDirect(typed.strip())
                ? Proxy.NO_PROXY
                : parse(typed).map(ProxyAddress::proxy).orElse(null);
    }

    private static boolean isDirect(String text) {
        return text.equalsIgnoreCase("none") || text.equalsIgnoreCase("direct");
    }

    @Override
    public String toString() {
        return "ProxyAddress[" + proxy + "]";
    }
}
