package dev.reseat.client.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;

/// Creates TLS sockets that ask for the certificate of a given name (SNI) instead of that in the address.
final class NamedSockets extends LayeredSockets {
    private final SSLSocketFactory sockets;
    private final List<SNIServerName> names;

    /// @param name a host name, or an IP address, which SNI doesn't carry
    NamedSockets(SSLSocketFactory sockets, String name) {
        this.sockets = sockets;
        this.names = name.matches("[0-9.]+|.*:.*") ? List.of() : List.of(new HostName(name));
    }

    /// Java's own class rejects underscores, but container networks use them.
    private static final class HostName extends SNIServerName {
        HostName(String name) {
            super(StandardConstants.SNI_HOST_NAME, name.getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose)
            throws IOException {
        Socket socket = sockets.createSocket(connected, host, port, autoClose);
        if (socket instanceof SSLSocket tls) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setServerNames(names);
            tls.setSSLParameters(parameters);
        }
        return socket;
    }
}
