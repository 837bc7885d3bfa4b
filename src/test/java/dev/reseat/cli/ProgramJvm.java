package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.app.Main;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.servers.SeparateJvm;
import dev.reseat.servers.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The command line that starts the complete program. Like a package, it uses an archive of loaded classes, which halves the
/// time of a start. The first caller creates that archive.
final class ProgramJvm {
    private static @Nullable String archived;

    private ProgramJvm() {}

    static synchronized String command() throws IOException, InterruptedException {
        if (archived == null) {
            Path target = Path.of("target").toAbsolutePath();
            Path folder = Files.createDirectories(target.resolve("program"));
            String classPath = jars(target.resolve("classes"), folder.resolve("reseat.jar"));
            Path archive = folder.resolve("classes.jsa");
            try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("lab/"))) {
                CommandShell shell =
                        new CommandShell(
                                Files.createTempDirectory(folder, "home-"),
                                cluster.activeAddress().toString(),
                                cluster.token(),
                                command("-XX:ArchiveClassesAtExit", archive, classPath));
                // If this fails, the program starts without the archive.
                shell.end(shell.start("reseat reload --mount lab --yes --json"));
            }
            archived = command("-XX:SharedArchiveFile", archive, classPath);
        }
        return archived;
    }

    /// The JVM archives no classes from a folder.
    private static String jars(Path classes, Path jar) {
        String[] arguments = {"-c0Mf", jar.toString(), "-C", classes.toString(), "."};
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertEquals(0, tool.run(System.out, System.err, arguments));
        Stream<String> libraries =
                Stream.of(SeparateJvm.classPath(Main.class).split(File.pathSeparator))
                        .filter(entry -> entry.endsWith(".jar"));
        return Stream.concat(Stream.of(jar.toString()), libraries)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String command(String option, Path archive, String classPath) {
        return "'%s/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 '%s=%s' -Xlog:disable --enable-native-access=ALL-UNNAMED %s -cp '%s' %s"
                .formatted(
                        System.getProperty("java.home"),
                        option,
                        archive,
                        TestProcess.NO_DEFAULTS,
                        classPath,
                        Main.class.getName());
    }
}
