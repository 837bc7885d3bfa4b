package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectoriesTest {
    // On Windows, an absolute path has a drive.
    private static final Path HOME = Path.of("/home/ada").toAbsolutePath();
    private static final Path CONFIG = Path.of("/etc/ada").toAbsolutePath();

    @Test
    void linuxKeepsSettingsAndStateApart() {
        Directories d = Directories.of(null, "Linux", Map.of(), HOME);
        assertEquals(HOME.resolve(".config/reseat/settings.json"), d.settingsFile());
        assertEquals(HOME.resolve(".local/state/reseat/journal.db"), d.journalFile());
    }

    @Test
    void xdgVariablesAreHonouredAndRelativeOnesIgnored() {
        Directories d =
                Directories.of(
                        null,
                        "Linux",
                        Map.of("XDG_CONFIG_HOME", CONFIG.toString(), "XDG_STATE_HOME", "state"),
                        HOME);
        assertEquals(CONFIG.resolve("reseat/settings.json"), d.settingsFile());
        assertEquals(HOME.resolve(".local/state/reseat/reseat.log"), d.logFile());
    }

    /// On Windows a quotation mark is enough to make a path invalid.
    @Test
    void whatIsNoPathIsIgnoredToo() {
        Directories d = Directories.of(null, "Linux", Map.of("XDG_STATE_HOME", "/state\0/x"), HOME);
        assertEquals(Directories.of(null, "Linux", Map.of(), HOME), d);
    }

    @Test
    void aFolderGivenByHandHoldsEverything() {
        Directories d = Directories.of(Path.of("/data"), "Linux", Map.of(), HOME);
        assertEquals(Path.of("/data/settings.json"), d.settingsFile());
        assertEquals(Path.of("/data/journal.db"), d.journalFile());
    }

    @Test
    void macAndWindowsUseTheirOwnFolders() {
        assertEquals(
                HOME.resolve("Library/Application Support/reseat"),
                Directories.of(null, "Mac OS X", Map.of(), HOME).state());
        assertEquals(
                HOME.resolve("AppData/Local/reseat"),
                Directories.of(null, "Windows 11", Map.of(), HOME).state());
    }

    /// In a container or with `sudo -E`, `HOME` isn't the home folder in the system's list of users.
    @Test
    void onlyTheFilesOfTheClisFollowTheVariableHome(@TempDir Path other) {
        Map<String, String> set = Map.of("HOME", other.toString());
        for (String system : List.of("Linux", "Mac OS X", "Windows 11")) {
            Directories usual = Directories.of(null, system, Map.of(), HOME);
            assertEquals(
                    new Directories(other, usual.settings(), usual.state()),
                    Directories.of(null, system, set, HOME));
            for (String wrong : List.of("", "/home/j\0rgen", "/home/j\uFFFDrgen")) {
                assertEquals(usual, Directories.of(null, system, Map.of("HOME", wrong), HOME));
            }
        }
        assertEquals(other, Directories.of(Path.of("/data"), "Linux", set, HOME).home());
    }

    /// Java's `user.home` is `?` for a user whom the system doesn't list.
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no folder there can have that name")
    void aUserWithoutAnAccountGetsTheVariableHomeOrNoFolder() {
        Path unknown = Path.of("?");
        Directories set = Directories.of(null, "Linux", Map.of("HOME", HOME.toString()), unknown);
        assertEquals(HOME.resolve(".local/state/reseat"), set.state());

        Directories none = Directories.of(null, "Linux", Map.of(), unknown);
        assertTrue(none.lacksHome());
        assertThrows(IOException.class, none::makeState);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files there have other rights")
    void nobodyButItsOwnerMayLookIntoTheStateFolder(@TempDir Path base) throws IOException {
        Directories d = new Directories(base, base.resolve("a"), base.resolve("deep/state"));
        d.makeState();
        assertEquals(
                "rwx------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(d.state())));
    }

    @Test
    void theClosedHomeOfAnotherUserHasNoSettingsOfThisOne(@TempDir Path top) {
        Path closed = top.resolve("other");
        Map<String, String> job = Map.of("XDG_STATE_HOME", top.toString());

        Directories folders = Directories.of(null, "Linux", job, closed, closed::equals);

        assertFalse(folders.connectionsFile().startsWith(closed));
        assertEquals("", ConnectionsFile.read(folders.connectionsFile(), _ -> {}).unmarked());
        assertEquals(top.resolve("reseat"), folders.state());
        assertTrue(
                Directories.of(null, "Linux", job, closed, _ -> false)
                        .settings()
                        .startsWith(closed));
        Map<String, String> named = Map.of("XDG_CONFIG_HOME", top.toString());
        assertEquals(
                top.resolve("reseat"),
                Directories.of(null, "Linux", named, closed, closed::equals).settings());
    }
}
