package dev.reseat.cli;

import dev.reseat.vault.ServerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that name a cluster. Without any, the environment does.
final class ClusterOptions {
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

    void check() throws Failure {
        if (Stream.of(connection != null, kubernetes(), practice != null)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw Failure.usage("Use only one of --connection, --kube-… and --practice.");
        }
        if (badDay != null && practice == null) {
            throw Failure.usage("--bad-day needs --practice.");
        }
        for (String address : trusted) {
            Optional<String> problem = ServerAddress.problemWith(address);
            if (problem.isPresent()) {
                throw Failure.usage("--trust-node: " + problem.get());
            }
        }
    }

    /// Adds the options with which another command reaches the same cluster.
    void repeatIn(ShellCommand command) {
        command.option("--connection", connection)
                .option("--kube-context", context)
                .option("--kube-namespace", namespace)
                .option("--kube-pod", pod)
                .flag("--allow-http", allowHttp);
        trusted.forEach(address -> command.option("--trust-node", address));
        // Without it, a command that is pasted after an exercise would reach a real cluster.
        command.flag("--practice", "".equals(practice))
                .option("--practice", "".equals(practice) ? null : practice)
                .option("--bad-day", badDay);
    }
}
