package dev.reseat.servers;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Builds variants of the controllable plugin in `src/test/lab-plugin`. The first build on a new machine takes about a
/// minute, others a few seconds. Each variant stays in the user's cache folder until the source changes.
/// `version` begins with `v`. An empty one builds a plugin that doesn't know its version.
public final class LabPlugins {
    private static final List<String> SOURCES =
            List.of("main.go", "database.go", "go.mod", "go.sum");

    private LabPlugins() {}

    /// A secrets engine whose mounts share one process (plugin protocol 5).
    public static PluginFile engine(String version) {
        return build("secret", "lab-engine", true, version);
    }

    /// A secrets engine with one process per mount (plugin protocol 4).
    public static PluginFile engineWithoutSharing(String version) {
        return build("secret", "lab-engine-alone", false, version);
    }

    /// An auth method whose mounts share one process (plugin protocol 5).
    public static PluginFile auth(String version) {
        return build("auth", "lab-auth", true, version);
    }

    /// A database plugin that connects to nothing.
    public static PluginFile database(String version) {
        return build("database", "lab-database", true, version);
    }

    private static PluginFile build(String type, String name, boolean shared, String version) {
        Path source = Folders.project().resolve("src").resolve("test").resolve("lab-plugin");
        String command = version.isEmpty() ? name : name + "_" + version;
        String flags =
                "-s -w -X main.Version=%s -X main.Kind=%s -X main.Mux=%s"
                        .formatted(version, type, shared ? "yes" : "no");
        Path file =
                PersonCache.ofThisPerson()
                        .executable(
                                "lab-plugin/" + GoBuild.hash(source, SOURCES) + "/" + command,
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
                                                    flags,
                                                    "-o",
                                                    made.toString(),
                                                    "."));
                                    return made;
                                });
        return new PluginFile(type, name, version, file);
    }
}
