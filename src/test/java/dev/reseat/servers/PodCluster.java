package dev.reseat.servers;

import dev.reseat.servers.RaftCluster.Layout;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;

/// Three real nodes as the pods `vault-0` to `vault-2`. They announce closed ports, so only forwards of kubectl reach them.
///
/// @param raft for the test's own requests, which need no forward
public record PodCluster(RaftCluster raft, KubeStandIn api) implements AutoCloseable {

    /// Starts pods with TLS; see [NodeCertificate]. Aborts the test if a tool is missing, or fails it under `RESEAT_CI=true`.
    public static PodCluster start(String name, ServerBinary binary) {
        return start(name, binary, Layout.PODS);
    }

    /// Starts pods without TLS, as the charts do by default. Forwards end at relays, which can damage answers.
    public static PodCluster relayed(String name, ServerBinary binary) {
        return start(name, binary, Layout.RELAYED_PODS);
    }

    private static PodCluster start(String name, ServerBinary binary, Layout layout) {
        Unshare.require();
        KubeStandIn api = KubeStandIn.start(name + "-kubernetes");
        try {
            PodCluster pods = new PodCluster(RaftCluster.start(name, binary, "", layout), api);
            pods.raft.nodes().forEach(pods::put);
            return pods;
        } catch (RuntimeException | AssertionError e) {
            api.close();
            throw e;
        }
    }

    /// The address that stands for the cluster in a connection.
    public NodeAddress address() {
        return new NodeAddress(raft.node(1).announced().getScheme() + "://vault.vault.svc:8200");
    }

    /// The settings of a connection to pods with TLS.
    public ServerAddress server() {
        return NodeCertificate.trusting(address(), api.tunnel());
    }

    /// The loopback port at which the forwards to a node end.
    public int port(ServerNode node) {
        return node.host().port();
    }

    /// Lets the forwards to a node's pod end at another node, until the pod is put back.
    public void misroute(ServerNode node, ServerNode to) {
        api.put(node.hostName(), raft.product(), node.announced().getScheme(), port(to));
    }

    /// Deletes a node's pod, and starts the node in a new pod of the same name.
    public void replace(ServerNode node) {
        raft.stop(node);
        api.delete(node.hostName());
        put(node);
        raft.start(node);
    }

    /// Gives a node a new pod without restarting it.
    public void put(ServerNode node) {
        misroute(node, node);
    }

    @Override
    public void close() {
        api.close();
        raft.close();
    }
}
