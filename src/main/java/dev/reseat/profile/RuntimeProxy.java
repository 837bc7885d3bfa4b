package dev.reseat.profile;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The proxy of the Java runtime. The user's Java options go first, then the administrator's defaults, then the system's settings.
/// Java reads those settings only on macOS, into the same properties as the user's options.
///
/// @param properties the system properties
record RuntimeProxy(Properties properties, Map<String, String> environment) {
    private static final String THIS_COMPUTER = "localhost|127.*|[::1]";

    private static final Pattern NETWORK =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})/(\\d{1,2})");

    /// Applies the administrator's defaults.
    ///
    /// @param noProxy hosts, networks and patterns, as the file lists them
    void apply(@Nullable InetSocketAddress proxy, String noProxy) {
        if (isFromUser("https.proxyHost")) {
            return;
        }
        String direct =
                Stream.of(noProxy.split("[\\s\\p{Z},;]+", -1))
                        .filter(host -> !host.isEmpty())
                        .flatMap(RuntimeProxy::patterns)
                        .map(pattern -> "|" + pattern)
                        .collect(Collectors.joining());
        if (proxy != null) {
            replace(proxy, direct);
        } else if (isMac()) {
            for (String list : List.of("http.nonProxyHosts", "socksNonProxyHosts")) {
                properties.setProperty(list, properties.getProperty(list, THIS_COMPUTER) + direct);
            }
        }
    }

    private void replace(InetSocketAddress proxy, String direct) {
        for (String scheme : List.of("http", "https")) {
            properties.setProperty(scheme + ".proxyHost", proxy.getHostString());
            properties.setProperty(scheme + ".proxyPort", String.valueOf(proxy.getPort()));
        }
        properties.setProperty("http.nonProxyHosts", THIS_COMPUTER + direct);
        // Java would open every socket through it, also to the administrator's proxy.
        if (!isFromUser("socksProxyHost")) {
            properties.remove("socksProxyHost");
        }
    }

    private boolean isFromUser(String property) {
        if (!isMac()) {
            return properties.containsKey(property);
        }
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .anyMatch(
                        name -> environment.getOrDefault(name, "").contains("-D" + property + "="));
    }

    private boolean isMac() {
        return properties.getProperty("os.name", "").startsWith("Mac");
    }

    /// Translates an entry into those of the Java runtime, which only knows wildcards: `10.8.0.0/15` becomes `10.8.*` and
    /// `10.9.*`. Unlike in `NO_PROXY`, a host doesn't include its subdomains, because existing files rely on that.
    private static Stream<String> patterns(String entry) {
        String host = entry.replaceFirst("^([^:]+):\\d+$", "$1");
        Matcher network = NETWORK.matcher(host);
        if (network.matches()) {
            int bits = Math.clamp(Integer.parseInt(network.group(5)), 1, 32);
            int parts = (bits + 7) / 8;
            int size = 1 << (8 * parts - bits);
            String before = host.substring(0, network.start(parts));
            int first = Integer.parseInt(network.group(parts)) / size * size;
            return IntStream.range(first, first + size)
                    .mapToObj(part -> before + part + (parts < 4 ? ".*" : ""));
        }
        return Stream.of(host.startsWith(".") ? "*" + host : host);
    }
}
