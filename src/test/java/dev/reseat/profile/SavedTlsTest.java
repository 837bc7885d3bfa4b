package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTlsTest {
    private static String stored(String typed) {
        SavedTls tls = new SavedTls(typed, typed, typed, "", "");
        assertEquals(tls.ca(), tls.certificate());
        assertEquals(tls.ca(), tls.key());
        return tls.ca();
    }

    @Test
    void aPathHoldsForAStartInAnotherFolder() {
        assertEquals(Path.of("certs/ca.pem").toAbsolutePath().toString(), stored("certs/ca.pem"));
        assertEquals(Path.of("ca.pem").toAbsolutePath().toString(), stored("./certs/../ca.pem"));
        assertEquals(
                Path.of(System.getProperty("user.home"), "ca.pem").toString(), stored("~/ca.pem"));
    }

    /// Windows copies a path in quotes, and from some windows with an invisible character before it.
    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", "'%s'", "“%s”", " \"%s\" ", "\u202A%s"})
    void quotesAroundAPathDoNotCount(String copied) {
        assertEquals("C:\\certs\\ca.pem", stored(copied.formatted("C:\\certs\\ca.pem")));
    }

    /// Connections are handed on to colleagues with other systems.
    @ParameterizedTest
    @ValueSource(strings = {"", "/etc/ca.pem", "C:\\certs\\ca.pem", "\\\\server\\ca.pem", "a\0b"})
    void allElseStaysAsItIs(String typed) {
        assertEquals(typed, stored(typed));
    }
}
