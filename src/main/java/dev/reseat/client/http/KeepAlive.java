package dev.reseat.client.http;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import okhttp3.Connection;
import okhttp3.Interceptor;
import okhttp3.Response;

/// Sends TCP keep-alive probes during a silent reload. Without them, a router or firewall may drop a connection that is idle
/// for a minute. They also detect a dead peer.
public final class KeepAlive implements Interceptor {
    private static final int SECONDS = 30;

    /// Enough that the system gives up only after the ten minutes for which Reseat waits. The default of Windows would end the
    /// connection after 40 s.
    private static final int PROBES = 21;

    private static final Map<SocketOption<Integer>, Integer> PACE =
            Map.of(
                    ExtendedSocketOptions.TCP_KEEPIDLE, SECONDS,
                    ExtendedSocketOptions.TCP_KEEPINTERVAL, SECONDS,
                    ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);

    @Override
    public Response intercept(Chain chain) throws IOException {
        Connection connection = chain.connection();
        if (connection != null) {
            enable(connection.socket());
        }
        return chain.proceed(chain.request());
    }

    public static void enable(Socket socket) throws IOException {
        socket.setKeepAlive(true);
        // Set all or none. With only the first, the system would use its own interval.
        if (socket.supportedOptions().containsAll(PACE.keySet())) {
            for (Map.Entry<SocketOption<Integer>, Integer> option : PACE.entrySet()) {
                socket.setOption(option.getKey(), option.getValue());
            }
        }
    }
}
