package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the user's kubectl. It only reads and forwards, and passes each name so that it can't be an option.
final class Kubectl {
    /// Longer than kubectl's own 30 s for a connection, so that its message names the cause.
    private static final Duration LIMIT = Duration.ofSeconds(45);

    private static final int LONGEST_OUTPUT = 64 << 20;
    private static final int USUAL_PODS = 5;
    private static final Pattern FORWARDING =
            Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d{1,5}) -> \\d+$");

    private static final Pattern BROKEN =
            Pattern.compile(
                    "error creating (error|forwarding) stream|an error occurred forwarding");

    /// kubectl's own log and errors. Any other line is from a credential helper.
    private static final Pattern OWN_MESSAGE =
            Pattern.compile(
                    "[EWIF]\\d{4} |error: |Error from server|Error in configuration|Warning: |No resources found"
                            + "|Unable to connect to the server|The connection to the server");

    private final Programs programs;
    private final Prompts prompts;

    Kubectl(Programs programs, Prompts prompts) {
        this.programs = programs;
        this.prompts = prompts;
    }

    /// Returns the merged kubeconfig, in which kubectl has redacted the secrets. Asks no server.
    JsonNode configuration() throws TunnelFailure {
        return json(List.of("config", "view", "--output=json"), new KubectlErrors("", "", ""));
    }

    List<String> namespaces(String context) throws TunnelFailure {
        TunnelFailure.refuse(Tunnel.Kubernetes.contextProblem(context));
        return json(
                        List.of("--context=" + context, "get", "namespaces", "--output=json"),
                        new KubectlErrors(context, "", "list namespaces"))
                .path("items")
                .valueStream()
                .map(each -> each.at("/metadata/name").asString(""))
                .sorted()
                .toList();
    }

    /// @throws TunnelFailure also if the namespace doesn't exist, for which Kubernetes sends an empty list
    PodList pods(String context, String namespace) throws TunnelFailure {
        var errors = new KubectlErrors(context, namespace, "list pods");
        PodList pods =
                new PodList(json(in(context, namespace, "get", "pods", "--output=json"), errors));
        if (pods.isEmpty()) {
            try {
                var _ =
                        json(
                                in(
                                        context,
                                        namespace,
                                        "get",
                                        "namespace/" + namespace,
                                        "--output=json"),
                                errors);
            } catch (TunnelFailure e) {
                if (e.kind() != Kind.FORBIDDEN) {
                    throw e;
                }
            }
        }
        return pods;
    }

    /// Returns the cluster of the tunnel's pod, as far as the user may see its pods.
    Installation installation(Tunnel.Kubernetes tunnel) throws TunnelFailure {
        TunnelFailure.refuse(tunnel.problem());
        var errors = new KubectlErrors(tunnel.context(), tunnel.namespace(), "get pods");
        PodList pods;
        try {
            pods = pods(tunnel.context(), tunnel.namespace());
        } catch (TunnelFailure e) {
            if (e.kind() != Kind.FORBIDDEN) {
                throw e;
            }
            pods = byName(tunnel, errors);
        }
        return pods.around(tunnel.pod()).orElseThrow(() -> errors.noPod(tunnel.pod(), ""));
    }

    /// Asks for the first pods of the StatefulSet too, so that there is another entry if the named pod is down.
    private PodList byName(Tunnel.Kubernetes tunnel, KubectlErrors errors) throws TunnelFailure {
        Stream<String> siblings =
                Tunnel.Kubernetes.setOf(tunnel.pod()).stream()
                        .flatMap(
                                set -> IntStream.range(0, USUAL_PODS).mapToObj(i -> set + "-" + i));
        try {
            return get(tunnel, Stream.concat(Stream.of(tunnel.pod()), siblings), errors);
        } catch (TunnelFailure e) {
            if (e.kind() != Kind.FORBIDDEN) {
                throw e;
            }
            // A role can name single pods.
            return get(tunnel, Stream.of(tunnel.pod()), errors);
        }
    }

    private PodList get(Tunnel.Kubernetes at, Stream<String> pods, KubectlErrors errors)
            throws TunnelFailure {
        List<String> get =
                in(at.context(), at.namespace(), "get", "--ignore-not-found", "--output=json");
        pods.distinct().forEach(pod -> get.add("pod/" + pod));
        return new PodList(json(get, errors));
    }

    /// @param shared true to end a forward that has lost its pod or its API server, which kubectl doesn't always do
    LocalForward forward(Tunnel.Kubernetes to, int port, boolean shared) throws TunnelFailure {
        TunnelFailure.refuse(to.problem());
        var errors = new KubectlErrors(to.context(), to.namespace(), "get pods");
        List<String> arguments =
                in(
                        to.context(),
                        to.namespace(),
                        "port-forward",
                        "--address=" + ProcessForward.HOST,
                        "pod/" + to.pod(),
                        ":" + port);
        Process process = programs.start("kubectl", arguments, Map.of(), true);
        TunnelProcess kubectl = new TunnelProcess(process);
        CompletableFuture<Integer> listening = new CompletableFuture<>();
        kubectl.drain(
                process.getInputStream(),
                line -> {
                    if (listening.isDone()) {
                        if (shared && BROKEN.matcher(line).find()) {
                            kubectl.close();
                        }
                        return;
                    }
                    Matcher forwarding = FORWARDING.matcher(line);
                    if (forwarding.find()) {
                        prompts.connected();
                        listening.complete(Integer.valueOf(forwarding.group(1)));
                    } else {
                        tell(kubectl, line);
                    }
                });
        try {
            int local =
                    kubectl.await(listening, LIMIT, errors.late())
                            .orElseThrow(() -> errors.explain(kubectl.messages()));
            Programs.endWithJvm(process);
            return new ProcessForward(kubectl, local);
        } catch (TunnelFailure e) {
            kubectl.close();
            throw e;
        }
    }

    private static List<String> in(String context, String namespace, String... command)
            throws TunnelFailure {
        TunnelFailure.refuse(Tunnel.Kubernetes.contextProblem(context));
        TunnelFailure.refuse(Tunnel.Kubernetes.namespaceProblem(namespace));
        List<String> arguments =
                new ArrayList<>(List.of("--context=" + context, "--namespace=" + namespace));
        arguments.addAll(List.of(command));
        return arguments;
    }

    private JsonNode json(List<String> arguments, KubectlErrors errors) throws TunnelFailure {
        Process process = programs.start("kubectl", arguments, Map.of(), false);
        try (TunnelProcess kubectl = new TunnelProcess(process)) {
            kubectl.drain(process.getErrorStream(), line -> tell(kubectl, line));
            CompletableFuture<String> output = output(process);
            Optional<Object> _ = kubectl.await(new CompletableFuture<>(), LIMIT, errors.late());
            if (process.exitValue() != 0 || !TunnelProcess.within(output, LIMIT)) {
                throw errors.explain(kubectl.messages());
            }
            return JsonMapper.shared().readTree(output.resultNow());
        } catch (JacksonException _) {
            throw new TunnelFailure(Kind.OTHER, "Reseat can’t read what kubectl printed.");
        }
    }

    private static CompletableFuture<String> output(Process process) {
        CompletableFuture<String> output = new CompletableFuture<>();
        Thread.ofPlatform()
                .daemon()
                .name("kubectl-output")
                .start(() -> {
                    try (InputStream in = process.getInputStream()) {
                        byte[] bytes = in.readNBytes(LONGEST_OUTPUT);
                        output.complete(new String(bytes, StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        output.completeExceptionally(e);
                    }
                });
        return output;
    }

    private void tell(TunnelProcess kubectl, String line) {
        if (!OWN_MESSAGE.matcher(line).lookingAt()) {
            kubectl.involveUser();
            prompts.tell("kubectl", line);
        }
    }
}
