package dev.reseat.cli;

import dev.reseat.text.Blanks;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.text.OneLine;
import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.stream.IntStream;

/// A name that doesn't exist, and the nearest one that does.
record NamePair(String typed, String meant) {
    /// Spells out the unusual characters of one name, if both may look the same. Prefers the typed one, so that the other can be copied.
    NamePair toldApart() {
        int[] one = look(typed);
        int[] other = look(meant);
        if (one.length != other.length
                || IntStream.range(0, one.length).anyMatch(i -> plainlyDiffer(one[i], other[i]))) {
            return this;
        }
        String spelled = HiddenCharacters.spelled(typed);
        return spelled.equals(typed)
                ? new NamePair(typed, HiddenCharacters.spelled(meant))
                : new NamePair(spelled, meant);
    }

    private static int[] look(String name) {
        String plain = OneLine.of(Normalizer.normalize(Blanks.strip(name), Normalizer.Form.NFKC));
        return plain.codePoints().toArray();
    }

    /// A Cyrillic letter can pass for a Latin one, and a dash for a hyphen.
    private static boolean plainlyDiffer(int a, int b) {
        boolean ascii = a <= '~' && b <= '~';
        boolean oneAlphabet = Character.isLetter(a) && UnicodeScript.of(a) == UnicodeScript.of(b);
        return a != b && (ascii || oneAlphabet);
    }
}
