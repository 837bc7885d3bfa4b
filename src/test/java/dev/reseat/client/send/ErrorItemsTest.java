package dev.reseat.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.answer.Answer.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorItemsTest {
    private static List<Item> items(String text) {
        return ErrorItems.of(text, new TokenRedactor(null));
    }

    @Test
    void oneFailureIsOneItem() {
        assertEquals(
                List.of(new Item("nowhere/", "cannot fetch mount entry")),
                items("1 error occurred:\n\t* cannot fetch mount entry on \"nowhere/\"\n\n"));
    }

    @Test
    void aListInsideAFailureBelongsToIt() {
        String text =
                """
                2 errors occurred:
                \t* cannot reload plugin on "extu/": invalid backend version: 2 errors occurred:
                \t* checksums did not match
                \t* checksums did not match


                \t* cannot fetch mount entry on "nope/"

                """;

        List<Item> items = items(text);

        assertEquals(List.of("extu/", "nope/"), items.stream().map(Item::mount).toList());
        assertEquals(
                "invalid backend version: 2 errors occurred:\n\t* checksums did not match\n\t* checksums did not match",
                items.getFirst().cause());
    }

    @Test
    void linesThatAPluginPrintedBelongToItsFailure() {
        String text =
                """
                2 errors occurred:
                \t* cannot reload plugin on "a/": Unrecognized remote plugin message:
                This usually means
                  the plugin was not compiled for this architecture,
                \t* looks like a bullet
                  Path: /opt/plugins/a

                \t* cannot reload plugin on "auth/b/": checksums did not match

                """;

        List<Item> items = items(text);

        assertEquals(List.of("a/", "auth/b/"), items.stream().map(Item::mount).toList());
        assertEquals("checksums did not match", items.getLast().cause());
    }

    @Test
    void aQuoteInAPathDoesNotEndIt() {
        assertEquals(
                List.of(new Item("a\"b/", "cannot fetch mount entry")),
                items("1 error occurred:\n\t* cannot fetch mount entry on \"a\\\"b/\"\n\n"));
    }

    @Test
    void aFailureByNameNamesNoMount() {
        assertEquals(
                List.of(), items("1 error occurred:\n\t* cannot reach the licence service\n\n"));
        assertEquals(List.of(), items("cannot reach the licence service"));
    }

    @Test
    void aSingleFailureWithoutItsFrameIsAnItemToo() {
        assertEquals(
                List.of(new Item("kv/", "context canceled")),
                items("cannot reload plugin on \"kv/\": context canceled"));
    }

    /// Go shows them as numbers, and the mount table shows them as this program does.
    @Test
    void aMountWithHiddenCharactersIsTheOneInTheMountTable() {
        String text = "cannot reload plugin on \"a\\u202evk\\x1b\\n\\\\ \\\"b/\": no such file";

        assertEquals("a⟨U+202E⟩vk⟨U+001B⟩⟨U+000A⟩\\ \"b/", items(text).getFirst().mount());
    }

    @Test
    void aTokenThatStandsForAMountIsBlanked() {
        String text = "cannot reload plugin on \"hvs.CAESIJ3hTn0vZ2pQw8sR7kXyVbNmLcDfGhJk/\": no";

        assertEquals("***/", items(text).getFirst().mount());
    }
}
