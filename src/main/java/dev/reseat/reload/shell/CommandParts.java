package dev.reseat.reload.shell;

import dev.reseat.reload.SecretValues;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The parts of a copied command that are the same in every shell, without quoting.
final class CommandParts {
    private CommandParts() {}

    /// Overrides a `.curlrc` that would retry, follow a redirect or set a time limit. Braces and brackets in an address stay.
    static String curlOptions(PlannedRequest wire) {
        return "--request " + wire.method() + " --retry 0 --no-location --max-time 0 --globoff";
    }

    /// Returns the CLI's variables without their prefix. They override those of the shell that would change the request:
    ///
    /// - The namespace is always set; it is empty for the root.
    /// - The time limit is 600 s instead of the default 60 s.
    /// - There are no retries. The default is two after a 5xx.
    /// - The address of an agent is cleared, because it would replace the node's address.
    /// - Redirects are not followed, and the answer is not wrapped.
    static Map<String, String> cliSettings(PlannedRequest wire, NodeAddress node) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("ADDR", node.value());
        settings.put(
                "NAMESPACE",
                wire.headers().stream()
                        .filter(h -> h.name().equals("X-Vault-Namespace"))
                        .map(PlannedRequest.Header::value)
                        .collect(Collectors.joining()));
        settings.put("CLIENT_TIMEOUT", "600s");
        settings.put("MAX_RETRIES", "0");
        settings.put("AGENT_ADDR", "");
        settings.put("DISABLE_REDIRECTS", "true");
        settings.put("WRAP_TTL", "");
        return settings;
    }

    /// The CLI encodes the path itself, and takes the query as an argument of its own.
    static List<String> cliArguments(PlannedRequest wire) {
        String path = wire.path().substring("/v1/".length());
        // The CLI takes a leading dash for an option, and ignores a slash before it.
        Stream<String> place =
                Stream.of((path.startsWith("-") ? "/" + path : path).split("\\?"))
                        .map(part -> URLDecoder.decode(part, StandardCharsets.UTF_8));
        return wire.method().equals("DELETE")
                ? Stream.concat(Stream.of("delete"), place).toList()
                : Stream.of(Stream.of("write"), place, Stream.of("-")).flatMap(s -> s).toList();
    }

    /// Returns the texts of the body before, between and after its [#variables(PlannedRequest)].
    static List<String> bodyTexts(PlannedRequest wire) {
        return registers(wire)
                ? List.of(SecretValues.PLACEHOLDER.split(wire.body(), -1))
                : List.of(wire.body());
    }

    /// Returns a variable for each value that Reseat doesn't store. The prefix keeps out the shell's own, such as `HTTPS_PROXY`.
    static List<String> variables(PlannedRequest wire) {
        return registers(wire)
                ? SecretValues.PLACEHOLDER
                        .matcher(wire.body())
                        .results()
                        .map(found -> "PLUGIN_" + found.group(1))
                        .toList()
                : List.of();
    }

    private static boolean registers(PlannedRequest wire) {
        return wire.path().startsWith("/v1/sys/plugins/catalog/");
    }
}
