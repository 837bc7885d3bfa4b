package dev.reseat.servers;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Resolves the names of a [RaftCluster#named] cluster. It is a proxy on loopback, because a test can't add names to this computer.
/// The cluster's name leads to the nodes in turn, like a load balancer that passes TLS through.
public final class SiteNetwork implements AutoCloseable {

    static final String DOMAIN = ".eu.example.test";
    static final String CLUSTER = "secrets" + DOMAIN;

    private static final int PORT = 8200;

    private final List<ServerNode> nodes;
    private final LoopbackDoor door;
    private final AtomicInteger turn = new AtomicInteger();
    private final Set<String> dialed = ConcurrentHashMap.newKeySet();

    public SiteNetwork(RaftCluster cluster) throws IOException {
        this.nodes = cluster.nodes();
        this.door = new LoopbackDoor(0, this::serve);
    }

    static String addressOf(String node) {
        return "https://" + node + DOMAIN + ":" + PORT;
    }

    /// The address that users know.
    public String address() {
        return "https://" + CLUSTER + ":" + PORT;
    }

    /// The variables with which a program finds the names.
    public Map<String, String> variables() {
        return Map.of("HTTPS_PROXY", door.address());
    }

    /// The addresses to which a client has connected.
    public Set<String> dialed() {
        return Set.copyOf(dialed);
    }

    private void serve(Socket client) throws IOException {

        String wanted = "https://" + LoopbackDoor.head(client.getInputStream()).split(" ", 3)[1];
        dialed.add(wanted);
        List<ServerNode> there =
                nodes.stream()
                        .filter(n ->
                                n.running()
                                        && (wanted.equals(address())
                                                || wanted.equals(addressOf(n.name()))))
                        .toList();
        if (!there.isEmpty()) {
            int next = there.size() == 1 ? 0 : turn.getAndIncrement() % there.size();
            join(client, there.get(next).relay().address());
        }
    }

    private static void join(Socket client, URI relay) throws IOException {
        try (Socket node = new Socket(relay.getHost(), relay.getPort())) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            LoopbackDoor.join(client.getInputStream(), client, node);
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
