package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One node of a test's server: its folder, its address, and its process while it runs.
public final class ServerNode {
    private static final Duration ANSWERS = Duration.ofSeconds(30);

    /// The servers log their local time, with `Z` or an offset such as `-0800`.
    private static final DateTimeFormatter LOG_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXX", Locale.ROOT);

    private final ServerBinary binary;
    private final String name;
    private final int port;
    private final Path directory;
    private final List<String> arguments;
    private final @Nullable Relays relays;
    private final @Nullable Host host;
    private volatile @Nullable ServerProcess process;

    /// A machine or pod of its own, which clients can't dial.
    ///
    /// @param port the loopback port at which a tunnel ends
    record Host(String name, URI announced, int port) {}

    /// @param api the relay that clients use
    /// @param raft the relay that other nodes use
    record Relays(TcpRelay api, TcpRelay raft, URI announced) {}

    ServerNode(ServerBinary binary, Path directory, int port, List<String> arguments) {
        this(binary, directory, port, arguments, null, null);
    }

    /// @param relays null if everybody dials the node itself
    /// @param host null for this machine
    ServerNode(
            ServerBinary binary,
            Path directory,
            int port,
            List<String> arguments,
            @Nullable Relays relays,
            @Nullable Host host) {
        this.host = host;
        this.relays = relays;
        this.binary = binary;
        this.name = String.valueOf(directory.getFileName());
        this.port = port;
        this.directory = directory;
        this.arguments = List.copyOf(arguments);
    }

    /// Its name, which is also its raft node id: `node-1`.
    public String name() {
        return name;
    }

    /// Address on loopback over plain HTTP, without a trailing slash.
    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /// Address that it announces to clients: its host's or its relay's, if it has one.
    public URI announced() {
        if (host != null) {
            return host.announced();
        }
        return relays == null ? address() : relays.announced();
    }

    /// Name of its pod or machine, in clusters that can't be dialed: `vault-0`.
    public String hostName() {
        return host().name();
    }

    Host host() {
        return Objects.requireNonNull(host, "this cluster runs on this machine");
    }

    /// Its relay, in clusters that were started with relays.
    public TcpRelay relay() {
        return relays().api();
    }

    /// The relay by which raft reaches it, if it is the last node of a cluster with relays.
    public TcpRelay raftRelay() {
        return relays().raft();
    }

    private Relays relays() {
        return Objects.requireNonNull(relays, "this cluster has no relays");
    }

    /// Folder with the programs of external plugins.
    public Path pluginDirectory() {
        return directory.resolve("plugins");
    }

    /// Its audit file. Every node audits the requests that it handles itself.
    public AuditFile audit() {
        return new AuditFile(directory.resolve("audit.log"));
    }

    /// Its log, from all its starts.
    public Path log() {
        return directory.resolve("server.log");
    }

    /// When it last gave up the lead, on its own or on demand. [Instant#MIN] if never.
    public Instant ledUntil() {
        try (Stream<String> lines = Files.lines(log())) {
            return lines.filter(line -> line.endsWith("core: pre-seal teardown starting"))
                    .map(line ->
                            LOG_TIME.parse(line.substring(0, line.indexOf(' ')), Instant::from))
                    .max(Comparator.naturalOrder())
                    .orElse(Instant.MIN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// An API client of this node without a token.
    public ServerApi api() {
        return ServerApi.at(address());
    }

    public boolean running() {
        ServerProcess now = process;
        return now != null && now.alive();
    }

    /// Returns true if its process has ended although no test stopped it.
    public boolean crashed() {
        return process != null && !process.alive();
    }

    /// Process ids of the running plugins that it has started.
    public List<Long> pluginProcesses() {
        return new PluginProcesses(directory).alive().stream().map(ProcessHandle::pid).toList();
    }

    /// Kills the plugins that it has started. Only use it for a node without mounts of external plugins, which would start
    /// again.
    public void endPlugins() {
        new PluginProcesses(directory).end();
    }

    /// Pauses its process, as on a stalled machine (SIGSTOP). Connections stay open, but nothing answers.
    public void pause() {
        signal("-STOP");
    }

    /// Continues a paused process.
    public void resume() {
        signal("-CONT");
    }

    /// Adds lines to its configuration, and lets it read that again (SIGHUP).
    public void configure(String lines) {
        try {
            Files.writeString(
                    directory.resolve("server.hcl"), lines + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        signal("-HUP");
    }

    private void signal(String name) {
        ToolRun.of(List.of("kill", name, String.valueOf(pid())), Map.of(), ANSWERS);
    }

    @Override
    public String toString() {
        return name + " at " + address();
    }

    ServerBinary binary() {
        return binary;
    }

    long pid() {
        return process == null ? 0 : process.pid();
    }

    /// Start time of its process, according to the operating system.
    public Instant startedAt() {
        return ProcessHandle.of(pid())
                .flatMap(p -> p.info().startInstant())
                .orElseThrow(() -> new IllegalStateException(name + " does not run"));
    }

    /// Starts it and waits until it answers, sealed or not. Plugins that outlived its killed process end.
    void start() {
        if (running()) {
            throw new IllegalStateException(name + " runs already");
        }
        endPlugins();
        ServerProcess started =
                ServerProcess.start(
                        host == null ? List.of() : Unshare.hostName(host.name()),
                        binary,
                        directory,
                        arguments);
        process = started;
        Await.until(
                name + " answers; see " + log(),
                ANSWERS,
                () -> {
                    if (!started.alive()) {
                        throw new IllegalStateException(name + " ended at once; see " + log());
                    }
                    return api().health() != 0;
                });
        if (relays != null) {
            relays.api().open();
            relays.raft().open();
        }
    }

    void stop() {
        closeRelay();
        if (process != null) {
            process.stop();
            process = null;
        }
        closeRaftRelay();
    }

    private void closeRelay() {
        if (relays != null) {
            relays.api().close();
        }
    }

    /// A node that shuts down needs raft until its end.
    private void closeRaftRelay() {
        if (relays != null) {
            relays.raft().close();
        }
    }

    void kill() {
        closeRelay();
        if (process != null) {
            process.kill();
            process = null;
        }
        closeRaftRelay();
    }

    /// Returns true if its log says that another program has taken one of its ports.
    boolean portWasTaken() {
        try {
            return Files.exists(log())
                    && Files.readString(log()).contains("address already in use");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
