package dev.reseat.servers;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/// A `vault proxy` or `bao proxy` with a cache, on loopback before one node.
public final class CachingProxy implements AutoCloseable {
    private final int port = LoopbackPorts.one();
    private final ServerProcess process;

    /// @param retries how often it repeats a request that fails; -1 for never
    public CachingProxy(ServerNode node, int retries) {
        String configuration =
                """
                vault {
                  address = "%s"
                  retry { num_retries = %d }
                }
                api_proxy {}
                cache {}
                listener "tcp" {
                  address = "127.0.0.1:%d"
                  tls_disable = true
                }
                """
                        .formatted(node.address(), retries, port);
        Path folder = ServerFolder.fresh("proxy-" + port).node("proxy", configuration);
        // The default of 60 s would only make the test longer.
        process =
                ServerProcess.start(
                        List.of(
                                "env",
                                "VAULT_CLIENT_TIMEOUT=8s",
                                node.binary().path().toString(),
                                "proxy",
                                "-config=server.hcl"),
                        folder);
        Await.until("the proxy answers", () -> ServerApi.at(address()).health() == 200);
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    @Override
    public void close() {
        process.stop();
    }
}
