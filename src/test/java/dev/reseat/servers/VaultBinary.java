package dev.reseat.servers;

import java.io.File;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds a real `vault`. The tests only run it.
///
/// Versions come from conda-forge, which `micromamba` or `conda` downloads and verifies. Each is downloaded once and stored
/// in the user's cache folder.
public final class VaultBinary {
    /// The version that tests use by default.
    public static final String NEWEST = "2.0.1";

    /// The oldest version that the tests' expectations fit.
    private static final Version OLDEST = Version.parse("1.19.0");

    private VaultBinary() {}

    /// The program set with `-Dvault=/path`, otherwise the one on the `PATH` from version 1.19 on, otherwise version
    /// [#NEWEST]. Aborts the test if there is none, or fails it under `RESEAT_CI=true`.
    public static ServerBinary standard() {
        return ServerBinary.named(Product.VAULT)
                .or(VaultBinary::onPath)
                .orElseGet(() -> version(NEWEST));
    }

    /// A fixed version, whatever `-Dvault` and the `PATH` are. conda-forge has `1.19.0`, `1.21.4` and `2.0.1`, among others.
    public static ServerBinary version(String version) {
        Path kept =
                PersonCache.ofThisPerson()
                        .executable(
                                "vault/" + version + "/vault",
                                folder -> CondaForge.fetch("vault=" + version, "vault", folder));
        return new ServerBinary(Product.VAULT, kept, version);
    }

    private static Optional<ServerBinary> onPath() {
        String path = System.getenv().getOrDefault("PATH", "");
        return Pattern.compile(Pattern.quote(File.pathSeparator))
                .splitAsStream(path)
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, Product.VAULT.program()))
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> ServerBinary.at(Product.VAULT, program))
                .filter(binary -> Version.parse(binary.version()).compareTo(OLDEST) >= 0);
    }
}
