package dev.reseat.vault.address;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Address of a server, and how to talk to it.
///
/// @param readOnly true to send nothing that changes the server
public record ServerAddress(
        NodeAddress address, Namespace namespace, TlsSettings tls, boolean readOnly, Route route) {
    private static final int LAST_PORT = 65_535;

    public ServerAddress(NodeAddress address, Namespace namespace, @Nullable Path caCertificate) {
        this(address, namespace, new TlsSettings(caCertificate, null), false, Route.USUAL);
    }

    /// All addresses that the user entered, in the order in which to try them.
    public List<NodeAddress> entered() {
        return Stream.concat(Stream.of(address), route.others().stream()).distinct().toList();
    }

    public ServerAddress at(NodeAddress other) {
        return new ServerAddress(other, namespace, tls, readOnly, route);
    }

    public ServerAddress with(ExtraHeaders headers) {
        return new ServerAddress(address, namespace, tls, readOnly, route.with(headers));
    }

    public ServerAddress in(Namespace other) {
        return new ServerAddress(address, other, tls, readOnly, route);
    }

    /// Returns a sentence that says how to correct a typed address. Empty if it is valid.
    public static Optional<String> problemWith(String typed) {
        String text = typed.strip();
        if (text.isEmpty()) {
            return Optional.of(
                    "Type the server’s address, for example https://vault.example.com:8200.");
        }
        if (text.length() > NodeAddress.LONGEST) {
            return Optional.of(
                    String.format(
                            Locale.US,
                            "Enter only the server’s address. This text has more than %,d characters.",
                            NodeAddress.LONGEST));
        }
        if (hasUser(text) || hasUser(CopiedAddress.withPage(text))) {
            return Optional.of(
                    "Leave out user name and password before the @: Reseat signs in with a token.");
        }
        String further = CopiedAddress.furtherIn(text);
        if (!further.isEmpty()) {
            return Optional.of(
                    "Enter only the server’s own address. This text also has " + further + ".");
        }
        String address = NodeAddress.typed(text).value();
        try {
            URI uri = new URI(address);
            if (uri.getScheme() == null || !uri.getScheme().matches("(?i)https?")) {
                return Optional.of(withoutScheme(address));
            }
            if (uri.getHost() == null && !namesHost(uri)) {
                return Optional.of(withoutHost(uri));
            }
            if (uri.getPort() > LAST_PORT) {
                return Optional.of("Write a port up to " + LAST_PORT + ".");
            }
            return Optional.empty();
        } catch (java.net.URISyntaxException e) {
            return Optional.of(
                    "Write the address as https://host:port, without blanks or brackets.");
        }
    }

    private static String withoutScheme(String address) {
        return address.startsWith("unix:")
                ? "Reseat can’t use a Unix socket. Enter an address where the server or its agent listens, for example"
                        + " http://127.0.0.1:8100."
                : "Begin the address with https:// or http://, for example https://"
                        + bare(address)
                        + (bare(address).contains(":") ? "" : ":8200")
                        + ".";
    }

    private static String withoutHost(URI uri) {
        String typed = uri.getRawAuthority() == null ? "" : uri.getRawAuthority();
        if (typed.matches("[0-9a-fA-F]*:[0-9a-fA-F:.]*:[0-9a-fA-F:.]*")) {
            return "Write an IPv6 address in brackets, for example https://[2001:db8::1]:8200.";
        }
        return typed.isEmpty()
                ? "Write a host name after " + uri.getScheme() + "://."
                : "Write the host name as DNS has it: %s has characters that it can’t contain."
                        .formatted(typed);
    }

    /// Returns the namespace in an address that was copied from the browser. Empty if it names none.
    public static String namespaceIn(String typed) {
        return CopiedAddress.namespaceIn(typed);
    }

    private static boolean hasUser(String text) {
        return !withoutUser(text).equals(text);
    }

    /// Accepts host names with an underscore. Java rejects them, but container networks use them.
    private static boolean namesHost(URI uri) {
        String authority = uri.getRawAuthority();
        return authority != null && authority.matches("[\\w.-]+(:\\d{1,5})?");
    }

    /// Removes user name and password before an `@` in the authority.
    public static String withoutUser(String text) {
        return text.replaceFirst("^([a-zA-Z][a-zA-Z0-9+.-]*://)?[^/?#]*@", "$1");
    }

    private static String bare(String text) {
        return text.replaceFirst("^[a-zA-Z][a-zA-Z0-9+.-]*://", "");
    }
}
