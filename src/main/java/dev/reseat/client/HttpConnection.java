package dev.reseat.client;

import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.ServerTraits;
import dev.reseat.vault.Token;

/// Shared parts of a signed-in connection.
record HttpConnection(
        HttpClients http,
        Addresses addresses,
        ReadClient client,
        ReloadSender reloads,
        Namespace namespace,
        String clusterName,
        boolean readOnly,
        TokenRenewal renewal)
        implements AutoCloseable {

    HttpConnection(
            HttpClients http,
            Addresses addresses,
            Token token,
            Namespace namespace,
            String clusterName,
            boolean readOnly,
            TokenRenewal renewal) {
        this(
                http,
                addresses,
                new ReadClient(http, addresses, token),
                new ReloadSender(http, addresses, token, ReloadSender.Limits.USUAL),
                namespace,
                clusterName,
                readOnly,
                renewal);
    }

    /// Returns a connection for another namespace with the same sockets and token.
    HttpConnection in(Namespace other) {
        return new HttpConnection(
                http, addresses, client, reloads, other, clusterName, readOnly, renewal);
    }

    /// Goes on with another token, in all namespaces.
    void use(Token next) {
        client.use(next);
        reloads.use(next);
    }

    NodeAddress at() {
        return addresses.entry();
    }

    MountTableNode mountTables(ServerTraits traits, Nodes nodes) {
        return new MountTableNode(client, addresses, namespace, traits, nodes::findRoutes);
    }

    TokenReader tokenReader() {
        return new TokenReader(client, at(), namespace, renewal, this::use);
    }

    /// Aborts running reloads and closes idle connections.
    @Override
    public void close() {
        reloads.close();
        http.close();
    }
}
