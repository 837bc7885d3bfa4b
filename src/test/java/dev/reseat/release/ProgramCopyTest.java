package dev.reseat.release;

import static dev.reseat.fakes.Shipped.ARM64;
import static dev.reseat.fakes.Shipped.elf;
import static dev.reseat.fakes.Shipped.file;
import static dev.reseat.fakes.Shipped.zip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Saves over what is there. A file that keeps its date is still the same one, with its owner and capabilities.
class ProgramCopyTest {
    private static final byte[] PROGRAM = elf(ARM64, "the plugin");
    private static final FileTime EARLIER = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));
    private static final String EXECUTABLE = "rwxr-xr-x";

    @TempDir private Path folder;
    private Program program;
    private Path saved;

    @BeforeEach
    void setUp() throws Exception {
        Path archive = file("docs_1.2.0.zip", zip(file("docs", PROGRAM))).in(folder);
        program = Release.read(List.of(archive)).programOf("docs");
        saved = Files.setLastModifiedTime(file("saved", PROGRAM).in(folder), EARLIER);
    }

    private boolean kept() throws IOException {
        return Files.getLastModifiedTime(saved).equals(EARLIER);
    }

    private void chmod(String mode) throws IOException {
        Files.setPosixFilePermissions(saved, PosixFilePermissions.fromString(mode));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatHoldsTheProgramIsKept(boolean mayReplace) throws Exception {
        SavedProgram result = program.save(saved, mayReplace);

        assertTrue(result.sentences().startsWith("Kept "), result::sentences);
        assertTrue(kept());
    }

    @Test
    void aDownloadThatIsSavedOverItselfIsKept() throws Exception {
        Release.read(List.of(saved)).programOf("docs").save(saved, false);

        assertTrue(kept());
    }

    @Test
    void anotherBuildOfTheSameSizeIsReplaced() throws Exception {
        Files.write(saved, elf(ARM64, "THE PLUGIN"));

        assertEquals(SavedProgram.Outcome.WRITTEN, program.save(saved, true).outcome());
        assertArrayEquals(PROGRAM, Files.readAllBytes(saved));
    }

    @Test
    void aFolderIsNeitherKeptNorReplaced() throws Exception {
        Path taken = Files.createDirectory(folder.resolve("taken"));

        assertThrows(ReleaseException.class, () -> program.save(taken, true));
        assertTrue(Files.isDirectory(taken));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rwxrwxrwx"})
    @DisabledOnOs(OS.WINDOWS)
    void aKeptFileGetsTheModeOfANewOneAndKeepsItsOtherNames(String before) throws Exception {
        chmod(before);
        Path second = Files.createLink(folder.resolve("second"), saved);

        program.save(saved, false);

        assertEquals(EXECUTABLE, mode(saved));
        assertTrue(Files.isSameFile(saved, second));
    }

    private SavedProgram saveAsAnotherUser() throws ReleaseException {
        ProgramCopy.Chmod notTheOwner =
                (file, mode) -> {
                    if (file.equals(saved)) {
                        throw new AccessDeniedException(file.toString());
                    }
                    Files.setPosixFilePermissions(file, mode);
                };
        return new ProgramCopy(program, saved, notTheOwner).write(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rwxrwxr-x", "rwxr-xr-x", "rwxr-x---"})
    @DisabledOnOs(OS.WINDOWS)
    void aFileOfAnotherOwnerIsKeptWithItsMode(String before) throws Exception {
        chmod(before);

        assertEquals(SavedProgram.Outcome.KEPT, saveAsAnotherUser().outcome());
        assertTrue(kept());
        assertEquals(before, mode(saved));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aKeptFileThatNobodyMayRunFailsWithItsCure() throws Exception {
        chmod("rw-r--r--");

        String why = assertThrows(ReleaseException.class, this::saveAsAnotherUser).why();

        assertTrue(why.startsWith("Kept ") && why.endsWith("chmod 755 '" + saved + "'"), why);
        assertTrue(kept());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anUnreadableFileIsNotReplaced() throws Exception {
        chmod("---------");
        assumeFalse(Files.isReadable(saved), "root reads every file");

        assertThrows(ReleaseException.class, () -> program.save(saved, true));
        assertTrue(kept());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSymbolicLinkIsKeptAndItsFileLeftAlone() throws Exception {
        chmod("rwx------");
        Path link = Files.createSymbolicLink(folder.resolve("link"), saved);

        assertEquals(SavedProgram.Outcome.KEPT, program.save(link, false).outcome());
        assertTrue(Files.isSymbolicLink(link));
        assertEquals("rwx------", mode(saved));
    }
}
