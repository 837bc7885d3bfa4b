package dev.reseat.tunnel;

import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps one ssh for reads, and starts one for each change.
///
/// The shared ssh outlives every open forward. Its `ProxyJump` may be the `ControlMaster` through which the others jump.
final class SshForwards implements SshProxy {
    private final SharedForward.Start ssh;
    private final String bastion;
    private final LoginGate gate = new LoginGate(System::nanoTime);
    private final SharedForward shared;
    private int openForwards;
    private boolean closed;

    private SshForwards(SharedForward.Start ssh, String bastion) {
        this.ssh = ssh;
        this.bastion = bastion;
        shared =
                new SharedForward(
                        "The SSH connection to " + bastion,
                        () -> gate.forReads(ssh),
                        System::nanoTime);
    }

    static SshForwards open(SharedForward.Start ssh, String bastion) throws TunnelFailure {
        SshForwards forwards = new SshForwards(ssh, bastion);
        try {
            var _ = forwards.shared();
            return forwards;
        } catch (TunnelFailure e) {
            forwards.close();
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
    public LocalForward own() throws TunnelFailure {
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
            openForwards += change;
            unused = closed && openForwards == 0;
        }
        if (unused) {
            shared.close();
        }
    }

    private final class Counted implements LocalForward {
        private final LocalForward forward;
        private final AtomicBoolean open = new AtomicBoolean(true);

        Counted(LocalForward forward) {
            this.forward = forward;
        }

        @Override
        public InetSocketAddress local() {
            return forward.local();
        }

        @Override
        public boolean alive() {
            return forward.alive();
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                forward.close();
                count(-1);
            }
        }
    }
}
