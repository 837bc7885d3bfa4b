package dev.reseat.servers;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// Accepts connections on loopback for a proxy, and serves each in a thread of its own.
final class LoopbackDoor implements AutoCloseable {

    private static final int BACKLOG = 200;

    private final ServerSocket socket;

    interface Service {
        void serve(Socket client) throws IOException;
    }

    /// @param port 0 for any
    LoopbackDoor(int port, Service service) throws IOException {
        this.socket = new ServerSocket(port, BACKLOG, InetAddress.ofLiteral("127.0.0.1"));
        Thread.startVirtualThread(() -> accept(service));
    }

    String address() {
        return "http://127.0.0.1:" + socket.getLocalPort();
    }

    private void accept(Service service) {
        try {
            while (true) {
                Socket client = socket.accept();
                Thread.startVirtualThread(() -> serve(client, service));
            }
        } catch (IOException _) {
            // The test has closed it.
        }
    }

    private static void serve(Socket client, Service service) {
        try (client) {
            service.serve(client);
        } catch (IOException _) {
            // Either side may disconnect at any time.
        }
    }

    /// Reads the head of an HTTP request.
    static String head(InputStream request) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = request.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    /// Passes the rest of a request on, and the answer back, until the node disconnects.
    static void join(InputStream request, Socket client, Socket node) throws IOException {
        Thread.startVirtualThread(() -> pass(request, node));
        node.getInputStream().transferTo(client.getOutputStream());
    }

    private static void pass(InputStream request, Socket node) {
        try (node) {
            request.transferTo(node.getOutputStream());
        } catch (IOException _) {
            // The answer has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
