package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.signin.Environment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonConnectionsTest {
    @TempDir Path folder;

    private final JsonConnections files = new JsonConnections();
    private final List<String> remarks = new ArrayList<>();

    private List<SavedConnection> read(String content) throws IOException {
        return files.read(Files.writeString(folder.resolve("shared.json"), content), remarks::add);
    }

    @Test
    void whatIsHandedOnIsWholeButForSecrets() throws IOException {
        SavedConnection whole =
                SavedConnection.of(
                        Map.of(
                                "name",
                                "eu",
                                "address",
                                "https://me:secret@eu:8200",
                                "otherAddresses",
                                "https://me:secret@eu-2:8200, https://eu-3:8200/",
                                "proxy",
                                "http://me:secret@proxy:3128",
                                "note",
                                "Ask first."));
        String content = new String(files.content(List.of(whole)), StandardCharsets.UTF_8);
        assertFalse(content.contains("secret"), content);
        assertEquals(List.of(whole), read(content));
        assertEquals("https://eu-2:8200 https://eu-3:8200", whole.extras().addresses());
        assertEquals("http://proxy:3128", whole.extras().proxy());
    }

    @Test
    void whatIsUnknownOrDamagedIsLeftOut() throws IOException {
        SavedConnection read =
                read("""
                [{"name": "no address"},
                 {"address": "https://eu", "color": "red", "note": ["x"], "environment": 7}]
                """)
                        .getFirst();
        assertEquals("https://eu", read.address());
        assertEquals("", read.extras().note());
        assertEquals("Left out because they have no address: 1.", remarks.getFirst());
        assertEquals(Environment.PRODUCTION, read.environment());
    }

    @Test
    void aConnectionWithoutANameIsNamedAfterItsHost() throws IOException {
        SavedConnection read =
                read("[{\"address\": \"https://eu:8200\", \"name\": \" \", \"user\": \" ada \"}]")
                        .getFirst();
        assertEquals("eu", read.name());
        assertEquals("ada", read.user());
    }

    @Test
    void theWordNullIsNoText() throws IOException {
        SavedConnection read =
                read("""
                [{"address": "https://eu", "namespace": null, "user": null}]
                """)
                        .getFirst();
        assertEquals("", read.namespace());
        assertEquals("", read.user());
    }

    private ConnectionsFile open() {
        return ConnectionsFile.read(folder.resolve("deep/connections.json"), remarks::add);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"readOnly\": \"yes\"",
                "\"readOnly\": 1",
                "\"readOnly\": 1.0",
                "\"readOnly\": \"true \"",
                "\"readOnly\": \"WAHR\"",
                "\"readOnly\": \"x\"",
                "\"readOnly\": [true]",
                "\"readOnly\": {\"reload\": \"never\"}",
                "\"ReadOnly\": true",
                "\"read_only\": \"on\"",
                "\"Read only\": \"TRUE\"",
                "\"isReadOnly\": true",
                "\"read only (yes/no)\": \"yes\"",
                "\"readOnly\": false, \"read_only\": true",
                "\"ro\": true",
                "\"Nur lesen\": \"ja\"",
                "\"access\": \"viewer\"",
                "\"options\": {\"readOnly\": true}",
                "\"writable\": false"
            })
    void readOnlySurvivesHoweverItIsWritten(String field) throws IOException {
        String entry = "{\"address\": \"https://eu\", " + field + "}";
        for (SavedConnection read : read("[" + entry + ", " + entry + "]")) {
            assertTrue(read.readOnly());
        }
    }

    @Test
    void unknownFieldsAreToldAndAClearNoGoesBeforeThem() throws IOException {
        List<SavedConnection> read =
                read(
                        """
                        [{"address": "https://eu", "color": "red", "readOnly": false},
                         {"address": "https://us", "otherAddresses": ["https://us-2"], "ro": null}]
                        """);
        assertEquals(List.of(false, true), read.stream().map(SavedConnection::readOnly).toList());
        assertEquals(
                List.of(
                        "Connections with unknown fields (color, otherAddresses) are read-only,"
                                + " unless the file has “readOnly”: false for them."),
                remarks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "\"No\"", "0", "\"\"", "null", "\" FALSE \"", "\"FALSCH\""})
    void aConnectionThatMayWriteStaysSo(String word) throws IOException {
        String json = "[{\"address\": \"https://eu\", \"readOnly\": " + word + "}]";
        assertFalse(read(json).getFirst().readOnly());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'name':'München','address':'https://v:8200',},]",
                "{'name':'München','address':'https://v:8200'}",
                "[{'Name': 'München', 'Address': 'https://v:8200'}]",
                "[{'name': 'München', 'url': 'https://v:8200'}] // ours",
            })
    void whatPeopleLeaveInAFileDoesNoHarm(String content) throws IOException {
        String json = content.replace('\'', '"');
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            Path file = Files.write(folder.resolve("shared.json"), json.getBytes(charset));
            SavedConnection read = files.read(file, remarks::add).getFirst();
            assertEquals("München", read.name(), charset::name);
            assertEquals("https://v:8200", read.address());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "hello | it isn’t valid JSON in line 1 (a text lacks its double quotes, or has one without a backslash)",
                "[{\"address\": | it isn’t valid JSON in line 1 (it ends too early)",
                "[{\"ca\": \"C:\\certs\\ca.pem\"}] | it isn’t valid JSON in line 1 (write each backslash twice)",
                "[{\"ca\": \"C:\\temp\\new.pem\"}] | “ca” needs each backslash twice",
                "{} | no entry has an address",
                "null | the entry in line 1 must be an object in { }",
                "[{\"readOnly\": true, \"readOnly\": false}] | “readOnly” in line 1 is there twice",
                "[{\"format\": 2}] | a newer version of Reseat has written it",
            })
    void aRefusalNamesItsCause(String content, String cause) {
        assertEquals(
                cause, assertThrows(IOException.class, () -> read(content)).getMessage(), content);
    }

    @Test
    void aWrongFileIsRefusedAtOnce() throws IOException {
        Path large = folder.resolve("large.json");
        try (FileChannel file =
                FileChannel.open(large, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[1]), 3_000_000_000L);
        }
        assertEquals(
                "it is larger than 10 MB",
                assertThrows(IOException.class, () -> files.read(large, remarks::add))
                        .getMessage());
        assertEquals(
                "it doesn’t exist",
                assertThrows(
                                IOException.class,
                                () -> files.read(folder.resolve("none"), remarks::add))
                        .getMessage());
    }

    @Test
    void whatOnlyANewerVersionKnowsIsKept() throws IOException {
        Path file = Files.createDirectory(folder.resolve("deep")).resolve("connections.json");
        Files.writeString(
                file,
                """
                // The ops team's clusters
                [{"name": "eu", "address": "https://eu", "color": "red", "port": 7, "tags": ["a", {"b": 1}],
                  "url": "https://docs/eu"},
                 {"name": "us", "address": "https://us"}]
                """);
        ConnectionsFile saved = open();
        SavedConnection eu = saved.connections().getFirst();
        assertEquals("https://eu", eu.address());
        assertFalse(eu.readOnly());
        assertEquals("", saved.write(List.of(eu.named("europe"), saved.connections().getLast())));
        String json = Files.readString(file);
        for (String kept :
                List.of(
                        "\"color\" : \"red\"",
                        "\"port\" : 7",
                        "\"tags\" : [\"a\", {\"b\": 1}]",
                        "\"url\" : \"https://docs/eu\"")) {
            assertEquals(2, json.split(Pattern.quote(kept), -1).length, json);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://gateway.example.com/api/v1/vault", "https://eu/ui", "eu:8200,"})
    void aStoredAddressSurvivesAChangeOfAnotherConnection(String address) throws IOException {
        Path file = Files.createDirectory(folder.resolve("deep")).resolve("connections.json");
        Files.writeString(file, "[{\"address\": \"%s\"}]".formatted(address));
        ConnectionsFile saved = open();
        SavedConnection other = SavedConnection.of(Map.of("address", "https://us"));
        assertEquals("", saved.write(List.of(saved.connections().getFirst(), other)));
        assertEquals(address, open().connections().getFirst().address());
    }

    @Test
    void anEndlessAddressIsRefused() {
        String json = "[{\"address\": \"" + "a".repeat(2001) + "\"}]";
        assertEquals(
                "it has more than 2,000 characters in one “address”",
                assertThrows(IOException.class, () -> read(json)).getMessage());
    }

    @Test
    void anImportHasAtMostFiveHundredConnections() throws IOException {
        String entry = "{\"address\": \"https://eu\"},";
        assertEquals(500, read("[" + entry.repeat(500) + "]").size());
        assertEquals(
                "it has more than 500 entries",
                assertThrows(IOException.class, () -> read("[" + entry.repeat(501) + "]"))
                        .getMessage());
    }
}
