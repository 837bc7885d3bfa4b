package dev.reseat.servers;

import dev.reseat.fakes.Example;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Tunnel;
import java.nio.file.Path;

/// The one certificate of all pods and machines. As in the charts' examples, it names neither `localhost` nor a pod's IP.
public final class NodeCertificate {
    static final String DOMAIN = ".vault-internal.test";

    private static final TestAuthority AUTHORITY =
            TestAuthority.in(
                    ServerFolder.fresh("node-certificate-" + ProcessHandle.current().pid()).path());
    private static final TestAuthority.Pair PAIR =
            AUTHORITY.sign("nodes", "-1d", 30, "ip:127.0.0.1,dns:vault.vault.svc,dns:*" + DOMAIN);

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

    static TestAuthority.Pair pair() {
        return PAIR;
    }
}
