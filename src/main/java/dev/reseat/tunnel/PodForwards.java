package dev.reseat.tunnel;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// Local ports that lead to the API ports of a cluster's pods. Safe for several threads.
public interface PodForwards extends AutoCloseable {
    /// Returns the cluster's pods as found at the start, the named one first. Without the right to list, some can be missing.
    List<String> pods();

    /// Finds the pod with host networking on a machine. Empty unless there is exactly one.
    ///
    /// @param host the machine's IP address or name
    Optional<String> podOn(String host);

    /// Returns the port for reads, and starts its forward if none runs. Ask before each connection, because a restart changes
    /// the port.
    ///
    /// @param pod any pod of the namespace, also one that [#pods] doesn't name
    /// @throws TunnelFailure also at once, with the last cause, while restarts are paused
    InetSocketAddress shared(String pod) throws TunnelFailure;

    /// Starts a forward for one changing request. The caller closes it.
    LocalForward own(String pod) throws TunnelFailure;

    /// Ends the pauses after failed starts, so that the next read tries again. Doesn't block.
    void retry();

    /// Ends the shared forwards, but no open [LocalForward].
    @Override
    void close();
}
