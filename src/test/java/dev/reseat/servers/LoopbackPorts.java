package dev.reseat.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Finds ports of 127.0.0.1 that are currently free.
final class LoopbackPorts {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    /// From here on, systems give ports to outgoing connections. One of these could take the port of a server that restarts.
    private static final int OUTGOING = 32_768;

    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private LoopbackPorts() {}

    /// Returns `count` different ports. Another program may take one before the server does, so callers must be ready to try
    /// others.
    static List<Integer> free(int count) {
        return ThreadLocalRandom.current()
                .ints(10_000, OUTGOING)
                .boxed()
                .filter(port -> isFree(port) && GIVEN.add(port))
                .limit(count)
                .toList();
    }

    static int one() {
        return free(1).getFirst();
    }

    static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getByAddress(LOOPBACK))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
