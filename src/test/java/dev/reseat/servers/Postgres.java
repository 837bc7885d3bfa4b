package dev.reseat.servers;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A PostgreSQL on loopback that trusts its user `app`. It ends with this JVM at the latest.
public final class Postgres implements AutoCloseable {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final String NOBODY = "65534";

    private final Path programs;
    private final Path folder;
    private final int port;
    private final Process process;
    private final Thread hook;

    private Postgres(Path programs, Path folder, int port, Process process) {
        this.programs = programs;
        this.folder = folder;
        this.port = port;
        this.process = process;
        this.hook = Thread.ofPlatform().unstarted(process::destroy);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /// Starts it. Aborts the test if PostgreSQL isn't installed, or fails it under `RESEAT_CI=true`.
    public static Postgres start() {
        try {
            Path programs = programs();
            // Not below the project, which another user may be unable to enter.
            Path folder = Files.createTempDirectory("reseat-postgres-");
            if (root()) {
                Files.setAttribute(folder, "unix:uid", Integer.valueOf(NOBODY));
            }
            ToolRun made =
                    ToolRun.in(
                            folder,
                            command(
                                    programs,
                                    "initdb",
                                    "-D",
                                    "data",
                                    "-A",
                                    "trust",
                                    "-U",
                                    "app",
                                    "-N",
                                    "--no-locale"),
                            Map.of(),
                            Await.PATIENCE);
            if (made.exit() != 0) {
                throw new IllegalStateException("initdb failed: " + made.lastWords());
            }
            String port = LoopbackPorts.free(1).getFirst().toString();
            Process process =
                    TestProcess.builder(
                                    command(
                                            programs,
                                            "postgres",
                                            "-D",
                                            "data",
                                            "-F",
                                            "-h",
                                            "127.0.0.1",
                                            "-p",
                                            port,
                                            "-k",
                                            ""))
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("log").toFile())
                            .start();
            Postgres postgres = new Postgres(programs, folder, Integer.parseInt(port), process);
            List<String> ready =
                    command(
                            programs,
                            "pg_isready",
                            "-h",
                            "127.0.0.1",
                            "-p",
                            port,
                            "-U",
                            "app",
                            "-d",
                            "postgres");
            Await.until(
                    "PostgreSQL accepts connections",
                    () -> ToolRun.in(folder, ready, home(folder), Await.PATIENCE).exit() == 0);
            return postgres;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path programs() throws IOException {
        List<Path> folders =
                new ArrayList<>(
                        Stream.of(
                                        System.getenv()
                                                .getOrDefault("PATH", "")
                                                .split(File.pathSeparator))
                                .map(Path::of)
                                .toList());
        if (Files.isDirectory(DEBIAN)) {
            try (Stream<Path> versions = Files.list(DEBIAN)) {
                versions.forEach(v -> folders.add(v.resolve("bin")));
            }
        }
        return folders.stream()
                .filter(f ->
                        Stream.of("initdb", "postgres", "pg_isready", "psql")
                                .map(f::resolve)
                                .allMatch(Files::isExecutable))
                .findFirst()
                .orElseThrow(() ->
                        Missing.because(
                                "There is no PostgreSQL: install postgresql on Debian and Ubuntu, postgresql-server on Fedora"));
    }

    /// Keeps the user's own settings and certificates from its clients.
    private static Map<String, String> home(Path folder) {
        return Map.of("HOME", folder.toString());
    }

    private static boolean root() {
        return System.getProperty("user.name").equals("root");
    }

    /// PostgreSQL refuses to run as root.
    private static List<String> command(Path programs, String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (root()) {
            command.addAll(
                    List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    /// Lets a database refuse new connections.
    public void switchOff(String database) {
        allowConnections(database, false);
    }

    public void switchOn(String database) {
        allowConnections(database, true);
    }

    private void allowConnections(String database, boolean allowed) {
        String sql = "ALTER DATABASE " + database + " ALLOW_CONNECTIONS " + allowed;
        ToolRun run =
                ToolRun.in(
                        folder,
                        command(programs, "psql", "-X", "-c", sql, url("postgres")),
                        home(folder),
                        Await.PATIENCE);
        if (run.exit() != 0) {
            throw new IllegalStateException(run.lastWords());
        }
    }

    /// The address of a database: `postgres` or `template1`.
    public String url(String database) {
        return "postgres://app@127.0.0.1:%d/%s?sslmode=disable".formatted(port, database);
    }

    /// Builds the plugin in `src/test/lab-plugin/postgres`. A version that ends in `-broken` starts, but can't connect.
    public static PluginFile plugin(String name, String version) {
        Path source = Folders.project().resolve("src").resolve("test").resolve("lab-plugin");
        String command = "lab-postgres_" + version;
        String sum = Folders.sha256(source.resolve("postgres").resolve("main.go")).substring(0, 16);
        Path file =
                PersonCache.ofThisPerson()
                        .executable(
                                "lab-postgres/" + sum + "/" + command,
                                folder -> {
                                    Path made = folder.resolve(command);
                                    GoBuild.run(
                                            source,
                                            Map.of(),
                                            List.of(
                                                    "build",
                                                    "-trimpath",
                                                    "-buildvcs=false",
                                                    "-ldflags",
                                                    "-s -w -X main.Version=" + version,
                                                    "-o",
                                                    made.toString(),
                                                    "./postgres"));
                                    return made;
                                });
        return new PluginFile("database", name, version, file);
    }

    /// Close its clients first, because it waits for them.
    @Override
    public void close() throws IOException {
        process.destroy();
        Await.until("PostgreSQL ends", () -> !process.isAlive());
        Runtime.getRuntime().removeShutdownHook(hook);
        Folders.delete(folder);
    }
}
