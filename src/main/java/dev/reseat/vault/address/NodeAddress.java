package dev.reseat.vault.address;

import java.net.IDN;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A node's API address without a trailing slash, such as `https://bao-0.example.com:8200`. User name and password are
/// removed, so that no message, log or journal contains them.
public record NodeAddress(String value) {
    /// Longest text of an address that a user can enter or import, in characters.
    public static final int LONGEST = 2_000;

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Pattern LOCAL_NAME = Pattern.compile("localhost[46]?(\\.localdomain)?");
    private static final Pattern LOCAL_NUMBER =
            Pattern.compile("127(\\.\\d{1,3}){3}|0\\.0\\.0\\.0|\\[::1?]");

    public NodeAddress {
        String bare = ServerAddress.withoutUser(value.strip()).replaceFirst("(?<!/)/++$", "");
        value = CopiedAddress.ascii(bare);
    }

    /// Finds the address in a text that a user has typed, pasted or set in a variable. Not for stored addresses.
    public static NodeAddress typed(String text) {
        return new NodeAddress(CopiedAddress.in(text));
    }

    /// Returns the addresses that a user may have meant if this one is a page of the server. They differ only in their path.
    public List<NodeAddress> shorter() {
        return CopiedAddress.shorter(value).stream().map(NodeAddress::new).toList();
    }

    /// The host in lower case without its port; empty if there is none. Unlike `URI.getHost()` it allows underscores, which
    /// names in container networks can have.
    public String host() {
        try {
            String authority = URI.create(value).getRawAuthority();
            return authority == null
                    ? ""
                    : PORT.matcher(authority).replaceFirst("").toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /// Returns true for two spellings of one address: scheme and host have no case, and the scheme's own port is optional.
    public boolean sameAs(NodeAddress other) {
        return normalized().equals(other.normalized());
    }

    private String normalized() {
        int path = (value + "/").indexOf('/', value.indexOf("://") + "://".length());
        if (path < 0) {
            return value;
        }
        String origin = value.substring(0, path).toLowerCase(Locale.ROOT);
        return origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", "")
                + value.substring(path);
    }

    /// The host as people write it, with umlauts instead of their encoding.
    public String shownHost() {
        return IDN.toUnicode(host());
    }

    /// Returns true for an address that leads to this computer from anywhere. `0.0.0.0` does too: servers that listen
    /// everywhere, as in containers, name themselves so.
    public boolean local() {
        String host = host();
        return isLocalName(host) || LOCAL_NUMBER.matcher(host).matches();
    }

    /// Returns true for the names that every computer has for itself.
    public static boolean isLocalName(String host) {
        return LOCAL_NAME.matcher(host).matches();
    }

    /// Returns the same address with another scheme.
    ///
    /// @param scheme http or https
    public NodeAddress with(String scheme) {
        return new NodeAddress(value.replaceFirst("(?i)^https?:", scheme + ":"));
    }

    /// Returns true if others on the network can read what is sent there.
    public boolean unencrypted() {
        return !value.toLowerCase(Locale.ROOT).startsWith("https:") && !local();
    }

    @Override
    public String toString() {
        return value;
    }
}
