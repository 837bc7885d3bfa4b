package dev.reseat.servers;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes the configuration file of a node.
final class NodeConfiguration {
    /// Relative to each node's working directory. The cluster replicates this path, which must be the same on all nodes, or
    /// the standbys of OpenBao don't serve reads.
    static final String AUDIT_FILE = "audit.log";

    /// A leader gives up if it hears no standby for 500 ms times this factor, and elections take longer by it too. With 1, a short
    /// stall of a busy machine leaves a test without an active node.
    private static final int MULTIPLIER = Integer.getInteger("raft.multiplier", 3);

    private NodeConfiguration() {}

    /// Configuration that all test servers share.
    ///
    /// OpenBao from 2.4 refuses to enable an audit device by request. Vault can't declare one, see [ServerSetUp#audit].
    static String common(Product product, Path pluginDirectory) {
        String own =
                switch (product) {
                    case OPENBAO ->
                            """
                            audit "file" "file" {
                              options {
                                file_path = "%s"
                              }
                            }
                            """
                                    .formatted(AUDIT_FILE);
                    case VAULT -> "disable_mlock = true\n";
                };
        return """
        plugin_directory = "%s"
        enable_response_header_hostname = true
        log_level = "debug"
        """
                        .formatted(pluginDirectory)
                + own;
    }

    /// Another listener, with TLS.
    static String tlsListener(TestAuthority.Pair certificate, int port, int clusterPort) {
        return """
        listener "tcp" {
          address = "127.0.0.1:%d"
          cluster_address = "127.0.0.1:%d"
          tls_cert_file = "%s"
          tls_key_file = "%s"
        }
        """
                .formatted(port, clusterPort, certificate.certificate(), certificate.key());
    }

    /// Configures a node of a raft cluster. `ports` has two for each node: listener, then cluster. `announced` is the address
    /// that clients should use, and `raftPort` is the one for other nodes. The autopilot gives a new node its vote; by default it checks only every ten seconds.
    static String raft(
            Product product,
            Path directory,
            int index,
            List<Integer> ports,
            URI announced,
            int raftPort,
            String extra) {
        boolean ofListener = extra.equals(RaftCluster.FORWARD_PLAIN_REQUESTS);
        String others =
                IntStream.range(0, ports.size() / 2)
                        .filter(other -> other != index)
                        .mapToObj(other ->
                                "  retry_join {\n    leader_api_addr = \"http://127.0.0.1:"
                                        + ports.get(2 * other)
                                        + "\"\n  }\n")
                        .collect(Collectors.joining());
        return """
        storage "raft" {
          path = "%1$s/data"
          node_id = "%2$s"
          performance_multiplier = %9$d
          autopilot_update_interval = "200ms"
          autopilot_reconcile_interval = "200ms"
        %3$s}
        listener "tcp" {
          address = "127.0.0.1:%4$d"
          cluster_address = "127.0.0.1:%5$d"
          tls_disable = true
          %8$s
        }
        api_addr = "%6$s"
        cluster_addr = "https://127.0.0.1:%7$d"
        enable_response_header_raft_node_id = true
        """
                        .formatted(
                                directory,
                                directory.getFileName(),
                                others,
                                ports.get(2 * index),
                                ports.get(2 * index + 1),
                                announced,
                                raftPort,
                                ofListener ? extra : "",
                                MULTIPLIER)
                + common(product, directory.resolve("plugins"))
                + (ofListener ? "" : extra)
                + "\n";
    }
}
