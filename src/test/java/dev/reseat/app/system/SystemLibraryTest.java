package dev.reseat.app.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemLibraryTest {
    private static final SystemLibrary ABSENT =
            new SystemLibrary("libreseat-test-absent.so.9", "libabsent9", "absent");

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatTheLinkerCannotLoadIsMissing() {
        assertEquals(
                Optional.of(
                        "libreseat-test-absent.so.9 is missing."
                                + " Debian, Ubuntu: sudo apt install libabsent9."
                                + " Fedora: sudo dnf install absent."),
                SystemLibrary.missing(List.of(ABSENT)));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatEveryLinuxHasIsThere() {
        assertEquals(
                Optional.empty(),
                SystemLibrary.missing(List.of(new SystemLibrary("libc.so.6", "libc6", "glibc"))));
    }
}
