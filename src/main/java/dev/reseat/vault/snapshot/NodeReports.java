package dev.reseat.vault.snapshot;

import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reports of all nodes about one mount.
///
/// @param all one for each node, in the cluster's order
public record NodeReports(List<NodeReport> all) {
    /// No node has been asked.
    public static final NodeReports NONE = new NodeReports(List.of());

    /// Longer lists of names become hard to read.
    private static final int NAMES = 4;

    public NodeReports {
        all = List.copyOf(all);
    }

    /// Groups the nodes by running build, in the order of the nodes.
    public Map<PluginBuild, List<Node>> byBuild() {
        Map<PluginBuild, List<Node>> found = new LinkedHashMap<>();
        for (NodeReport w : all) {
            w.running()
                    .ifPresent(b -> found.computeIfAbsent(b, _ -> new ArrayList<>()).add(w.node()));
        }
        return found;
    }

    /// Returns true if nodes run different builds.
    public boolean drift() {
        return byBuild().size() > 1;
    }

    /// Describes what the nodes run in one sentence. Empty while none has reported a build.
    public String sentence() {
        Map<PluginBuild, List<Node>> builds = byBuild();
        if (builds.isEmpty()) {
            return "";
        }
        if (builds.size() == 1) {
            Map.Entry<PluginBuild, List<Node>> only = builds.entrySet().iterator().next();
            int count = only.getValue().size();
            String who =
                    count == 1
                            ? only.getValue().getFirst().name() + " runs "
                            : count == all.size()
                                    ? "All " + count + " nodes run "
                                    : count + " nodes report ";
            return who + label(only.getKey(), true) + ".";
        }
        boolean versionsTell =
                builds.keySet().stream().map(PluginBuild::version).distinct().count()
                        == builds.size();
        return builds.entrySet().stream()
                        .map(e -> clause(e.getValue(), e.getKey(), versionsTell))
                        .collect(Collectors.joining(", "))
                + ".";
    }

    private static String clause(List<Node> nodes, PluginBuild build, boolean versionsTell) {
        String what = build.builtin() ? build.version() : label(build, versionsTell);
        return names(nodes) + (nodes.size() == 1 ? " runs " : " run ") + what;
    }

    private static String label(PluginBuild build, boolean versionTells) {
        if (build.blank()) {
            return "no plugin";
        }
        if (build.withoutSum()) {
            return build.label() + " without a sha256";
        }
        return versionTells || build.builtin()
                ? build.label()
                : build.label() + " with sha256 " + build.shortSha() + "…";
    }

    public static String names(List<Node> nodes) {
        return joined(nodes.stream().map(Node::name).toList());
    }

    /// Joins names as in `bao-0 and bao-1`, or lists the first few and counts the rest.
    public static String joined(List<String> names) {
        if (names.size() == 1) {
            return names.getFirst();
        }
        if (names.size() > NAMES) {
            return String.join(", ", names.subList(0, NAMES - 1))
                    + " and "
                    + (names.size() - NAMES + 1)
                    + " more";
        }
        return String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
