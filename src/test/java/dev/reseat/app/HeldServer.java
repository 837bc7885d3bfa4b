package dev.reseat.app;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// Forwards all traffic to a node on loopback, but holds each reload until the test releases it. Replaces the node's own
/// address in its answers, so that it leads back here.
public final class HeldServer implements AutoCloseable {
    private final URI node;
    private final boolean hides;
    private final ServerSocket server;
    private final CountDownLatch go = new CountDownLatch(1);
    private final CountDownLatch cut = new CountDownLatch(1);
    private final List<String> reloads = new CopyOnWriteArrayList<>();

    public HeldServer(URI node) throws IOException {
        this(node, true);
    }

    /// @param hides false to leave the node's own address in its answers, like a load balancer
    public HeldServer(URI node, boolean hides) throws IOException {
        this.node = node;
        this.hides = hides;
        server = listen(Integer.toString(node.getPort()).length());
        Thread.startVirtualThread(this::accept);
    }

    /// Finds a port with the same number of digits, because replacing an address must not change the length.
    private static ServerSocket listen(int digits) throws IOException {
        List<ServerSocket> others = new CopyOnWriteArrayList<>();
        while (true) {
            ServerSocket made = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            if (Integer.toString(made.getLocalPort()).length() == digits) {
                for (ServerSocket other : others) {
                    other.close();
                }
                return made;
            }
            others.add(made);
        }
    }

    public String address() {
        return "http://" + node.getHost() + ":" + server.getLocalPort();
    }

    /// Number of reloads so far, held or not.
    public int reloads() {
        return reloads.size();
    }

    /// Forwards the held reload to the node.
    public void letGo() {
        go.countDown();
    }

    /// Returns true if the client closed the connection of a held reload.
    public boolean wasCut() {
        return cut.getCount() == 0;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Socket behind = new Socket(node.getHost(), node.getPort());
                Thread.startVirtualThread(() -> there(client, behind));
                Thread.startVirtualThread(() -> back(behind, client));
            } catch (IOException e) {
                // The server is closed.
                return;
            }
        }
    }

    private void there(Socket client, Socket behind) {
        byte[] bytes = new byte[1 << 16];
        boolean held = false;
        try (client;
                behind) {
            InputStream in = client.getInputStream();
            OutputStream out = behind.getOutputStream();
            for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
                byte[] part = java.util.Arrays.copyOf(bytes, n);
                String head = new String(part, StandardCharsets.ISO_8859_1);
                if (held || head.lines().findFirst().orElse("").contains("/plugins/reload")) {
                    if (!held) {
                        reloads.add(head);
                    }
                    held = true;
                    Thread.startVirtualThread(() -> later(out, part));
                } else {
                    out.write(part);
                }
            }
        } catch (IOException e) {
            // The connection is closed, whoever closed it.
        }
        if (held && go.getCount() > 0) {
            cut.countDown();
        }
    }

    private void later(OutputStream out, byte[] part) {
        try {
            go.await();
            out.write(part);
        } catch (IOException | InterruptedException e) {
            // No client waits for it any more.
        }
    }

    private void back(Socket behind, Socket client) {
        byte[] bytes = new byte[1 << 16];
        try (client;
                behind) {
            InputStream in = behind.getInputStream();
            OutputStream out = client.getOutputStream();
            for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
                String said = new String(bytes, 0, n, StandardCharsets.ISO_8859_1);
                out.write(
                        said.replace(
                                        ":" + node.getPort(),
                                        ":" + (hides ? server.getLocalPort() : node.getPort()))
                                .getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            // The connection is closed, whoever closed it.
        }
    }

    @Override
    public void close() {
        go.countDown();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
