package dev.reseat.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramFileTest {
    @TempDir private Path folder;

    private ProgramFile read(String name, String content) throws IOException {
        Path file =
                Files.write(folder.resolve(name), content.getBytes(StandardCharsets.ISO_8859_1));
        return ProgramFile.read(file);
    }

    @Test
    void aProgramHasItsChecksumAndNoObjection() throws IOException {
        ProgramFile program = read("corp-sso", "\u007fELFabc");
        assertEquals("", program.objection());
        assertEquals(
                "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
                read("abc", "abc").sha256());
    }

    @Test
    void whatIsNoProgramIsCalledByItsName() throws IOException {
        Path packed = folder.resolve("sso.tar.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(1);
        }
        ProgramFile archive = ProgramFile.read(packed);
        assertTrue(archive.objection().startsWith("This is an archive."), archive.objection());
        assertTrue(read("a.zip", "PK\u0003\u0004x").objection().contains("archive"));
        assertEquals("", archive.sha256());
        assertTrue(read("sso", "<!DOCTYPE html>").objection().contains("download"));
        assertTrue(read("none", "").objection().contains("empty"));
        assertEquals(
                "it is a folder",
                assertThrows(IOException.class, () -> ProgramFile.read(folder)).getMessage());
    }

    @ParameterizedTest
    @CsvSource({"MZ\u0090, Windows", "\u00cf\u00fa\u00ed\u00fe\u0007, macOS"})
    void aProgramForAnotherSystemCanStillBeRegistered(String begin, String system)
            throws IOException {
        ProgramFile program = read("corp-sso", begin);
        assertTrue(program.objection().contains(system), program.objection());
        assertEquals(64, program.sha256().length());
    }

    @ParameterizedTest
    @CsvSource({
        "corp-sso_v1.2.0, v1.2.0",
        "vault-plugin-auth-corp-1.2.0-rc1_linux_amd64, v1.2.0-rc1",
        "vault-plugin-secrets-gh_0.10.2_linux_amd64, v0.10.2",
        "corp-sso, ''",
        "tool-2026.12, ''",
    })
    void theNameTellsTheVersion(String name, String version) {
        assertEquals(version, new ProgramFile(name, "", "").version());
    }

    /// Hashing this file would take minutes.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the file must be sparse")
    void onlyTheBeginningOfAnArchiveIsRead(@TempDir Path downloads) throws IOException {
        Path file = Files.write(downloads.resolve("plugin.zip"), new byte[] {'P', 'K', 3, 4});
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(500_000_000_000L);
        }
        assertTrue(ProgramFile.read(file).objection().startsWith("This is an archive"));
    }
}
