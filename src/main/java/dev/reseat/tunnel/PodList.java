package dev.reseat.tunnel;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds the servers among the pods of a namespace, by the labels of the Helm charts and of the Bank-Vaults operator.
final class PodList {
    private static final Set<String> SERVER_CONTAINERS = Set.of("vault", "openbao");
    private static final Set<String> OWN_ADDRESS = Set.of("VAULT_ADDR", "BAO_ADDR");
    private static final Pattern LOCAL_ADDRESS =
            Pattern.compile("(https?)://(?:127\\.0\\.0\\.1|localhost|\\[::1]):(\\d{1,5})/?");
    private static final int USUAL_PORT = 8200;

    private final List<JsonNode> pods;

    /// @param json a list of pods or one pod, as kubectl prints it
    PodList(JsonNode json) {
        pods =
                (json.has("items") ? json.path("items").valueStream() : Stream.of(json))
                        .sorted(Comparator.comparing(PodList::name))
                        .toList();
    }

    boolean isEmpty() {
        return pods.isEmpty();
    }

    List<Installation> installations() {
        return pods.stream()
                .filter(pod -> release(pod).isPresent())
                .collect(
                        Collectors.groupingBy(
                                pod -> release(pod).orElseThrow(),
                                TreeMap::new,
                                Collectors.mapping(PodList::pod, Collectors.toList())))
                .entrySet()
                .stream()
                .map(each -> new Installation(each.getKey(), each.getValue()))
                .toList();
    }

    /// Returns the cluster of a pod. While a StatefulSet replaces that pod, its siblings stand for it.
    Optional<Installation> around(String pod) {
        return pods.stream()
                .filter(each -> name(each).equals(pod))
                .findFirst()
                .or(() -> pods.stream().filter(each -> isSibling(each, pod)).findFirst())
                .map(PodList::group)
                .map(group -> new Installation(group, members(group)));
    }

    private List<Pod> members(String group) {
        return pods.stream().filter(each -> group(each).equals(group)).map(PodList::pod).toList();
    }

    private static boolean isSibling(JsonNode pod, String missing) {
        return owner(pod).filter(set -> missing.matches(Pattern.quote(set) + "-\\d+")).isPresent();
    }

    private static String group(JsonNode pod) {
        return release(pod).or(() -> owner(pod)).orElse(name(pod));
    }

    private static Optional<String> release(JsonNode pod) {
        if (serverContainer(pod).isEmpty()) {
            return Optional.empty();
        }
        JsonNode labels = pod.at("/metadata/labels");
        boolean chart = labels.path("component").asString("").equals("server");
        return labels.path(chart ? "app.kubernetes.io/instance" : "vault_cr").stringValueOpt();
    }

    private static Optional<String> owner(JsonNode pod) {
        return pod.at("/metadata/ownerReferences/0/name").stringValueOpt();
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

    /// The charts tell scheme and port in the CLI's variable, the operator in its probes.
    private static Pod pod(JsonNode pod) {
        boolean running = pod.at("/status/phase").asString("").equals("Running");
        JsonNode container = serverContainer(pod).orElse(pod.at("/spec/containers/0"));
        for (JsonNode variable : container.path("env")) {
            Matcher address = LOCAL_ADDRESS.matcher(variable.path("value").asString(""));
            if (OWN_ADDRESS.contains(variable.path("name").asString("")) && address.matches()) {
                return new Pod(
                        name(pod), running, address.group(1), Integer.parseInt(address.group(2)));
            }
        }
        for (String probe : List.of("readinessProbe", "livenessProbe")) {
            JsonNode get = container.path(probe).path("httpGet");
            if (get.path("path").asString("").startsWith("/v1/")) {
                boolean tls =
                        get.path("scheme").asString("").toLowerCase(Locale.ROOT).equals("https");
                return new Pod(
                        name(pod),
                        running,
                        tls ? "https" : "http",
                        port(container, get.path("port")));
            }
        }
        boolean plain =
                container
                        .path("ports")
                        .valueStream()
                        .anyMatch(port ->
                                port.path("containerPort").asInt(0) == USUAL_PORT
                                        && port.path("name").asString("").equals("http"));
        return new Pod(name(pod), running, plain ? "http" : "https", USUAL_PORT);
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
