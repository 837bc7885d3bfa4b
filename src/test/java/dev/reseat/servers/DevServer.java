package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A single `bao` or `vault` in dev mode on loopback: in memory, unsealed, with a plugin directory and an audit file.
public final class DevServer implements AutoCloseable {
    private static final int TRIES = 3;
    private static final Pattern UNSEAL_KEY = Pattern.compile("Unseal Key: (\\S+)\\s");

    private final ServerFolder folder;
    private final ServerNode node;
    private final String rootToken;
    private final List<URI> tls = new ArrayList<>();

    private DevServer(ServerFolder folder, ServerNode node, String rootToken) {
        this.folder = folder;
        this.node = node;
        this.rootToken = rootToken;
    }

    /// Starts a server of the default version. `name` is its folder in `target/servers`, so two simultaneous servers need
    /// two names.
    public static DevServer start(String name) {
        return start(name, BaoBinary.standard());
    }

    /// Starts a server of this version.
    public static DevServer start(String name, ServerBinary binary) {
        return start(name, binary, "");
    }

    /// Starts a server that also listens with TLS, once for each certificate. See [#tls].
    public static DevServer startWithTls(String name, TestAuthority.Pair... certificates) {
        List<Integer> ports = LoopbackPorts.free(2 * certificates.length);
        StringBuilder listeners = new StringBuilder();
        for (int i = 0; i < certificates.length; i++) {
            listeners.append(
                    NodeConfiguration.tlsListener(
                            certificates[i], ports.get(2 * i), ports.get(2 * i + 1)));
        }
        DevServer server = start(name, BaoBinary.standard(), listeners.toString());
        for (int i = 0; i < certificates.length; i++) {
            server.tls.add(URI.create("https://127.0.0.1:" + ports.get(2 * i)));
        }
        return server;
    }

    private static DevServer start(String name, ServerBinary binary, String extra) {
        for (int tries = 1; ; tries++) {
            DevServer server = prepared(name, binary, extra);
            try {
                server.node.start();
                Await.until(
                        name + " is active",
                        Duration.ofSeconds(30),
                        () -> server.node.api().health() == 200);
                server.setUp().audit(binary.product());
                return server;
            } catch (IllegalStateException | AssertionError failed) {
                boolean again = tries < TRIES && server.node.portWasTaken();
                server.close();
                if (!again) {
                    throw failed;
                }
            }
        }
    }

    private static DevServer prepared(String name, ServerBinary binary, String extra) {
        ServerFolder folder = ServerFolder.fresh(name);
        int port = LoopbackPorts.free(1).getFirst();
        // A chosen dev token must not look like a generated one ("s.…").
        String token = "dev-" + UUID.randomUUID();
        List<String> arguments =
                List.of(
                        "-config=server.hcl",
                        "-dev",
                        "-dev-no-store-token",
                        "-dev-root-token-id=" + token,
                        "-dev-listen-address=127.0.0.1:" + port);
        String configuration =
                NodeConfiguration.common(
                                binary.product(),
                                folder.path().resolve("node-1").resolve("plugins"))
                        + extra;
        ServerNode node =
                new ServerNode(binary, folder.node("node-1", configuration), port, arguments);
        return new DevServer(folder, node, token);
    }

    public ServerNode node() {
        return node;
    }

    /// Address with the certificate of this index, from 0.
    public URI tls(int number) {
        return tls.get(number);
    }

    public String rootToken() {
        return rootToken;
    }

    /// An API client with the root token.
    public ServerApi api() {
        return node.api().as(rootToken);
    }

    /// Setup steps with the root token.
    public ServerSetUp setUp() {
        return new ServerSetUp(api());
    }

    /// Installs plugins, and adds them to the catalog.
    public void install(PluginFile... plugins) {
        for (PluginFile plugin : plugins) {
            plugin.installInto(node.pluginDirectory());
            setUp().register(plugin);
        }
    }

    /// Seals and unseals the server, which starts every mount again.
    public void sealAndUnseal() {
        // The server answers for some seconds before it prints its key.
        String key = Await.value("the unseal key", Await.PATIENCE, this::printedKey);
        api().put("sys/seal", Map.of()).ok();
        api().put("sys/unseal", Map.of("key", key)).ok();
        Await.until("the server is active again", () -> node.api().health() == 200);
    }

    private @Nullable String printedKey() {
        try {
            Matcher key = UNSEAL_KEY.matcher(Files.readString(node.log()));
            return key.find() ? key.group(1) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The CLI with the root token.
    public ServerCli cli() {
        return new ServerCli(node.binary(), node.address(), rootToken);
    }

    /// Stops the server and its plugins.
    @Override
    public void close() {
        node.stop();
        folder.endPlugins();
    }
}
