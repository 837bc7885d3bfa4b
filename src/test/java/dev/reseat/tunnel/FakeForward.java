package dev.reseat.tunnel;

import java.net.InetSocketAddress;

final class FakeForward implements LocalForward {
    private final int port;
    private volatile boolean alive = true;

    FakeForward(int port) {
        this.port = port;
    }

    @Override
    public InetSocketAddress local() {
        return ProcessForward.loopback(port);
    }

    @Override
    public boolean alive() {
        return alive;
    }

    @Override
    public void close() {
        alive = false;
    }
}
