package dev.reseat.servers;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Takes the nodes of a cluster in turn, one request each, and skips those that have stopped.
public final class LoadBalancer implements AutoCloseable {

    private final List<ServerNode> nodes;
    private final InetAddress source;
    private final LoopbackDoor door;
    private final AtomicInteger turn = new AtomicInteger();

    /// @param source the loopback address from which the nodes see its requests come
    public LoadBalancer(RaftCluster cluster, String source) throws IOException {
        this(cluster, source, 0);
    }

    /// Listens at the address that all nodes of a [RaftCluster#balanced] cluster announce.
    public static LoadBalancer announcedBy(RaftCluster cluster) throws IOException {
        String announced = cluster.api().get("sys/leader").body().path("leader_address").asString();
        return new LoadBalancer(cluster, "127.0.0.1", URI.create(announced).getPort());
    }

    private LoadBalancer(RaftCluster cluster, String source, int port) throws IOException {
        this.nodes = cluster.nodes();
        this.source = InetAddress.ofLiteral(source);
        this.door = new LoopbackDoor(port, this::serve);
    }

    public URI address() {
        return URI.create(door.address());
    }

    private void serve(Socket client) throws IOException {
        try (Socket node = next()) {
            InputStream request = new BufferedInputStream(client.getInputStream());
            String head =
                    LoopbackDoor.head(request)
                            .replaceAll("(?im)^Connection:.*\r\n", "")
                            .replaceFirst("\r\n", "\r\nConnection: close\r\n");
            node.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            LoopbackDoor.join(request, client, node);
        }
    }

    private Socket next() throws IOException {
        List<ServerNode> running = nodes.stream().filter(ServerNode::running).toList();
        URI node = running.get(turn.getAndIncrement() % running.size()).address();
        return new Socket(node.getHost(), node.getPort(), source, 0);
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
