package dev.reseat.client.read;

import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.login.TokenReader;
import dev.reseat.client.login.TokenRenewal;
import dev.reseat.client.nodes.MountTableNode;
import dev.reseat.client.nodes.NodesReader;
import dev.reseat.client.send.ReloadSender;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.traits.ServerTraits;

/// Shared parts of a signed-in connection.
public record HttpConnection(
        HttpClients http,
        TrustedAddresses addresses,
        ReadClient client,
        ReloadSender reloads,
        Namespace namespace,
        String clusterName,
        boolean withoutRaft,
        boolean readOnly,
        TokenRenewal renewal)
        implements AutoCloseable {

    public HttpConnection(
            HttpClients http,
            TrustedAddresses addresses,
            Token token,
            Namespace namespace,
            String clusterName,
            boolean withoutRaft,
            boolean readOnly,
            TokenRenewal renewal) {
        this(
                http,
                addresses,
                new ReadClient(http, addresses, token),
                new ReloadSender(http, addresses, token, ReloadSender.Limits.USUAL),
                namespace,
                clusterName,
                withoutRaft,
                readOnly,
                renewal);
    }

    /// Returns a connection for another namespace with the same sockets and token.
    public HttpConnection in(Namespace other) {
        return new HttpConnection(
                http,
                addresses,
                client,
                reloads,
                other,
                clusterName,
                withoutRaft,
                readOnly,
                renewal);
    }

    /// Goes on with another token, in all namespaces.
    void use(Token next) {
        client.use(next);
        reloads.use(next);
    }

    public NodeAddress at() {
        return addresses.entry();
    }

    public MountTableNode mountTables(ServerTraits traits, NodesReader nodes) {
        return new MountTableNode(client, addresses, namespace, traits, nodes);
    }

    public TokenReader tokenReader() {
        return new TokenReader(client, at(), namespace, renewal, this::use);
    }

    /// Aborts running reloads and closes idle connections.
    @Override
    public void close() {
        reloads.close();
        http.close();
    }
}
