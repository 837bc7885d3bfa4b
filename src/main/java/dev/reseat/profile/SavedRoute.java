package dev.reseat.profile;

import dev.reseat.vault.address.Tunnel;
import java.util.Locale;
import java.util.Optional;

/// The route to a cluster, as the user entered it. It holds names, never a command. Names that the route doesn't use are empty.
///
/// @param through [#KUBERNETES], [#SSH], or empty to connect directly; anything else is a mistake
/// @param pod any pod of the cluster
public record SavedRoute(
        String through, String context, String namespace, String pod, String bastion) {
    public static final String KUBERNETES = "kubernetes";
    public static final String SSH = "ssh";

    public SavedRoute {
        through = through.strip().toLowerCase(Locale.ROOT);
        context = through.equals(KUBERNETES) ? context.strip() : "";
        namespace = through.equals(KUBERNETES) ? namespace.strip() : "";
        pod = through.equals(KUBERNETES) ? pod.strip() : "";
        bastion = through.equals(SSH) ? bastion.strip() : "";
    }

    public boolean direct() {
        return through.isEmpty();
    }

    public boolean kubernetes() {
        return through.equals(KUBERNETES);
    }

    /// Names the place from which the address is seen, because the same address is another server from each. Empty if direct.
    public String origin() {
        return (through + " " + context + bastion).strip();
    }

    /// Returns a sentence if a name is missing, or if a program could take it for an option.
    public Optional<String> problem() {
        return direct()
                ? Optional.empty()
                : tunnel().map(Tunnel::problem)
                        .orElse(
                                Optional.of(
                                        "This Reseat doesn’t know the way that this connection takes, so select one or update Reseat."));
    }

    /// Returns empty for a direct connection, and for a route that only a newer version knows.
    public Optional<Tunnel> tunnel() {
        return switch (through) {
            case KUBERNETES -> Optional.of(new Tunnel.Kubernetes(context, namespace, pod));
            case SSH -> Optional.of(new Tunnel.Ssh(bastion));
            default -> Optional.empty();
        };
    }

    /// Returns `context/namespace`. Empty outside Kubernetes.
    public String place() {
        return namespace.isEmpty() ? "" : context + "/" + namespace;
    }
}
