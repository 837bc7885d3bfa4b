package dev.reseat.tunnel;

import java.net.InetSocketAddress;

/// A local port with a process of its own. It lives until it is closed, or until the JVM has run its shutdown hooks.
public interface LocalForward extends AutoCloseable {
    InetSocketAddress local();

    boolean alive();

    /// Ends the process and its descendants.
    @Override
    void close();
}
