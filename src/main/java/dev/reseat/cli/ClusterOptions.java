package dev.reseat.cli;

import dev.reseat.profile.EnvironmentReader;
import dev.reseat.session.Connection;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that name a cluster and a namespace in it. Without any, the environment does.
final class ClusterOptions {
    @Option(
            names = "--address",
            order = 68,
            paramLabel = "URL",
            description =
                    "The server. Refused if VAULT_ADDR names another, because the token belongs to that one.")
    @Nullable String address;

    @Option(
            names = "--namespace",
            order = 69,
            paramLabel = "PATH",
            description =
                    "Work in this namespace, whatever VAULT_NAMESPACE or the saved connection says. / is the root.")
    @Nullable String serverNamespace;

    @Option(
            names = "--connection",
            order = 70,
            paramLabel = "NAME",
            description =
                    "Use a saved connection instead of VAULT_ADDR. Its password or token comes from the keychain, RESEAT_SECRET or the terminal.")
    @Nullable String connection;

    @Option(
            names = "--kube-context",
            order = 71,
            paramLabel = "NAME",
            description = "Connect through kubectl in this context.")
    @Nullable String context;

    @Option(
            names = "--kube-namespace",
            order = 72,
            paramLabel = "NAME",
            description = "Connect through kubectl to the pods in this namespace.")
    @Nullable String namespace;

    @Option(
            names = "--kube-pod",
            order = 73,
            paramLabel = "NAME",
            description = "Any pod of the cluster, if the namespace has several clusters.")
    @Nullable String pod;

    @Option(
            names = "--trust-node",
            order = 74,
            paramLabel = "ADDRESS",
            description =
                    "Send the token also to this address, which only the cluster names. Repeat for more.")
    List<String> trusted = new ArrayList<>();

    @Option(
            names = "--allow-http",
            order = 75,
            description = "Sign in although others on the network can read the secrets.")
    boolean allowHttp;

    @Option(
            names = "--practice",
            order = 76,
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "SERVER",
            description =
                    "Use a practice cluster that ends with the command: a server as in reseat --help, or the file of a saved copy.")
    @Nullable String practice;

    @Option(
            names = "--bad-day",
            order = 77,
            paramLabel = "DAY",
            description = "Problem to simulate in the practice cluster, as in reseat --help.")
    @Nullable String badDay;

    boolean kubernetes() {
        return context != null || namespace != null || pod != null;
    }

    Optional<Namespace> namedNamespace() {
        return Optional.ofNullable(serverNamespace).map(Namespace::new);
    }

    /// Returns the environment with the options in place of their variables.
    Map<String, String> over(Map<String, String> environment) throws CommandFailure {
        Map<String, String> all = new HashMap<>(environment);
        if (address != null) {
            aim(all, NodeAddress.typed(address));
        }
        if (serverNamespace != null) {
            all.put("BAO_NAMESPACE", serverNamespace);
        }
        return all;
    }

    /// Keeps the spelling of a variable that names the server, because token helpers store tokens by it.
    private static void aim(Map<String, String> environment, NodeAddress wanted)
            throws CommandFailure {
        Sourced<String> set = EnvironmentReader.address(environment);
        if (set == null) {
            environment.put("BAO_ADDR", wanted.value());
        } else if (!names(set, wanted)) {
            // An agent takes precedence over the server's variable, but may lead anywhere.
            environment.put("BAO_AGENT_ADDR", "");
            if (!names(EnvironmentReader.address(environment), wanted)) {
                throw CommandFailure.usage(
                        "--address is %s, but %s is %s, and your token goes only there. Set that variable and the token for the server that you mean."
                                .formatted(wanted, set.from(), NodeAddress.typed(set.value())));
            }
        }
    }

    private static boolean names(@Nullable Sourced<String> variable, NodeAddress server) {
        return variable != null && NodeAddress.typed(variable.value()).sameAs(server);
    }

    void check() throws CommandFailure {
        if (Stream.of(address != null, connection != null, kubernetes(), practice != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw CommandFailure.usage(
                    "Use only one of --address, --connection, --kube-… and --practice.");
        }
        if (badDay != null && practice == null) {
            throw CommandFailure.usage("--bad-day needs --practice.");
        }
        // An unset variable in a script must not mean the root.
        if (serverNamespace != null && !serverNamespace.matches("(?!.*://)\\S+")) {
            throw CommandFailure.usage(
                    "--namespace needs a path without blanks, such as team/app, or / for the root.");
        }
        if (address != null) {
            check("--address", address);
        }
        for (String node : trusted) {
            check("--trust-node", node);
        }
    }

    private static void check(String option, String typed) throws CommandFailure {
        Optional<String> problem = ServerAddress.problemWith(typed);
        if (problem.isPresent()) {
            throw CommandFailure.usage(option + ": " + problem.get());
        }
    }

    /// Adds the options with which another command reaches the same cluster and namespace. They include what variables and the
    /// kubeconfig have decided, because these may differ where it is pasted.
    void repeatIn(ShellCommand command, Connection reached) {
        if (connection != null) {
            command.option("--connection", connection);
        } else if (reached.cluster().tunnel().orElse(null) instanceof Tunnel.Kubernetes pods) {
            // Only the pods of a StatefulSet keep their names.
            boolean lasting = Tunnel.Kubernetes.setOf(pods.pod()).isPresent();
            command.option("--kube-context", pods.context())
                    .option("--kube-namespace", pods.namespace())
                    .option("--kube-pod", lasting ? pods.pod() : pod);
        } else if (practice == null) {
            command.option("--address", reached.address());
        }
        command.namespace(reached.cluster().namespace()).flag("--allow-http", allowHttp);
        trusted.forEach(node -> command.option("--trust-node", node));
        // Without it, a command that is pasted after an exercise would reach a real cluster.
        command.flag("--practice", "".equals(practice))
                .option("--practice", "".equals(practice) ? null : practice)
                .option("--bad-day", badDay);
    }
}
