package dev.reseat.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth/corp/",
                "--mount",
                "v1.2.0+ent",
                "https://bao-0:8200",
                "/opt/plugins/corp_v2"
            })
    void anOrdinaryWordHasNoQuotes(String word) {
        assertEquals(word, ShellWords.posix(word));
        assertEquals(word, ShellWords.powerShell(word));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "a b", "=ls", "a:=ls", "a==ls", "~", "$HOME", "a;b", "*", "#", "@all", "a,b",
                "a!", "C:\\x", "jörg"
            })
    void aWordThatAnyShellMayInterpretIsQuoted(String word) {
        assertEquals("'" + word + "'", ShellWords.posix(word));
        assertEquals("'" + word + "'", ShellWords.powerShell(word));
    }

    @Test
    void onlyPowerShellSplitsAnOptionWithOneDash() {
        assertEquals("-command=corp-1.2", ShellWords.posix("-command=corp-1.2"));
        assertEquals("'-command=corp-1.2'", ShellWords.powerShell("-command=corp-1.2"));
    }

    @Test
    void noQuoteEndsTheWord() {
        assertEquals("'it'\\''s ’'", ShellWords.posix("it's ’"));
        assertEquals("'it''s ‘‘’’‚‚‛‛'", ShellWords.powerShell("it's ‘’‚‛"));
    }

    @Test
    void aHiddenCharacterShowsAsItsNumber() {
        assertEquals("\"$(printf -- 'a\\033b\\047')\"", ShellWords.posix("a\033b'"));
    }
}
