package dev.reseat.ui.text;

import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Shortens the names of a cluster's nodes for the screen, by the domain that all of them share. No other class does that. Pure.
///
/// @param hosts the nodes' names, without those that are addresses
/// @param domain begins with a dot; empty if they share none
public record NodeNames(List<String> hosts, String domain) {
    public static final NodeNames WHOLE = new NodeNames(List.of(), "");

    /// Matches an IP address, a URL, and anything with a port.
    private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|.*[:/].*");

    /// Matches a host name that is no part of a URL, a path or a login, and has no port.
    private static final Pattern HOST =
            Pattern.compile("(?<![\\w./@-])[\\w-]++(?:\\.[\\w-]++)++(?!/|:\\d)");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /// Lists the nodes by name, `bao-2` before `bao-10`. A failover then moves none of them on the screen.
    public static List<Node> inOrder(Assessment cluster) {
        return cluster.snapshot().nodes().known().orElse(List.of()).stream()
                .sorted(Comparator.comparing(node -> sortKey(node.name())))
                .toList();
    }

    /// Puts the length of each number before it.
    private static String sortKey(String name) {
        return NUMBER.matcher(name)
                .replaceAll(number -> "%03d%s".formatted(number.group().length(), number.group()));
    }

    public static NodeNames of(Optional<Assessment> cluster) {
        List<Node> nodes = cluster.flatMap(a -> a.snapshot().nodes().known()).orElse(List.of());
        return of(nodes.stream().map(Node::name).toList());
    }

    public static NodeNames of(List<String> names) {
        List<String> hosts = names.stream().filter(n -> !ADDRESS.matcher(n).matches()).toList();
        String first = hosts.isEmpty() ? "" : hosts.getFirst();
        for (int dot = first.indexOf('.', 1); dot > 0; dot = first.indexOf('.', dot + 1)) {
            String domain = first.substring(dot);
            if (hosts.stream().allMatch(host -> host.endsWith(domain))) {
                return new NodeNames(hosts, domain);
            }
        }
        return WHOLE;
    }

    /// Shortens a name, or each name in a sentence. Other hosts of the same domain stay whole.
    public String shorten(String text) {
        if (domain.isEmpty() || !text.contains(domain)) {
            return text;
        }
        return HOST.matcher(text).replaceAll(host -> Matcher.quoteReplacement(name(host.group())));
    }

    private String name(String host) {
        return hosts.contains(host) ? host.substring(0, host.length() - domain.length()) : host;
    }

    /// Lists the names that [#shorten] changes in a text, one per line, for a tooltip.
    public String wholeIn(String text) {
        if (domain.isEmpty()) {
            return "";
        }
        List<String> found =
                HOST.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .filter(hosts::contains)
                        .distinct()
                        .toList();
        return String.join("\n", found);
    }
}
