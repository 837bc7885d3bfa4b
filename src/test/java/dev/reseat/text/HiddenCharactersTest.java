package dev.reseat.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenCharactersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "team/\u202evk/",
                "a\u2066b\u2069\u200e\u200f",
                "kv\u200b/",
                "two\nlines\u2028\u2029",
                "\u001b[31mred\u0000",
                "tag\udb40\udc41",
                "⟨U+202E⟩kv/",
                "⟨⟨U+202E⟩kv/",
                "⟨U+27E8⟩U+202E⟩"
            })
    void aNameShowsAllOfItselfAndCanBeAskedForAgain(String name) {
        String shown = HiddenCharacters.inName(name);

        assertEquals(0, shown.codePoints().filter(HiddenCharacters::hidden).count(), shown);
        assertNotEquals(name, shown);
        assertEquals(name, HiddenCharacters.original(shown));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv/", "équipe/日本 🔑/", "a ⟨b⟩", "U+202E"})
    void anOrdinaryNameStaysAsItIs(String name) {
        assertEquals(name, HiddenCharacters.inName(name));
        assertEquals(name, HiddenCharacters.original(name));
    }

    @Test
    void aTextKeepsItsLines() {
        assertEquals(
                "1 error occurred:\n\t* no ⟨U+202E⟩plugin",
                HiddenCharacters.inText("1 error occurred:\n\t* no \u202eplugin"));
    }

    @Test
    void aSignOfAnotherCharacterIsNoWayToAnotherPath() {
        assertEquals("a⟨U+002F⟩b", HiddenCharacters.original("a⟨U+002F⟩b"));
    }
}
