package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the helpers here are shell scripts")
class CliTokenHelperTest {
    private static final NodeAddress SERVER = new NodeAddress("https://bao.example.com:8200");

    @TempDir Path home;

    private TokenHelper helper(String script) throws IOException {
        Path program = Files.createDirectories(home.resolve("my tools")).resolve("helper.sh");
        Files.writeString(program, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(
                home.resolve(".vault"), "# my settings\ntoken_helper = \"" + program + "\"\n");
        return CliTokenHelper.find(Map.of(), home).orElseThrow();
    }

    /// The CLIs read all of these in the same way.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "token_helper = \"/opt/helper\"",
                "\"token_helper\" = \"/opt/helper\"",
                "{\"token_helper\": \"/opt/helper\"}",
                "{\n  \"other\": 1, \"token_helper\" : \"\\/opt\\/helper\"\n}",
                "# Prüfstand\n  token_helper=\"/opt/helper\" // ours"
            })
    void itIsFoundInEveryForm(String settings) throws IOException {
        for (Charset charset :
                List.of(
                        StandardCharsets.UTF_8,
                        StandardCharsets.UTF_16,
                        StandardCharsets.ISO_8859_1)) {
            Files.write(home.resolve(".vault"), settings.getBytes(charset));
            assertEquals(
                    "/opt/helper", CliTokenHelper.find(Map.of(), home).orElseThrow().command());
        }
    }

    @Test
    void itGetsExactlyTheUsersVariables() throws IOException {
        var _ = helper("echo \"$BAO_NAMESPACE-${HOME:-none}\"");
        EnvironmentReader reader =
                new EnvironmentReader(
                        Map.of("BAO_NAMESPACE", "option"),
                        Map.of("BAO_NAMESPACE", "shell"),
                        home,
                        Defaults.NONE,
                        home);

        assertEquals(
                "shell-none", Objects.requireNonNull(reader.read().helper()).get(SERVER).reveal());
    }

    @Test
    void anUnclearSettingIsAnError() throws IOException {
        Files.writeString(home.resolve(".vault"), "token_helper = helper");
        assertThrows(IOException.class, () -> CliTokenHelper.find(Map.of(), home));
    }

    @Test
    void itIsAskedForTheTokenOfTheServerAndOnlyWhenWanted() throws IOException {
        Path ran = home.resolve("ran");
        TokenHelper helper = helper("touch " + ran + "; echo \"$1 $VAULT_ADDR\"");
        assertFalse(Files.exists(ran));
        assertEquals("get https://bao.example.com:8200", helper.get(SERVER).reveal());
    }

    @Test
    void itKeepsATokenThatNoArgumentShows() throws IOException {
        Path kept = home.resolve("kept");
        helper("echo \"$* $BAO_ADDR\" > " + kept + "; cat >> " + kept)
                .store(SERVER, new Token("s.issued"));
        assertEquals(
                "store https://bao.example.com:8200\ns.issued", Files.readString(kept).strip());
    }

    @Test
    void aFailureIsAClauseAndNothingIsAnEmptyToken() throws IOException {
        assertEquals("", helper("true").get(SERVER).reveal());
        TokenHelper failing = helper("echo secret; exit 3");
        IOException why = assertThrows(IOException.class, () -> failing.get(SERVER));
        assertEquals("it ended with code 3", why.getMessage());
    }

    @Test
    void withoutASettingThereIsNone() throws IOException {
        assertEquals(Optional.empty(), CliTokenHelper.find(Map.of(), home));
        Files.writeString(home.resolve(".vault"), "#token_helper = \"x\"\n");
        assertEquals(Optional.empty(), CliTokenHelper.find(Map.of(), home));
    }
}
