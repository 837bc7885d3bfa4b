package dev.reseat.tunnel;

import java.net.InetSocketAddress;
import java.util.List;

/// Local ports that lead to the API ports of a cluster's pods. Safe for several threads.
public interface PodForwards extends AutoCloseable {
    /// Returns the cluster's pods as listed at the start. Without the right to list, it is the entered pod alone.
    List<String> pods();

    /// Returns the port for reads, and starts its forward if none runs. Ask before each connection, because a restart changes
    /// the port.
    ///
    /// @param pod any pod of the namespace, also one that [#pods] doesn't name
    /// @throws TunnelFailure also at once, with the last cause, while restarts are paused
    InetSocketAddress shared(String pod) throws TunnelFailure;

    /// Starts a forward for one changing request. The caller closes it.
    Line own(String pod) throws TunnelFailure;

    /// Ends the shared forwards, but no open [Line].
    @Override
    void close();
}
