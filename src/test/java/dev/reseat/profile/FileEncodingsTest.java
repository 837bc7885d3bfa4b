package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.json.JsonFile;
import dev.reseat.text.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each kind of file gives the text as it was typed, or names the cure.
class FileEncodingsTest {
    private static final String WORD = "Отдел";
    private static final String TOKEN = "hvs." + "A".repeat(24);

    @TempDir private Path home;

    private final List<String> trouble = new ArrayList<>();

    private Path save(String name, String text, String encoding) throws IOException {
        return Files.write(home.resolve(name), text.getBytes(Charset.forName(encoding)));
    }

    private Map<String, String> json(String text, String encoding) throws IOException {
        return new JsonFile(save("settings.json", text, encoding)).read(trouble::add);
    }

    private Defaults defaults(String text, String encoding) throws IOException {
        return Defaults.read(save("defaults.properties", text, encoding));
    }

    private String helper(String text, String encoding) throws IOException {
        String file = save("cli.hcl", text, encoding).toString();
        return CliTokenHelper.find(Map.of("VAULT_CONFIG_PATH", file), home)
                .orElseThrow()
                .toString();
    }

    private EnvironmentReader token(String text, String encoding) throws IOException {
        save(".vault-token", text, encoding);
        Map<String, String> variables = Map.of("VAULT_ADDR", "https://vault.example.com");
        return new EnvironmentReader(variables, variables, home, Defaults.NONE, home);
    }

    private static void assertRefused(String says, Executable reading) {
        assertSays(says, String.valueOf(assertThrows(IOException.class, reading).getMessage()));
    }

    private static void assertSays(String says, Object said) {
        assertTrue(said.toString().contains(says), said::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkIsHonored(String encoding) throws IOException {
        assertEquals(WORD, TextFile.read(save("arguments", "\uFEFF" + WORD, encoding)));
        assertEquals(Map.of("a", WORD), json("\uFEFF{\"a\": \"Отдел\"}", encoding));
        assertEquals(
                Map.of("namespace", WORD), defaults("\uFEFFnamespace=Отдел", encoding).values());
        assertEquals(WORD, helper("\uFEFFtoken_helper = \"Отдел\"", encoding));
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1251", "KOI8-R", "Shift_JIS", "UTF-16LE", "UTF-16BE"})
    void aValueThatHasLostBytesIsRefused(String encoding) throws IOException {
        assertRefused("save it in UTF-8", () -> TextFile.read(save("a", "-r=Отдел", encoding)));
        assertRefused("save it in UTF-8", () -> helper("token_helper = \"Отдел\"", encoding));

        Defaults defaults = defaults("namespace = Отдел", encoding);
        assertNull(defaults.values().get("namespace"));
        assertSays("in UTF-8", defaults.trouble());

        EnvironmentReader reader = token("root-Отдел", encoding);
        var _ = reader.read();
        assertSays("save it in UTF-8", reader.trouble());

        for (String text :
                List.of("{'a': 'Отдел'}", "{'Отдел': 1}", "{'a': [['Отдел']]}", "{Отдел}")) {
            assertEquals(Map.of(), json(text.replace('\'', '"'), encoding));
            assertSays("save it in UTF-8", trouble.removeLast());
        }
    }

    @Test
    void aLostNamespaceDoesNotLeadToTheRootNamespace() throws IOException {
        String address = "address = https://vault.example.com\n";

        Defaults lost = defaults(address + "namespace = prüfung", "windows-1252");
        assertEquals(Map.of(), lost.values());
        assertSays("address is ignored too", lost.trouble());

        assertEquals(
                Map.of("address", "https://vault.example.com", "namespace", "it"),
                defaults(address + "namespace = it\ncacert = büro.pem", "windows-1252").values());
    }

    @Test
    void theRefusalNamesTheLine() throws IOException {
        assertRefused("line 3,", () -> TextFile.read(save("a", "-a\r\n\r\nОтдел", "KOI8-R")));
        json("{ // Отдел\n\"a\": \"Отдел\"}", "KOI8-R");
        assertSays("line 2,", trouble);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1251", "KOI8-R", "Shift_JIS"})
    void aCommentMayBeInAnyEncoding(String encoding) throws IOException {
        assertEquals(Map.of("a", "b"), json("# Отдел\n{\"a\": \"b\" /* Отдел */}", encoding));
        assertEquals(
                new Defaults(Map.of("namespace", "it"), List.of()),
                defaults("# Отдел\nnamespace = it # Отдел", encoding));
        assertEquals("/h", helper("# Отдел\ntoken_helper = \"/h\" // Отдел", encoding));
        assertEquals(
                TOKEN,
                token("# Отдел\n" + TOKEN, encoding)
                        .read()
                        .offeredToken()
                        .orElseThrow()
                        .value()
                        .reveal());
    }

    @Test
    void aReplacementCharacterThatReseatHasStoredIsReadAgain() {
        JsonFile file = new JsonFile(home.resolve("looks.json"));
        assertTrue(file.write(Map.of("recent", "kv-\uFFFD/")));

        assertEquals(Map.of("recent", "kv-\uFFFD/"), file.read(trouble::add));
    }
}
