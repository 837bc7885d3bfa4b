package dev.reseat.profile.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    private static String refusal(String text) {
        return String.valueOf(
                assertThrows(IOException.class, () -> JsonFields.parse(text, 500)).getMessage());
    }

    /// `¶` stands for a line break.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{¶\"a\": \"b | 2 (it ends too early)",
                "{¶\"a\": tr | 2 (",
                "[{¶\"a\": 1}¶ | 3 (it ends too early)",
                "{¶\"a\": \"b,¶\"c\": 1} | 2 (a closing quote is missing)",
                "{¶\"a\": 1¶\"b\": 2} | 3 (a comma or colon is missing)",
                "[{}¶{}] | 2 (a comma or colon is missing)",
                "{\"a\": 1,,¶\"b\": 2} | 1 (a comma is too many)",
                "[{¶\"a\": 1] | 2 (a bracket or value is missing)",
                "{¶'a': 1} | 2 (use straight double quotes)",
                "{¶\"a\": “b”} | 2 (use straight double quotes)",
                "{¶\"a\": NaN, \"b\": 1} | 2 (a number is wrong",
                "{¶\"a\": -Infinity} | 2 (a number is wrong",
                "{¶a: 1} | 2 (a text lacks its double quotes",
                "{¶\"a\": True¶} | 2 (a text lacks its double quotes",
                "{¶\"a\": \"C:\\certs\"} | 2 (write each backslash twice)",
                "{¶\"a\": \"C:\\users\"} | 2 (write each backslash twice)",
                "{¶\u00a0\"a\": 1} | 2 (it has the invisible character U+00A0)",
                "```json¶{}¶``` | 1 (remove the ``` of Markdown)",
                "{¶<<<<<<< HEAD¶} | 2 (it has a merge conflict)",
                "{}¶{} | 2 (more follows after the end)",
            })
    void aMistakeIsNamedWithItsLine(String text, String says) {
        String refusal = refusal(text.replace('¶', '\n'));
        assertTrue(refusal.startsWith("it isn’t valid JSON in line " + says), refusal);
    }

    @Test
    void limitsAreNamed() {
        assertEquals(
                "line 2 has more than 500 brackets inside each other",
                refusal("{\n\"a\":" + "[".repeat(501) + "]".repeat(501) + "}"));
        String fields =
                IntStream.range(0, 101)
                        .mapToObj(i -> "\"" + i + "\":1,")
                        .collect(Collectors.joining());
        assertEquals("it has more than 100 fields in one entry", refusal("[{" + fields + "}]"));
        String tooLong = "line 1 has a name, number or text that is too long";
        assertEquals(tooLong, refusal("{\"a\":" + "1".repeat(2000) + "}"));
        assertEquals(tooLong, refusal("{\"" + "a".repeat(60_000) + "\":1}"));
        assertEquals(
                "it has more than 500 entries", refusal("[" + "{},".repeat(501) + "never read"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"format\": \"reseat-cluster-copy/1\"} | it is the copy of a cluster",
                "{\"format\": \"reseat-run/1\"} | it is the report of a reload",
                "{\"format\": \"reseat-run/2\"} | it is the report of a reload",
                "{\"format\": \"yaml\"} | “format” in line 1 must be 1",
                "{\"format\": 1.1} | a newer version of Reseat has written it",
                "{\"format\": 10} | a newer version of Reseat has written it",
                "<!DOCTYPE html> | it is a web page or XML, not JSON",
                "// nothing | it is empty"
            })
    void anotherFileIsToldForWhatItIs(String text, String says) {
        assertEquals(says, refusal(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "1.0", "\"1\"", "\" 1,00\"", "null"})
    void formatOneHasSeveralSpellings(String format) throws IOException {
        assertEquals(
                Map.of("a", "b"),
                JsonFields.parse("{\"format\": " + format + ", # ours\n\"a\": \"b\"}", 1)
                        .getFirst()
                        .texts());
    }
}
