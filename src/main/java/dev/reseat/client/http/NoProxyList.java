package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses `NO_PROXY`, the list of servers to connect to without a proxy, as Go does. Each entry can end in `:PORT`:
///
/// - a name, which includes its subdomains
/// - `.name` for the subdomains only
/// - an IP address, or a network such as `10.0.0.0/8`
/// - `*` for everything
///
/// This computer always counts as included.
record NoProxyList(List<String> entries) {
    static NoProxyList of(String value) {
        return new NoProxyList(
                Stream.of(value.toLowerCase(Locale.ROOT).split(","))
                        .map(String::strip)
                        .filter(e -> !e.isEmpty())
                        .toList());
    }

    static boolean isHere(String host) {
        String bare = bare(host.toLowerCase(Locale.ROOT));
        return NodeAddress.isLocalName(bare)
                || literal(bare)
                        .filter(a -> a.isLoopbackAddress() || a.isAnyLocalAddress())
                        .isPresent();
    }

    /// @param host a name or an address; IPv6 with or without brackets
    boolean has(String host, int port) {
        String bare = bare(host.toLowerCase(Locale.ROOT));
        Optional<InetAddress> address = literal(bare);
        return isHere(host) || entries.stream().anyMatch(e -> matches(e, bare, address, port));
    }

    private static boolean matches(
            String entry, String host, Optional<InetAddress> address, int port) {
        if (entry.equals("*")) {
            return true;
        }
        int slash = entry.indexOf('/');
        if (slash > 0) {
            return address.isPresent() && inNetwork(entry, slash, address.get());
        }
        String name = withoutPort(entry, port);
        if (address.isPresent()) {
            return literal(bare(name)).equals(address);
        }
        String below = name.startsWith("*.") ? name.substring(1) : name;
        return below.startsWith(".")
                ? host.endsWith(below)
                : host.equals(below) || host.endsWith("." + below);
    }

    /// Removes the port if it is the server's. An entry for another port becomes one that matches nothing.
    private static String withoutPort(String entry, int port) {
        int colon = entry.lastIndexOf(':');
        boolean six = entry.indexOf(':') != colon && !entry.endsWith("]") && !entry.contains("]:");
        if (colon < 0 || six || entry.endsWith("]")) {
            return entry;
        }
        return entry.substring(colon + 1).equals(String.valueOf(port))
                ? entry.substring(0, colon)
                : "/";
    }

    private static boolean inNetwork(String entry, int slash, InetAddress address) {
        Optional<InetAddress> network = literal(entry.substring(0, slash));
        String bits = entry.substring(slash + 1);
        if (network.isEmpty() || !bits.matches("\\d{1,3}")) {
            return false;
        }
        byte[] a = address.getAddress();
        byte[] n = network.get().getAddress();
        int rest = 8 * a.length - Integer.parseInt(bits);
        return a.length == n.length
                && rest >= 0
                && new BigInteger(1, a).xor(new BigInteger(1, n)).shiftRight(rest).signum() == 0;
    }

    private static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]")
                ? host.substring(1, host.length() - 1)
                : host;
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
