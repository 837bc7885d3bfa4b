package dev.reseat.servers;

import dev.reseat.fakes.Example;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Tunnel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The certificates of test nodes, from one authority. Pods and machines share one. As in the charts' examples, it names
/// neither `localhost` nor a pod's IP.
public final class NodeCertificate {
    static final String DOMAIN = ".vault-internal.test";

    private static final TestAuthority AUTHORITY =
            TestAuthority.in(
                    ServerFolder.fresh("node-certificate-" + ProcessHandle.current().pid()).path());
    private static final TestAuthority.Pair PAIR =
            AUTHORITY.sign("nodes", "-1d", 30, "ip:127.0.0.1,dns:vault.vault.svc,dns:*" + DOMAIN);

    private static final Map<String, TestAuthority.Pair> OWN = new HashMap<>();

    private NodeCertificate() {}

    /// The file that a client has to trust.
    public static Path authority() {
        return AUTHORITY.certificate();
    }

    /// The settings of a connection that trusts this certificate.
    public static ServerAddress trusting(NodeAddress address, Tunnel tunnel) {
        return new ServerAddress(
                address,
                Namespace.ROOT,
                new TlsSettings(authority(), null),
                false,
                Example.route(tunnel));
    }

    /// Signs a certificate for a node of a [SiteNetwork], with its own name and the cluster's.
    static TestAuthority.Pair ownOf(String node) {
        String names = "dns:" + node + SiteNetwork.DOMAIN + ",dns:" + SiteNetwork.CLUSTER;
        synchronized (OWN) {
            return OWN.computeIfAbsent(node, _ -> AUTHORITY.sign(node, "-1d", 30, names));
        }
    }

    static TestAuthority.Pair pair() {
        return PAIR;
    }
}
