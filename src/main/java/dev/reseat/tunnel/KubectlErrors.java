package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Turns kubectl's error into one sentence. kubectl exits with 1 for every cause, so only its text tells them apart.
///
/// @param namespace empty for a command outside namespaces
/// @param right the verb and resource that the command needs first
record KubectlErrors(String context, String namespace, String right) {
    private static final Pattern MISSING_POD = Pattern.compile("pods \"([^\"]+)\" not found");

    /// Finds a helper that isn't in `PATH` or at its path, or whose script or kubectl plugin has lost its program.
    private static final Pattern MISSING_HELPER =
            Pattern.compile(
                    "executable (?!file )(.+?) (?:not found|failed with exit code 12[67]\\b)"
                            + "|exec: fork/exec (.+?): (?:no such file|The system cannot find)"
                            + "|unknown command \"(.+?)\" for \"kubectl\"");

    /// Takes any reason, because Windows can give it in the user's language.
    private static final Pattern UNUSABLE_HELPER = Pattern.compile("exec: fork/exec (.+?): (.+)");

    TunnelFailure explain(String output) {
        // This is about a kubelet, but its text would also match the
        // API server's or a login's errors.
        if (has(output, "error dialing backend")) {
            return new TunnelFailure(
                    Kind.NO_POD,
                    "Kubernetes can’t reach the kubelet of this pod, so check its machine.",
                    output);
        }
        Matcher helper = MISSING_HELPER.matcher(output);
        if (helper.find()) {
            String name =
                    IntStream.rangeClosed(1, helper.groupCount())
                            .mapToObj(helper::group)
                            .filter(Objects::nonNull)
                            .collect(Collectors.joining());
            String advice =
                    has(name, "[/\\\\]")
                            ? "correct its path in your kubeconfig"
                            : "add its folder to PATH";
            return new TunnelFailure(
                    Kind.NO_PROGRAM,
                    "kubectl can’t find its credential helper %s, so install it or %s."
                            .formatted(name, advice),
                    output);
        }
        Matcher unusable = UNUSABLE_HELPER.matcher(output);
        if (unusable.find()) {
            return new TunnelFailure(
                    Kind.NO_PROGRAM,
                    "kubectl can’t start its credential helper %s (%s), so install it again."
                            .formatted(unusable.group(1), unusable.group(2)),
                    output);
        }
        if (has(output, "standard input is not a terminal")) {
            return failure(
                    Kind.LOGIN,
                    "The credential helper of %s needs a terminal, so log in there and set its interactiveMode to IfAvailable.",
                    output);
        }
        if (has(
                output,
                "must be logged in|provide credentials|getting credentials|\\(Unauthorized\\)|: Unauthorized"
                        + "|tls: expired certificate|Please enter Username")) {
            return failure(
                    Kind.LOGIN,
                    "Your Kubernetes login for %s has expired or was refused, so log in again as you do for kubectl.",
                    output);
        }
        if (has(output, "context was not found|context \".*\" does not exist")) {
            return failure(Kind.NO_CONTEXT, "Your kubeconfig has no context named %s.", output);
        }
        if (has(output, "\\(Forbidden\\)|is forbidden")) {
            String lacking =
                    output.contains("pods/portforward") ? "create pods/portforward" : right;
            return new TunnelFailure(
                    Kind.FORBIDDEN,
                    "Your Kubernetes account lacks the right to %s in %s."
                            .formatted(
                                    lacking,
                                    namespace.isEmpty() ? context : "namespace " + namespace),
                    output);
        }
        if (has(output, "namespaces \"[^\"]+\" not found")) {
            return new TunnelFailure(
                    Kind.NO_NAMESPACE,
                    "There is no namespace %s in %s.".formatted(namespace, context),
                    output);
        }
        Matcher pod = MISSING_POD.matcher(output);
        if (pod.find()) {
            return noPod(pod.group(1), output);
        }
        if (has(output, "pod is not running|pod does not exist|pod not found")) {
            return new TunnelFailure(Kind.NO_POD, "The pod isn’t running.", output);
        }
        if (has(output, "x509: ")) {
            return failure(
                    Kind.OTHER,
                    "kubectl doesn’t trust the certificate of the API server of %s.",
                    output);
        }
        if (has(output, "Unable to connect to the server|connection to the server|dial tcp")) {
            return failure(
                    Kind.UNREACHABLE,
                    "The Kubernetes API server of %s doesn’t answer, so check your network or VPN.",
                    output);
        }
        return new TunnelFailure(
                Kind.OTHER,
                output.isEmpty()
                        ? "kubectl ended without a message."
                        : "kubectl failed: " + output.lines().toList().getLast(),
                output);
    }

    TunnelFailure noPod(String pod, String output) {
        return new TunnelFailure(
                Kind.NO_POD,
                "There is no pod %s in namespace %s of %s.".formatted(pod, namespace, context),
                output);
    }

    String late() {
        return context.isEmpty()
                ? "kubectl didn’t answer in time."
                : "kubectl didn’t reach %s in time, so check your network and your login."
                        .formatted(context);
    }

    private TunnelFailure failure(Kind kind, String aboutContext, String output) {
        return new TunnelFailure(kind, aboutContext.replace("%s", context), output);
    }

    private static boolean has(String output, String pattern) {
        return Pattern.compile(pattern).matcher(output).find();
    }
}
