package dev.reseat.client.http;

import dev.reseat.tunnel.TunnelFailure;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.SocketFactory;
import okhttp3.OkHttpClient;

/// Creates sockets that connect to a tunnel's local port, whatever host a request names. TLS and HTTP still see that host, and
/// nothing is dialed or resolved on this computer.
final class TunnelSockets extends SocketFactory {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final int SOCKS = 5;
    private static final int IPV4 = 1;
    private static final int NAME = 3;

    private final LocalPort localPorts;
    private final boolean socks;

    /// Finds the local port that leads to a host.
    @FunctionalInterface
    interface LocalPort {
        InetSocketAddress to(String host) throws IOException;
    }

    /// @param socks true if the port is a SOCKS proxy, which has to be told the host
    TunnelSockets(LocalPort localPorts, boolean socks) {
        this.localPorts = localPorts;
        this.socks = socks;
    }

    OkHttpClient throughTunnel(OkHttpClient client) {
        return client.newBuilder()
                .proxy(Proxy.NO_PROXY)
                .dns(host -> List.of(InetAddress.getByAddress(host, LOOPBACK)))
                .socketFactory(this)
                .build();
    }

    @Override
    public Socket createSocket() {
        return new Socket(Proxy.NO_PROXY) {
            private volatile int port;

            // TLS caches the certificate by this port, so it must be the server's.
            @Override
            public int getPort() {
                return port;
            }

            @Override
            public void connect(SocketAddress wanted, int timeout) throws IOException {
                InetSocketAddress target = (InetSocketAddress) wanted;
                port = target.getPort();
                super.connect(localPorts.to(target.getHostString()), timeout);
                if (socks) {
                    int usual = getSoTimeout();
                    setSoTimeout(timeout);
                    name(this, target);
                    setSoTimeout(usual);
                }
            }
        };
    }

    /// Asks a SOCKS 5 proxy for a host (RFC 1928). Java's own client can't be told a port that changes, and OkHttp bypasses a
    /// proxy selector for names with an underscore.
    private static void name(Socket proxy, InetSocketAddress target) throws IOException {
        byte[] host = target.getHostString().getBytes(StandardCharsets.US_ASCII);
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(proxy.getOutputStream()));
        DataInputStream in = new DataInputStream(proxy.getInputStream());
        try {
            out.write(new byte[] {SOCKS, 1, 0});
            out.flush();
            in.skipNBytes(2);
            out.write(new byte[] {SOCKS, 1, 0, NAME, (byte) host.length});
            out.write(host);
            out.writeShort(target.getPort());
            out.flush();
            in.skipNBytes(1);
            if (in.readUnsignedByte() != 0) {
                throw unreachable(target);
            }
            in.skipNBytes(1);
            int kind = in.readUnsignedByte();
            in.skipNBytes(2L + (kind == IPV4 ? 4 : kind == NAME ? in.readUnsignedByte() : 16));
        } catch (EOFException _) {
            throw unreachable(target);
        }
    }

    private static TunnelFailure unreachable(InetSocketAddress target) {
        return new TunnelFailure(
                TunnelFailure.Kind.OTHER,
                "The bastion can’t connect to %s:%s."
                        .formatted(target.getHostString(), target.getPort()));
    }

    // OkHttp connects by itself and uses none of the following.

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("only unconnected sockets");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException("only unconnected sockets");
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException("only unconnected sockets");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException("only unconnected sockets");
    }
}
