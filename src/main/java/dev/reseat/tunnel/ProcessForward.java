package dev.reseat.tunnel;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/// The port on which a kubectl or ssh listens.
record ProcessForward(TunnelProcess child, InetSocketAddress local) implements LocalForward {
    static final String HOST = "127.0.0.1";

    ProcessForward(TunnelProcess child, int port) {
        this(child, loopback(port));
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(HOST), port);
    }

    @Override
    public boolean alive() {
        return child.alive();
    }

    @Override
    public void close() {
        child.close();
    }
}
