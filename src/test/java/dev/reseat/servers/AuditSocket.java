package dev.reseat.servers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The only audit device of a Vault, which goes away after it has logged a certain request.
public final class AuditSocket implements AutoCloseable {
    private final ServerSocket listener =
            new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));

    /// @param path of the last request that is logged
    public AuditSocket(ServerApi root, String path) throws IOException {
        Thread.startVirtualThread(() -> logUntil("\"path\":\"" + path + "\""));
        Map<String, String> options = Map.of("address", "127.0.0.1:" + listener.getLocalPort());
        root.put("sys/audit/socket", Map.of("type", "socket", "options", options)).ok();
        root.delete("sys/audit/file").ok();
    }

    private void logUntil(String text) {
        try (Socket server = listener.accept();
                var lines =
                        new BufferedReader(
                                new InputStreamReader(
                                        server.getInputStream(), StandardCharsets.UTF_8))) {
            listener.close();
            // After an orderly end, the server's next write would still succeed.
            server.setSoLinger(true, 0);
            String line = lines.readLine();
            while (line != null && !line.contains(text)) {
                line = lines.readLine();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
