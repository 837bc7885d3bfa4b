package dev.reseat.tunnel;

import dev.reseat.vault.address.Tunnel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds the servers among the pods of a namespace, by the labels of the Helm charts and of the Bank-Vaults operator. A cluster
/// is a StatefulSet: one Helm release can have several, and their labels can be equal.
final class PodList {
    private static final Set<String> SERVER_CONTAINERS = Set.of("vault", "openbao");
    private static final List<String> OWN_ADDRESS = List.of("BAO_ADDR", "VAULT_ADDR");

    /// Matches loopback, and the pod's own name or IP from another variable, such as `$(POD_IP)`.
    private static final Pattern LOCAL_ADDRESS =
            Pattern.compile(
                    "(https?)://(?:127\\.0\\.0\\.1|localhost|\\[::1]|\\$\\(\\w+\\)[^:/]*):(\\d{1,5})/?");

    private static final int USUAL_PORT = 8200;

    private final List<JsonNode> pods;

    private record Listener(String scheme, int port) {}

    /// @param json a list of pods, one pod or nothing, as kubectl prints it
    PodList(JsonNode json) {
        pods =
                (json.has("metadata") && !json.has("items")
                                ? Stream.of(json)
                                : json.path("items").valueStream())
                        .sorted(Comparator.comparing(PodList::name))
                        .toList();
    }

    boolean isEmpty() {
        return pods.isEmpty();
    }

    List<Installation> installations() {
        return pods.stream()
                .filter(PodList::isServer)
                .map(PodList::cluster)
                .distinct()
                .sorted()
                .map(cluster -> new Installation(cluster, members(cluster).toList()))
                .toList();
    }

    /// Returns the cluster of a pod, with that pod first. While a StatefulSet replaces it, its siblings stand for it.
    Optional<Installation> around(String pod) {
        Comparator<Pod> namedFirst = Comparator.comparing(each -> !each.name().equals(pod));
        return pods.stream()
                .filter(each -> name(each).equals(pod))
                .findFirst()
                .or(() -> pods.stream().filter(each -> isSibling(each, pod)).findFirst())
                .map(PodList::cluster)
                .map(cluster ->
                        new Installation(cluster, members(cluster).sorted(namedFirst).toList()));
    }

    private Stream<Pod> members(String cluster) {
        return pods.stream().filter(each -> cluster(each).equals(cluster)).map(PodList::pod);
    }

    private static boolean isSibling(JsonNode pod, String missing) {
        Optional<String> set = Optional.of(cluster(pod));
        return set.equals(Tunnel.Kubernetes.setOf(missing))
                && set.equals(Tunnel.Kubernetes.setOf(name(pod)));
    }

    /// Names a pod's StatefulSet. A server has no owner while its set is recreated, as for larger volumes.
    private static String cluster(JsonNode pod) {
        return pod.at("/metadata/ownerReferences/0/name")
                .stringValueOpt()
                .or(() -> Tunnel.Kubernetes.setOf(name(pod)).filter(_ -> isServer(pod)))
                .orElse(name(pod));
    }

    private static boolean isServer(JsonNode pod) {
        JsonNode labels = pod.at("/metadata/labels");
        boolean chart = labels.path("component").asString("").equals("server");
        return serverContainer(pod).isPresent()
                && labels.has(chart ? "app.kubernetes.io/instance" : "vault_cr");
    }

    private static String name(JsonNode pod) {
        return pod.at("/metadata/name").asString("");
    }

    private static Optional<JsonNode> serverContainer(JsonNode pod) {
        return pod.at("/spec/containers")
                .valueStream()
                .filter(each -> SERVER_CONTAINERS.contains(each.path("name").asString("")))
                .findFirst();
    }

    private static Pod pod(JsonNode pod) {
        Listener listener = listener(serverContainer(pod).orElse(pod.at("/spec/containers/0")));
        return new Pod(
                name(pod),
                pod.at("/status/phase").asString("").equals("Running"),
                listener.scheme(),
                listener.port(),
                hosts(pod));
    }

    private static Set<String> hosts(JsonNode pod) {
        if (!pod.at("/spec/hostNetwork").asBoolean(false)) {
            return Set.of();
        }
        return Stream.concat(
                        Stream.of(pod.at("/spec/nodeName"), pod.at("/status/podIP")),
                        pod.at("/status/podIPs").valueStream().map(each -> each.path("ip")))
                .flatMap(host -> host.stringValueOpt().stream())
                .collect(Collectors.toSet());
    }

    /// The charts tell scheme and port in the CLI's variable, the operator in its probes.
    private static Listener listener(JsonNode container) {
        // If a container has a variable twice, the last counts.
        // Users of the charts enable TLS that way.
        Map<String, String> variables = new HashMap<>();
        for (JsonNode variable : container.path("env")) {
            variables.put(variable.path("name").asString(""), variable.path("value").asString(""));
        }
        for (String name : OWN_ADDRESS) {
            Matcher address = LOCAL_ADDRESS.matcher(variables.getOrDefault(name, ""));
            if (address.matches()) {
                return new Listener(address.group(1), Integer.parseInt(address.group(2)));
            }
        }
        for (String probe : List.of("readinessProbe", "livenessProbe")) {
            JsonNode get = container.path(probe).path("httpGet");
            if (get.path("path").asString("").startsWith("/v1/")) {
                boolean tls =
                        get.path("scheme").asString("").toLowerCase(Locale.ROOT).equals("https");
                return new Listener(tls ? "https" : "http", port(container, get.path("port")));
            }
        }
        boolean plain =
                container
                        .path("ports")
                        .valueStream()
                        .anyMatch(port ->
                                port.path("containerPort").asInt(0) == USUAL_PORT
                                        && port.path("name").asString("").equals("http"));
        return new Listener(plain ? "http" : "https", USUAL_PORT);
    }

    /// @param port a number, or the name of one of the container's ports
    private static int port(JsonNode container, JsonNode port) {
        return container
                .path("ports")
                .valueStream()
                .filter(each -> each.path("name").equals(port))
                .map(each -> each.path("containerPort"))
                .findFirst()
                .orElse(port)
                .asInt(USUAL_PORT);
    }
}
