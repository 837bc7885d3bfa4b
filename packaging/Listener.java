import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;

/// Stands for a server that nobody may call. Prints its address, and then a line for each connection.
final class Listener {
    public static void main(String[] args) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            System.out.println("http://127.0.0.1:" + socket.getLocalPort());
            while (true) {
                socket.accept().close();
                System.out.println("a connection at " + Instant.now());
            }
        }
    }
}
