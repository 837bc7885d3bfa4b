package dev.reseat.client.tls;

import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;

/// Adds TLS to connected sockets only. OkHttp connects by itself, and uses nothing else of a factory.
abstract class LayeredSockets extends SSLSocketFactory {
    @Override
    public final String[] getDefaultCipherSuites() {
        throw unused();
    }

    @Override
    public final String[] getSupportedCipherSuites() {
        throw unused();
    }

    @Override
    public final Socket createSocket(String host, int port) {
        throw unused();
    }

    @Override
    public final Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw unused();
    }

    @Override
    public final Socket createSocket(InetAddress host, int port) {
        throw unused();
    }

    @Override
    public final Socket createSocket(
            InetAddress address, int port, InetAddress localAddress, int localPort) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("only connected sockets");
    }
}
