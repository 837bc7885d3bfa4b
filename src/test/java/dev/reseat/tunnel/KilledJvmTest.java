package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import dev.reseat.servers.SeparateJvm;
import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Runs on every system, because each has its own means. A second JVM stands for kubectl.
class KilledJvmTest {
    private static final Path JAVA_FOLDER = Path.of(System.getProperty("java.home"), "bin");

    static final class Starter {
        private Starter() {}

        public static void main(String[] port) throws IOException {
            Map<String, String> environment = new HashMap<>(System.getenv());
            environment.keySet().removeIf(name -> name.equalsIgnoreCase("PATH"));
            environment.put("PATH", JAVA_FOLDER.toString());
            var _ =
                    new Programs(environment)
                            .start("java", arguments(Started.class, port[0]), Map.of(), true);
            System.out.println();
            var _ = System.in.read();
        }
    }

    /// Holds a connection to the test for as long as it lives.
    static final class Started {
        private Started() {}

        public static void main(String[] port) throws IOException {
            try (Socket test =
                    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port[0]))) {
                var _ = test.getInputStream().read();
            }
        }
    }

    private static List<String> arguments(Class<?> main, String port) {
        return List.of("-cp", SeparateJvm.classPath(main), main.getName(), port);
    }

    @Test
    void leavesNoProcess() throws IOException {
        int patience = Math.toIntExact(Await.PATIENCE.toMillis());
        try (ServerSocket test = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            test.setSoTimeout(patience);
            ProcessBuilder builder = TestProcess.builder(JAVA_FOLDER.resolve("java").toString());
            builder.command().addAll(arguments(Starter.class, String.valueOf(test.getLocalPort())));
            Process starter = builder.start();
            try (Socket started = test.accept()) {
                started.setSoTimeout(patience);
                var _ = starter.getInputStream().read();

                starter.destroyForcibly();

                assertTrue(ends(started));
            } finally {
                starter.destroyForcibly();
            }
        }
    }

    /// Windows resets the connection of a process that it ends.
    private static boolean ends(Socket connection) throws IOException {
        try {
            return connection.getInputStream().read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }
}
