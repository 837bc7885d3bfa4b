package dev.reseat.vault.address;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A way to a cluster through one of the user's own programs. It holds names, never a command.
public sealed interface Tunnel {

    /// Returns one sentence if a name is missing, or if a program could take it for an option or a command.
    Optional<String> problem();

    /// Forwards of `kubectl`, one to each pod.
    ///
    /// @param pod the one to enter at, such as `vault-0`; the cluster is its StatefulSet
    record Kubernetes(String context, String namespace, String pod) implements Tunnel {
        /// A kubeconfig allows any text. Windows can't pass quotes and backslashes on safely.
        private static final Pattern CONTEXT = Pattern.compile("(?![-\\s])[^\\p{C}\"\\\\]{1,500}");

        private static final Pattern NAMESPACE =
                Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
        private static final Pattern MEMBER = Pattern.compile("(.+)-\\d+");
        private static final Pattern HOST = Pattern.compile("(.+)\\.[^.]+\\.pod");
        private static final Pattern POD = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

        @Override
        public Optional<String> problem() {
            return contextProblem(context)
                    .or(() -> namespaceProblem(namespace))
                    .or(() -> podProblem(pod));
        }

        /// Returns the StatefulSet that a pod's name tells: `vault` for `vault-0`. Empty for a name without an ordinal.
        public static Optional<String> setOf(String pod) {
            Matcher member = MEMBER.matcher(pod);
            return member.matches() ? Optional.of(member.group(1)) : Optional.empty();
        }

        /// Names the cluster within its namespace: the StatefulSet, or the pod if it has none.
        public String cluster() {
            return setOf(pod).orElse(pod);
        }

        /// Returns `context/namespace`, which tells a restored copy from its source.
        public String place() {
            return context + "/" + namespace;
        }

        /// Names the cluster for people, such as `Kubernetes eu / secrets / vault`. Its address is invented, and equal in all contexts.
        public String label() {
            return "Kubernetes " + String.join(" / ", context, namespace, cluster());
        }

        /// Returns true if a name is that of the entered pod, or of another one of its StatefulSet.
        public boolean includes(String name) {
            return name.equals(pod) || (setOf(name).isPresent() && setOf(name).equals(setOf(pod)));
        }

        /// Returns the cluster that a run has reached at a node. Earlier releases could enter another StatefulSet than the named one.
        public Kubernetes reachedAt(NodeAddress node) {
            return podAt(node)
                    .filter(other -> setOf(other).isPresent() && !includes(other))
                    .map(other -> new Kubernetes(context, namespace, other))
                    .orElse(this);
        }

        /// Returns the host that stands for a pod in a node's address. No name server knows it.
        public String hostOf(String name) {
            return name + "." + namespace + ".pod";
        }

        /// Returns the pod that a node's address stands for. Empty for any other address.
        public static Optional<String> podAt(NodeAddress node) {
            Matcher host = HOST.matcher(node.host());
            return host.matches() ? Optional.of(host.group(1)) : Optional.empty();
        }

        public static Optional<String> contextProblem(String context) {
            return check(
                    context,
                    CONTEXT,
                    "Choose a Kubernetes context.",
                    "A context’s name can’t start with a hyphen or a space, or contain quotes, backslashes or control characters.");
        }

        public static Optional<String> namespaceProblem(String namespace) {
            return check(
                    namespace,
                    NAMESPACE,
                    "Enter the Kubernetes namespace.",
                    "A Kubernetes namespace has up to 63 lowercase letters, digits and inner hyphens.");
        }

        public static Optional<String> podProblem(String pod) {
            return check(
                    pod,
                    POD,
                    "Enter the name of one pod, such as vault-0.",
                    "A pod’s name has lowercase letters, digits, and inner hyphens or dots, such as vault-0.");
        }

        private static Optional<String> check(
                String name, Pattern allowed, String missing, String wrong) {
            return allowed.matcher(name).matches()
                    ? Optional.empty()
                    : Optional.of(name.isBlank() ? missing : wrong);
        }
    }

    /// A SOCKS proxy of `ssh`, which carries all nodes.
    ///
    /// @param bastion a host of the user's SSH configuration, or `user@host:port`
    record Ssh(String bastion) implements Tunnel {
        /// Allows nothing that a shell reads, because ssh puts user and host into a `ProxyCommand`.
        private static final Pattern BASTION =
                Pattern.compile(
                        "(?<user>\\w[\\w.@+-]{0,254}@)?"
                                + "(?<host>\\w[\\w.+-]{0,254}|\\[[0-9a-fA-F:.]{2,45}])"
                                + "(:(?<port>[1-9]\\d{0,4}))?");

        @Override
        public Optional<String> problem() {
            if (bastion.isBlank()) {
                return Optional.of("Enter the bastion’s name.");
            }
            return BASTION.matcher(bastion).matches() && port().orElse(22) <= 65_535
                    ? Optional.empty()
                    : Optional.of(
                            "A bastion is a host of your SSH configuration, or user@host:port, without options or spaces.");
        }

        /// Returns `user@host` or `host` as ssh takes it. Only for a bastion without a problem.
        public String destination() {
            return part("user").orElse("") + part("host").orElseThrow().replaceAll("[\\[\\]]", "");
        }

        /// Returns the port, or nothing if the SSH configuration decides.
        public Optional<Integer> port() {
            return part("port").map(Integer::valueOf);
        }

        private Optional<String> part(String name) {
            Matcher parts = BASTION.matcher(bastion);
            return parts.matches() ? Optional.ofNullable(parts.group(name)) : Optional.empty();
        }
    }
}
