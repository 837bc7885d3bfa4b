package dev.reseat.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ServerSocketFactory;
import mockwebserver3.MockWebServer;

/// Sends head and body of an answer without waiting for an acknowledgment in between, which takes 40 ms each.
public final class PromptSockets extends ServerSocketFactory {
    /// Starts a server on loopback.
    public static void start(MockWebServer server) {
        server.setServerSocketFactory(new PromptSockets());
        try {
            server.start(InetAddress.getLoopbackAddress(), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ServerSocket createServerSocket() throws IOException {
        return new ServerSocket() {
            @Override
            public Socket accept() throws IOException {
                Socket socket = super.accept();
                socket.setTcpNoDelay(true);
                return socket;
            }
        };
    }

    @Override
    public ServerSocket createServerSocket(int port) {
        throw new UnsupportedOperationException("only unbound sockets");
    }

    @Override
    public ServerSocket createServerSocket(int port, int backlog) {
        throw new UnsupportedOperationException("only unbound sockets");
    }

    @Override
    public ServerSocket createServerSocket(int port, int backlog, InetAddress at) {
        throw new UnsupportedOperationException("only unbound sockets");
    }
}
