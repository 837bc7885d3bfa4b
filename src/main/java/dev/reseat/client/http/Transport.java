package dev.reseat.client.http;

import dev.reseat.tunnel.LocalForward;
import dev.reseat.tunnel.PodForwards;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.SshProxy;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Tunnel;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.HostnameVerifier;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/// Routes the requests of one connection: directly, or through the user's `kubectl` or `ssh`. Reads share their tunnel processes.
/// A change gets its own, because one refused connection ends a forward with all its other connections. Thread-safe.
public final class Transport implements AutoCloseable {
    public static final Transport DIRECT =
            new Transport(
                    null,
                    () -> {
                        throw new IllegalStateException("no tunnel");
                    });

    private final @Nullable Tunnel tunnel;
    private Opener opener;
    private volatile @Nullable Open open;
    private @Nullable PodAddresses pods;
    private int users;

    private interface Opener {
        Open open() throws TunnelFailure;
    }

    private interface Own {
        LocalForward to(String host) throws TunnelFailure;
    }

    /// @param again opens it without asking the user, who may have closed the window before the token is revoked
    private record Open(
            TunnelSockets.LocalPort shared,
            Own own,
            Runnable retry,
            Runnable close,
            @Nullable PodAddresses pods,
            @Nullable Opener again) {}

    /// The client for one change. Closing it ends its tunnel process.
    public record DedicatedClient(OkHttpClient client, @Nullable LocalForward forward)
            implements AutoCloseable {
        @Override
        public void close() {
            if (forward != null) {
                forward.close();
            }
        }
    }

    private Transport(@Nullable Tunnel tunnel, Opener opener) {
        this.tunnel = tunnel;
        this.opener = opener;
    }

    /// Opens the tunnel of a server that has one. Blocks, and may ask the user.
    public static Transport open(ServerAddress server, Tunnels tunnels, Prompts prompts)
            throws TunnelFailure {
        Tunnel tunnel = Objects.requireNonNull(server.route().tunnel());
        Opener opener =
                switch (tunnel) {
                    case Tunnel.Kubernetes k -> () -> forwards(tunnels.open(k, prompts), k, server);
                    case Tunnel.Ssh s -> () -> proxy(tunnels.open(s, prompts));
                };
        Transport transport = new Transport(tunnel, opener);
        transport.hold();
        return transport;
    }

    private static Open forwards(PodForwards forwards, Tunnel.Kubernetes to, ServerAddress server) {
        PodAddresses pods = new PodAddresses(to, server.address(), forwards);
        return new Open(
                host -> forwards.shared(pods.at(host)),
                host -> forwards.own(pods.at(host)),
                forwards::retry,
                forwards::close,
                pods,
                null);
    }

    private static Open proxy(SshProxy proxy) {
        return new Open(
                _ -> proxy.shared(),
                _ -> proxy.own(),
                proxy::retry,
                proxy::close,
                null,
                () -> proxy(proxy.again()));
    }

    /// Keeps the tunnel open until one more [#close()], and opens it if it is closed. Blocks.
    public synchronized void hold() throws TunnelFailure {
        if (tunnel != null) {
            if (open == null) {
                open = opener.open();
                pods = open.pods();
                opener = Objects.requireNonNullElse(open.again(), opener);
            }
            users++;
        }
    }

    private synchronized Open opened() throws TunnelFailure {
        if (open == null) {
            throw new TunnelFailure(TunnelFailure.Kind.CANCELED, "The connection was ended.");
        }
        return open;
    }

    /// Lets the next read start a tunnel process whose login has failed. Doesn't block.
    public void retry() {
        Optional.ofNullable(open).map(Open::retry).ifPresent(Runnable::run);
    }

    public Optional<Tunnel> tunnel() {
        return Optional.ofNullable(tunnel);
    }

    /// Empty unless the cluster is reached through Kubernetes.
    public synchronized Optional<PodAddresses> pods() {
        return Optional.ofNullable(pods);
    }

    /// Makes a client, which has its certificate checks already, connect through the tunnel.
    OkHttpClient throughTunnel(OkHttpClient client) {
        if (tunnel == null) {
            return client;
        }
        OkHttpClient tunneled = sockets(host -> opened().shared().to(host)).throughTunnel(client);
        var certified = pods().map(PodAddresses::certified);
        if (certified.isEmpty()) {
            return tunneled;
        }
        // All hosts have one IP address here.
        // A custom verifier keeps OkHttp from sharing a connection between them.
        HostnameVerifier names = client.hostnameVerifier();
        HostnameVerifier anyCertified =
                (_, session) ->
                        certified.get().stream().anyMatch(name -> names.verify(name, session));
        return tunneled.newBuilder().hostnameVerifier(anyCertified).build();
    }

    /// Starts the tunnel process for one change. Blocks.
    public DedicatedClient own(OkHttpClient client, NodeAddress node) throws TunnelFailure {
        if (tunnel == null) {
            return new DedicatedClient(client, null);
        }
        LocalForward forward = opened().own().to(node.host());
        return new DedicatedClient(sockets(_ -> forward.local()).throughTunnel(client), forward);
    }

    /// Does the same for a request that may be cut. Through a bastion, that shares the login of the reads. A plan can have dozens of
    /// them, and each login may ask for a one-time code.
    public DedicatedClient withoutLogin(OkHttpClient client, NodeAddress node)
            throws TunnelFailure {
        return tunnel instanceof Tunnel.Ssh
                ? new DedicatedClient(throughTunnel(client), null)
                : own(client, node);
    }

    private TunnelSockets sockets(TunnelSockets.LocalPort localPorts) {
        return new TunnelSockets(localPorts, tunnel instanceof Tunnel.Ssh);
    }

    /// Ends the shared tunnel processes once nobody holds them. Never ends that of a change.
    @Override
    public synchronized void close() {
        if (open != null && --users == 0) {
            open.close().run();
            open = null;
        }
    }
}
