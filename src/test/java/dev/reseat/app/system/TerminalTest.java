package dev.reseat.app.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "UTF-8, “prüf/” doesn’t start…",
                "windows-1252, “prüf/” doesn’t start…",
                "IBM437, \"prüf/\" doesn't start...",
                "US-ASCII, \"pr?f/\" doesn't start..."
            })
    void onlySignsThatTheEncodingLacksAreReplaced(Charset encoding, String printed) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Terminal.print(new PrintStream(bytes, true, encoding), "“prüf/” doesn’t start…");
        assertEquals(printed + System.lineSeparator(), bytes.toString(encoding));
    }
}
