package dev.reseat.servers;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Downloads a static program from conda-forge with `micromamba` or `conda`, which verify it.
final class CondaForge {
    private static final Duration FETCH = Duration.ofMinutes(10);

    private CondaForge() {}

    /// Returns the program's path in `folder`. Aborts the test if that fails, or fails it under `RESEAT_CI=true`.
    ///
    /// @param spec such as `vault=2.0.1`
    static Path fetch(String spec, String program, Path folder) {
        Path made = folder.resolve("made");
        for (String tool : List.of("micromamba", "conda")) {
            List<String> command =
                    List.of(
                            tool,
                            "create",
                            "--yes",
                            "--quiet",
                            "--prefix",
                            made.toString(),
                            "--override-channels",
                            "--channel",
                            "conda-forge",
                            spec);
            ToolRun run;
            try {
                run =
                        ToolRun.download(
                                Folders.project(),
                                command,
                                Map.of("CONDA_PKGS_DIRS", folder.resolve("packages").toString()),
                                FETCH);
            } catch (UncheckedIOException notInstalled) {
                continue;
            }
            if (run.exit() != 0) {
                throw Missing.because(tool + " can't fetch " + spec + ": " + run.lastWords());
            }
            return made.resolve("bin").resolve(program);
        }
        throw Missing.because(
                "no %s; install micromamba or conda, which fetch it, or name a program with -D%s=/path"
                        .formatted(spec, program));
    }
}
