package dev.reseat.app.system;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrowserTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin/java").toString();
    private static final List<String> MISSING = List.of("no-such-browser");

    /// Ends with an error, as `xdg-open` does where nothing can show a page.
    private static final List<String> FAILING = List.of(JAVA, "-cp", "nowhere");

    private static final List<String> WORKING = List.of(JAVA, "--version");

    @Test
    void aComputerWithoutABrowserIsNoticed() {
        assertFalse(new Browser(List.of(MISSING, FAILING)).open("https://id.example.com"));
    }

    @Test
    void theNextProgramIsTried() {
        assertTrue(new Browser(List.of(MISSING, FAILING, WORKING)).open("https://id.example.com"));
    }
}
