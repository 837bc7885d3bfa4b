package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.TestResult;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends a read that a person named for a mount.
class TestReadSenderTest {
    @AutoClose private final PlayedCluster played = new PlayedCluster();

    private TestResult read(String path) {
        return played.cluster(Namespace.ROOT).test(played.server().address(), new TestRead(path));
    }

    private TestResult answered(int status, String body) {
        played.server().play("GET", "/v1/one/config", status, body);
        return read("one/config");
    }

    @Test
    void onlyTheNamesOfTheFieldsAreKept() {
        assertEquals(
                new TestResult.Works(List.of("host", "password"), 0),
                answered(200, "{\"data\":{\"password\":\"hunter2\",\"host\":{\"a\":1}}}"));
    }

    @Test
    void aPathThatEndsInASlashIsListedAndItsNamesAreCounted() {
        played.answer("one/roles/", "{\"data\":{\"keys\":[\"admin\",\"ci\"]}}");
        assertEquals(new TestResult.Works(List.of(), 2), read("one/roles/"));
        assertEquals("list=true", played.server().asked().getLast().getUrl().encodedQuery());
    }

    @Test
    void aReadThatCreatesCredentialsIsNoTest() {
        assertInstanceOf(
                TestResult.Unclear.class,
                answered(200, "{\"lease_id\":\"one/1\",\"data\":{\"key\":\"x\"}}"));
        assertInstanceOf(
                TestResult.Unclear.class,
                answered(200, "{\"data\":null,\"auth\":{\"client_token\":\"x\"}}"));
    }

    @Test
    void theServersRefusalIsAFailureInItsWords() {
        assertEquals(
                new TestResult.Fails(500, "no key"),
                answered(500, "{\"errors\":[\"1 error occurred:\\n\\t* no key\\n\\n\"]}"));
        assertEquals(
                new TestResult.Fails(403, "the token lacks read on one/config", true),
                answered(403, PlayedCluster.DENIED));
        assertEquals(
                new TestResult.Fails(404, "the server has nothing by that name"),
                answered(404, "{\"errors\":[]}"));
    }

    @Test
    void aPluginsOwn403IsNoDenial() {
        assertEquals(
                new TestResult.Fails(403, "no license", false),
                answered(403, "{\"errors\":[\"1 error occurred:\\n\\t* no license\\n\\n\"]}"));
    }

    @ParameterizedTest
    @CsvSource({
        "307, '', true",
        "500, please forward to the active node, true",
        "500, context canceled, false"
    })
    void aForwardedReadIsToldFromOtherUnclearOnes(int status, String words, boolean forwarded) {
        TestResult result = answered(status, "{\"errors\":[\"" + words + "\"]}");

        assertEquals(forwarded, assertInstanceOf(TestResult.Unclear.class, result).forwarded());
    }

    @Test
    void whatSaysNothingAboutTheMountIsUnclear() {
        for (String words :
                List.of("please forward to the active node", "the client connection is closing")) {
            assertInstanceOf(
                    TestResult.Unclear.class,
                    answered(500, "{\"errors\":[\"" + words + "\"]}"),
                    words);
        }
        assertInstanceOf(
                TestResult.Unclear.class, answered(503, "{\"errors\":[\"Vault is sealed\"]}"));
        assertInstanceOf(
                TestResult.Unclear.class, answered(403, "{\"errors\":[\"permission denied\"]}"));
    }

    @Test
    void anErrorThatTheNodeGivesForItsOwnPathsTooIsUnclear() {
        String error = "{\"errors\":[\"internal error\"]}";
        assertInstanceOf(TestResult.Fails.class, answered(500, error));

        played.deny("sys/mounts/sys");
        played.server().play("GET", "/v1/sys/internal/ui/mounts/sys", 500, error);

        assertEquals(
                new TestResult.Unclear("the node’s own paths fail too: internal error"),
                read("one/config"));
    }
}
