package dev.reseat.profile;

import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.ProxyAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A reason why nothing may be sent with a connection.
///
/// @param value the invalid text; empty if it may have a secret
/// @param why a sentence or clause for the user; empty if the kind says it all
public record ConnectionMistake(Kind kind, String value, String why) {
    /// Nothing, a host name or an IP address. Container networks have names with underscores.
    private static final String HOST =
            "([\\w-]{1,63}([.][\\w-]{1,63})*)?|[\\da-fA-F.]*:[\\da-fA-F.]*:[\\da-fA-F.:]*";

    public enum Kind {
        /// A name of the way through Kubernetes or SSH.
        TUNNEL,
        ADDRESS,
        NAMESPACE,
        PATH,
        SERVER_NAME,
        OTHER_ADDRESS,
        /// A secret meant for an encrypted connection would reach the next address in the clear.
        OTHER_ADDRESS_UNENCRYPTED,
        PROXY,
        HEADER,
        HEADERS_UNENCRYPTED
    }

    /// Finds the first mistake. Doesn't access the disk.
    ///
    /// @param texts the fields of a connection by name, as typed or from [SavedConnection#texts()]
    public static Optional<ConnectionMistake> in(
            Map<String, String> texts, EnteredSecrets entered) {
        return explained(Kind.TUNNEL, "", SavedConnection.of(texts).route().problem())
                .or(() ->
                        explained(
                                Kind.ADDRESS,
                                "",
                                ServerAddress.problemWith(text(texts, "address"))))
                .or(() -> inNamespace(text(texts, "namespace")))
                .or(() -> inNamespace(text(texts, "signInNamespace")))
                .or(() -> inTls(SavedConnection.of(texts).tls()))
                .or(() -> inRoute(texts, entered));
    }

    private static Optional<ConnectionMistake> inNamespace(String path) {
        return when(path.matches(".*(\\s|://).*"), Kind.NAMESPACE, path);
    }

    private static Optional<ConnectionMistake> inTls(SavedTls tls) {
        return Stream.of(tls.ca(), tls.certificate(), tls.key())
                .flatMap(path -> when(!isPath(path), Kind.PATH, path).stream())
                .findFirst()
                .or(() ->
                        when(!tls.serverName().matches(HOST), Kind.SERVER_NAME, tls.serverName()));
    }

    private static boolean isPath(String typed) {
        try {
            var _ = Path.of(typed);
            return true;
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private static Optional<ConnectionMistake> inRoute(
            Map<String, String> texts, EnteredSecrets entered) {
        NodeAddress first = NodeAddress.typed(text(texts, "address"));
        boolean headers = !text(texts, "headers").isEmpty();
        return ConnectionExtras.split(text(texts, "otherAddresses"))
                .flatMap(other -> inOther(first, other).stream())
                .findFirst()
                .or(() -> explained(Kind.PROXY, "", ProxyAddress.problemWith(text(texts, "proxy"))))
                .or(() -> inHeaders(entered.headers()))
                .or(() -> when(first.unencrypted() && headers, Kind.HEADERS_UNENCRYPTED, ""));
    }

    private static Optional<ConnectionMistake> inOther(NodeAddress first, String typed) {
        NodeAddress other = NodeAddress.typed(typed);
        boolean weaker = other.unencrypted() && !first.unencrypted();
        return explained(Kind.OTHER_ADDRESS, other.toString(), ServerAddress.problemWith(typed))
                .or(() -> when(weaker, Kind.OTHER_ADDRESS_UNENCRYPTED, other.toString()));
    }

    private static Optional<ConnectionMistake> inHeaders(Map<String, String> headers) {
        try {
            var _ = new ExtraHeaders(headers);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return explained(Kind.HEADER, "", Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private static String text(Map<String, String> texts, String field) {
        return texts.getOrDefault(field, "").strip();
    }

    private static Optional<ConnectionMistake> explained(
            Kind kind, String value, Optional<String> problem) {
        return problem.map(why -> new ConnectionMistake(kind, value, why));
    }

    private static Optional<ConnectionMistake> when(boolean wrong, Kind kind, String value) {
        return wrong ? Optional.of(new ConnectionMistake(kind, value, "")) : Optional.empty();
    }
}
