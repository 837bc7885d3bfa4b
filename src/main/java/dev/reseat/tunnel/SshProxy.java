package dev.reseat.tunnel;

import java.net.InetSocketAddress;

/// Local SOCKS ports that lead through a bastion. Safe for several threads.
public interface SshProxy extends AutoCloseable {
    /// Returns the port for reads, and restarts ssh if it has ended. Ask before each connection, because a restart changes the
    /// port.
    ///
    /// @throws TunnelFailure also at once, with the last cause, while restarts are paused
    InetSocketAddress shared() throws TunnelFailure;

    /// Starts an ssh with its own connection for one changing request. The caller closes it.
    LocalForward own() throws TunnelFailure;

    /// Opens another proxy to this bastion, also after closing. Doesn't ask again for a passphrase that has worked.
    SshProxy again() throws TunnelFailure;

    /// Ends the pauses after failed starts, so that the next read tries again. Doesn't block.
    void retry();

    /// Ends the shared ssh, but no open [LocalForward].
    @Override
    void close();
}
