package dev.reseat.vault.address;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Shortens the names that providers give to Kubernetes contexts. These are long, and begin alike.
public final class ContextName {
    /// @param parts the groups that name the cluster and then tell namesakes apart, the most telling first
    private record Style(Pattern pattern, List<Integer> parts) {
        Style(String pattern, Integer... parts) {
            this(Pattern.compile(pattern), List.of(parts));
        }
    }

    private static final List<Style> STYLES =
            List.of(
                    // EKS: region, account, cluster
                    new Style("arn:[\\w-]+:eks:([^:]+):([^:]+):cluster/(.+)", 3, 1, 2),
                    // eksctl: user, cluster, region
                    new Style("(?:(.+)@)?([^.@]+)\\.([^.@]+)\\.eksctl\\.io", 2, 3, 1),
                    // GKE: project, location, cluster
                    new Style("(?:gke|connectgateway)_([^_]+)_([^_]+)_(.+)", 3, 1, 2),
                    // OpenShift: project, server, user
                    new Style("([^/]*)/(?:api-)?([^/:]+):\\d+/(.+)", 2, 1, 3),
                    // kubeadm and others: user, cluster
                    new Style("(.+)@([^@]+)", 2, 1));

    private ContextName() {}

    /// Returns the cluster's name in a context, with as much else as tells it from the others. Short names, such as those of AKS and
    /// kind, stay whole.
    ///
    /// @param others the user's contexts; may include this one
    public static String telling(String context, Collection<String> others) {
        List<String> own = parts(context);
        List<List<String>> namesakes =
                others.stream()
                        .filter(other -> !other.equals(context))
                        .map(ContextName::parts)
                        .filter(other -> other.getFirst().equals(own.getFirst()))
                        .toList();
        List<String> name = new ArrayList<>(own.subList(0, 1));
        for (String part : own.subList(1, own.size())) {
            List<List<String>> alike = namesakes.stream().filter(n -> n.contains(part)).toList();
            if (alike.size() < namesakes.size()) {
                name.add(part);
                namesakes = alike;
            }
        }
        return namesakes.isEmpty() ? String.join("-", name) : context;
    }

    private static List<String> parts(String context) {
        for (Style style : STYLES) {
            Matcher found = style.pattern().matcher(context);
            if (found.matches()) {
                return style.parts().stream()
                        .map(found::group)
                        .filter(part -> part != null && !part.isEmpty())
                        .toList();
            }
        }
        return List.of(context);
    }
}
