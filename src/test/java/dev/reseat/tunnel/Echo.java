package dev.reseat.tunnel;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A loopback server that answers each line with its own name and that line.
final class Echo implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));

    Echo(String name) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = socket.accept();
                    Thread.startVirtualThread(() -> answer(name, client));
                }
            } catch (IOException _) {
                // The test has ended.
            }
        });
    }

    private static void answer(String name, Socket client) {
        try (client) {
            for (String line = read(client); line != null; line = read(client)) {
                write(client, name + " " + line);
            }
        } catch (IOException _) {
            // The test sees that no answer comes.
        }
    }

    int port() {
        return socket.getLocalPort();
    }

    static Socket connect(InetSocketAddress forward) throws IOException {
        return connect(Proxy.NO_PROXY, forward);
    }

    /// Connects by a name that only the bastion knows.
    Socket through(InetSocketAddress socks) throws IOException {
        return connect(
                new Proxy(Proxy.Type.SOCKS, socks),
                InetSocketAddress.createUnresolved("vault-0.vault-internal.test", port()));
    }

    private static Socket connect(Proxy proxy, InetSocketAddress to) throws IOException {
        Socket socket = new Socket(proxy);
        socket.setSoTimeout(60_000);
        socket.connect(to);
        return socket;
    }

    /// Returns the answer, or `cut` if the connection has ended.
    static String ask(Socket socket, String line) {
        try {
            write(socket, line);
            String answer = read(socket);
            return answer == null ? "cut" : answer;
        } catch (IOException _) {
            return "cut";
        }
    }

    static String askOnce(InetSocketAddress forward) throws IOException {
        try (Socket socket = connect(forward)) {
            return ask(socket, "here");
        }
    }

    private static void write(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static @Nullable String read(Socket socket) throws IOException {
        return new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                .readLine();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
