package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The Java options of the environment that the Linux launcher passes on. `packaging/check-image.sh` tries them on the real Java.
@EnabledOnOs(OS.LINUX)
class LauncherOptionsTest {
    @TempDir Path bin;

    private String passedOn(String options) throws IOException {
        Path java =
                Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$JAVA_TOOL_OPTIONS\"\n");
        java.toFile().setExecutable(true);
        Path launcher = Files.copy(Path.of("packaging/linux/launcher"), bin.resolve("reseat"));
        ProcessBuilder start = TestProcess.builder("sh", launcher.toString(), "status");
        start.environment().put("JAVA_TOOL_OPTIONS", options);
        return start.redirectErrorStream(true).start().inputReader().readLine().strip();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:+UseG1GC",
                "-Xshare:auto",
                "-Xmx64m",
                "-Xmx65536K",
                "-XX:MaxHeapSize=67108864",
                "-verbose:gc",
                "-Xlog:gc*",
                "-Xlog:gc::time",
                "-Xlog:gc:stdout",
                "-javaagent:/opt/agent.jar",
                "\t-Xshare:off\n-XX:+UseZGC"
            })
    void anOptionThatStopsTheStartOrPrintsIsLeftOut(String option) throws IOException {
        assertEquals("-Da=1 -Db=2", passedOn("-Da=1 " + option + " -Db=2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Xmx2g",
                "-Xmx68m",
                "-XX:MaxHeapSize=1073741824",
                "-Xms32m -Xmx64m",
                "-Xlog:gc:file=gc.log::filecount=2",
                "-Dhttp.nonProxyHosts=*|$HOME",
                "-Da=\"b  -verbose:gc c\" '-Dd=e -Xmx1m f'"
            })
    void anyOtherOptionStaysAsItIs(String options) throws IOException {
        assertEquals(options, passedOn(options));
    }
}
