package dev.reseat.tunnel;

import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps one ssh for reads, and starts one for each change.
///
/// The shared ssh outlives every open line. Its `ProxyJump` may be the `ControlMaster` through which the others jump.
final class SshLines implements SshProxy {
    private final SharedLine.Start ssh;
    private final String bastion;
    private final LoginGate gate = new LoginGate(System::nanoTime);
    private final SharedLine shared;
    private int openLines;
    private boolean closed;

    private SshLines(SharedLine.Start ssh, String bastion) {
        this.ssh = ssh;
        this.bastion = bastion;
        shared =
                new SharedLine(
                        "The SSH connection to " + bastion,
                        () -> gate.forReads(ssh),
                        System::nanoTime);
    }

    static SshLines open(SharedLine.Start ssh, String bastion) throws TunnelFailure {
        SshLines lines = new SshLines(ssh, bastion);
        try {
            var _ = lines.shared();
            return lines;
        } catch (TunnelFailure e) {
            lines.close();
            throw e;
        }
    }

    @Override
    public InetSocketAddress shared() throws TunnelFailure {
        synchronized (this) {
            if (closed) {
                throw TunnelFailure.canceled();
            }
        }
        return shared.local();
    }

    @Override
    public Line own() throws TunnelFailure {
        count(1);
        try {
            return new Counted(gate.forChange(ssh));
        } catch (TunnelFailure | RuntimeException e) {
            count(-1);
            throw e;
        }
    }

    @Override
    public void retry() {
        gate.retry();
        shared.retry();
    }

    @Override
    public SshProxy again() throws TunnelFailure {
        return open(ssh, bastion);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        count(0);
    }

    private void count(int change) {
        boolean unused;
        synchronized (this) {
            openLines += change;
            unused = closed && openLines == 0;
        }
        if (unused) {
            shared.close();
        }
    }

    private final class Counted implements Line {
        private final Line line;
        private final AtomicBoolean open = new AtomicBoolean(true);

        Counted(Line line) {
            this.line = line;
        }

        @Override
        public InetSocketAddress local() {
            return line.local();
        }

        @Override
        public boolean alive() {
            return line.alive();
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                line.close();
                count(-1);
            }
        }
    }
}
