package dev.reseat.tunnel;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Opens tunnels with the user's own `kubectl` and `ssh`, and finds the clusters in Kubernetes.
///
/// Every method blocks, has a time limit, and ends its process if the thread is interrupted. Tests may override them.
public class Tunnels {
    private final Programs programs;

    /// @param environment all variables of the programs, which are searched in its `PATH`
    public Tunnels(Map<String, String> environment) {
        programs = new Programs(environment);
    }

    /// Searches the folders of the usual installers too.
    public static Tunnels ofUser(Map<String, String> environment) {
        return new Tunnels(
                Programs.withUsualFolders(environment, System.getProperty("user.home", "")));
    }

    /// Returns the contexts of the kubeconfig, the current one first. Asks no server.
    public List<String> contexts() throws TunnelFailure {
        JsonNode configuration = new Kubectl(programs, Prompts.NONE).configuration();
        String current = configuration.path("current-context").asString("");
        return configuration
                .path("contexts")
                .valueStream()
                .map(context -> context.path("name").asString(""))
                .sorted(Comparator.comparing(name -> !name.equals(current)))
                .toList();
    }

    /// Returns the namespace that kubectl uses in a context if none is given. Asks no server.
    public String usualNamespace(String context) throws TunnelFailure {
        return new Kubectl(programs, Prompts.NONE)
                .configuration()
                .path("contexts")
                .valueStream()
                .filter(each -> each.path("name").asString("").equals(context))
                .map(each -> each.at("/context/namespace").asString(""))
                .filter(namespace -> !namespace.isEmpty())
                .findFirst()
                .orElse("default");
    }

    /// Returns the namespaces of a context, by name.
    ///
    /// @throws TunnelFailure of kind `FORBIDDEN` without the right to list them
    public List<String> namespaces(String context, Prompts prompts) throws TunnelFailure {
        return new Kubectl(programs, prompts).namespaces(context);
    }

    /// Returns the Vault and OpenBao clusters of a namespace, by name.
    ///
    /// @throws TunnelFailure of kind `FORBIDDEN` without the right to list pods
    public List<Installation> installations(String context, String namespace, Prompts prompts)
            throws TunnelFailure {
        return new Kubectl(programs, prompts).pods(context, namespace).installations();
    }

    /// Returns the address that stands for the pod's cluster, such as `https://vault.prod.svc:8200`. It is never dialed.
    public NodeAddress addressOf(Tunnel.Kubernetes tunnel, Prompts prompts) throws TunnelFailure {
        Pod pod = new Kubectl(programs, prompts).installation(tunnel).pods().getFirst();
        return pod.addressIn(tunnel.namespace());
    }

    /// Finds the pods and starts their forwards. A forward that fails says so in [PodForwards#shared].
    public PodForwards open(Tunnel.Kubernetes tunnel, Prompts prompts) throws TunnelFailure {
        return KubectlForwards.open(new Kubectl(programs, prompts), tunnel);
    }

    /// Logs in to the bastion.
    public SshProxy open(Tunnel.Ssh tunnel, Prompts prompts) throws TunnelFailure {
        TunnelFailure.refuse(tunnel.problem());
        return SshForwards.open(new Ssh(programs, tunnel, prompts)::start, tunnel.bastion());
    }
}
