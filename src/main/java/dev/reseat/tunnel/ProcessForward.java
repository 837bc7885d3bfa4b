package dev.reseat.tunnel;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/// The port on which a kubectl or ssh listens.
record ProcessForward(TunnelProcess process, InetSocketAddress local) implements LocalForward {
    static final String HOST = "127.0.0.1";

    ProcessForward(TunnelProcess process, int port) {
        this(process, loopback(port));
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(HOST), port);
    }

    @Override
    public boolean alive() {
        return process.alive();
    }

    @Override
    public void close() {
        process.close();
    }
}
