package dev.reseat.vault.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.plugins.MountNames.Found;
import dev.reseat.vault.plugins.MountNames.UnclearException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MountNamesTest {
    private static final int ROUNDS = 2_000;

    private static final List<MountPath> PLAIN =
            paths("crm", "hr", "auth/corp", "team/kv", "team/kv2", "two words", "отдел", "100%");

    private static final List<MountPath> TWINS = paths("a", "b", "b ", " b", " b ", "c", "c  ");

    private static final List<String> SEPARATORS =
            List.of(
                    ",",
                    ", ",
                    " ,",
                    " , ",
                    "\n",
                    "\r\n",
                    "\r",
                    "\r,",
                    ",\n",
                    ",\r\n",
                    "\n\n",
                    "\r\n \r\n");
    private static final List<String> PADDING = List.of("", "", " ", "  ", "\t", "\u00A0");

    private final Random random = new Random(1);

    private static List<MountPath> paths(String... names) {
        return Stream.of(names).map(MountPath::secret).toList();
    }

    private static Found read(String value, List<MountPath> known) throws UnclearException {
        return MountNames.read(List.of(value), known);
    }

    private static Found only(List<MountPath> mounts) {
        return new Found(mounts, List.of());
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<MountPath> several(List<MountPath> known) {
        List<MountPath> all = new ArrayList<>(known);
        Collections.shuffle(all, random);
        return all.subList(0, 2 + random.nextInt(3));
    }

    /// Writes a list as editors and scripts do.
    private String written(List<MountPath> mounts, List<String> padding) {
        String separator = any(SEPARATORS);
        return any(List.of("", "", "\uFEFF", "\n"))
                + mounts.stream()
                        .map(m -> any(padding) + any(List.of(m.bare(), m.value())) + any(padding))
                        .collect(Collectors.joining(separator))
                + any(List.of("", "\n", separator));
    }

    @Test
    void aListGivesItsMountsHoweverItIsWritten() throws UnclearException {
        for (int i = 0; i < ROUNDS; i++) {
            List<MountPath> meant = several(PLAIN);
            String list = written(meant, PADDING);

            assertEquals(only(meant), read(list, PLAIN), HiddenCharacters.json(list));
        }
    }

    @Test
    void aNameThatNoMountHasIsNeverDropped() throws UnclearException {
        for (int i = 0; i < ROUNDS; i++) {
            List<MountPath> meant = several(PLAIN);
            MountPath gone = meant.get(random.nextInt(meant.size()));
            List<MountPath> known = PLAIN.stream().filter(p -> !p.equals(gone)).toList();
            String list = written(meant, PADDING);

            assertEquals(
                    List.of(gone.value()),
                    read(list, known).unknown(),
                    HiddenCharacters.json(list));
        }
    }

    @Test
    void aListNeverTakesTheTwinOfAMount() {
        int read = 0;
        for (int i = 0; i < ROUNDS; i++) {
            List<MountPath> meant = several(TWINS);
            String list = written(meant, List.of(""));
            try {
                assertEquals(only(meant), read(list, TWINS), HiddenCharacters.json(list));
                read++;
            } catch (UnclearException e) {
                assertTrue(String.valueOf(e.getMessage()).contains("differ only by blanks"));
            }
        }
        assertTrue(read > 0 && read < ROUNDS);
    }

    @Test
    void eachTwinCanBeGivenAlone() throws UnclearException {
        for (MountPath twin : TWINS) {
            for (String name : List.of(twin.value(), twin.bare(), twin.bare() + "\r\n")) {
                assertEquals(only(List.of(twin)), read(name, TWINS));
            }
        }
    }

    @Test
    void aSlashEndsANameInAList() throws UnclearException {
        assertEquals(only(paths("b ", "c")), read("b / ,c/  ", TWINS));
    }

    @Test
    void aLineMayBeAPathWithAComma() throws UnclearException {
        List<MountPath> known = paths("a", "b", "c", "b,c");

        assertEquals(only(paths("b,c", "a")), read("b,c\na", known));
    }

    @Test
    void aHiddenCharacterMayBeGivenAsItIsOrAsItIsShown() throws UnclearException {
        List<MountPath> known = paths("a⟨U+200B⟩b", "ab");

        assertEquals(only(known), read("a\u200Bb, ab", known));
        assertEquals(only(known), read("a⟨U+200B⟩b, ab", known));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "\r\n",
                "\uFEFF",
                ",",
                ",crm",
                "crm,,hr",
                "crm, ,hr",
                "/",
                "crm/,/"
            })
    void anEmptyNameIsCalledEmpty(String list) {
        Exception refusal = assertThrows(UnclearException.class, () -> read(list, PLAIN));

        assertTrue(String.valueOf(refusal.getMessage()).contains("empty"));
    }

    /// Work that grows with the square of the blanks would take hours.
    @ParameterizedTest
    @ValueSource(strings = {" ", "\n"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void blanksCostNoTime(String blank) throws UnclearException {
        String blanks = blank.repeat(500_000);

        assertEquals(
                new Found(paths("crm"), List.of("gone/")),
                read(String.join(blanks, "", "crm", ",", "gone", ""), PLAIN));
    }
}
