package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The scripts that check a tag and draft its release, with a `gh` that only records its arguments.
@EnabledOnOs(OS.LINUX)
class ReleaseScriptsTest {
    @TempDir Path release;
    @TempDir Path tools;

    @BeforeEach
    void gh() throws IOException {
        Path gh =
                Files.writeString(tools.resolve("gh"), "#!/bin/sh\necho \"$@\" > \"$0.called\"\n");
        gh.toFile().setExecutable(true);
    }

    private int run(String script, String refType) throws IOException, InterruptedException {
        ProcessBuilder builder =
                TestProcess.builder("bash", "packaging/" + script, release.toString());
        builder.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        builder.environment().put("GITHUB_REF_TYPE", refType);
        builder.environment().put("GITHUB_REF_NAME", "v0.0.1");
        return builder.redirectErrorStream(true)
                .redirectOutput(tools.resolve("output").toFile())
                .start()
                .waitFor();
    }

    private void delivered(String... files) throws IOException {
        for (String file : files) {
            Files.writeString(release.resolve(file), file);
        }
    }

    @Test
    void theNotesNameMissingPackagesAndFailedLayoutTests() throws Exception {
        delivered(
                "reseat-0.0.1-linux-x86_64.cdx.json",
                "reseat-0.0.1-macos-arm64.cdx.json",
                "layout-macos-arm64",
                "reseat-0.0.1-windows-x86_64.cdx.json",
                "reseat-0.0.1-windows-x86_64.msi");

        assertEquals(0, run("release.sh", "tag"));

        List<String> notes = Files.readAllLines(release.resolve("notes.md"));
        assertEquals(
                List.of(
                        "**The packages for macos-x86_64 are missing, because their build or a check failed.**",
                        "**The layout tests didn't pass on windows-x86_64. Some texts may be cut or out of sight there.**"),
                notes.stream().filter(line -> line.matches("\\*\\*.*(x86_64|arm64).*")).toList());
        String called = Files.readString(tools.resolve("gh.called"));
        assertTrue(called.startsWith("release create v0.0.1 --draft "), called);
        assertTrue(called.endsWith(" reseat-0.0.1-windows-x86_64.msi SHA256SUMS\n"), called);
        assertFalse(called.contains("layout-"), called);
    }

    @Test
    void aRunByHandDraftsNothing() throws Exception {
        delivered("reseat-0.0.1-linux-x86_64.cdx.json");
        assertEquals(0, run("release.sh", "branch"));
        assertFalse(Files.exists(tools.resolve("gh.called")));
    }

    @Test
    void withoutAnyPackageThereIsNoRelease() throws Exception {
        delivered("layout-macos-arm64");
        assertEquals(1, run("release.sh", "tag"));
        assertFalse(Files.exists(tools.resolve("gh.called")));
    }

    @Test
    void aTagMustBeTheVersion() throws Exception {
        assertEquals(1, run("prepare.sh", "tag"));
        String output = Files.readString(tools.resolve("output"));
        assertTrue(
                output.matches("The tag is v0.0.1, but pom.xml has the version \\d\\S+\n"), output);
    }
}
